package io.balsa.compare.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@OnlyOnLinux("the state of a process in /proc")
class ProcessPauseTest {
    private final Process first = new ProcessBuilder("cat").start();
    private final Process second = new ProcessBuilder("cat").start();
    private final ProcessPause pause = new ProcessPause();

    ProcessPauseTest() throws IOException {}

    @AfterEach
    void endProcesses() {
        first.destroyForcibly();
        second.destroyForcibly();
    }

    private static boolean isStopped(final Process process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/stat")).contains(") T ");
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void shouldNotContinueAnotherProcessThatHasGotTheId() throws IOException {
        final AtomicBoolean isAlive = new AtomicBoolean(true);
        final ProcessHandle ending = (ProcessHandle) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ProcessHandle.class},
                (self, method, arguments) -> method.getName().equals("pid") ? (Object) first.pid() : isAlive.get());
        pause.begin(Stream.of(ending, second.toHandle()));
        Spin.until(() -> isStopped(first) && isStopped(second));

        isAlive.set(false);
        pause.end();

        assertThat(List.of(isStopped(first), isStopped(second))).containsExactly(true, false);
    }

    @Test
    void shouldContinueTheProcessesWhenTheInputOfItsShellEnds() throws IOException {
        final Process shell = new ProcessBuilder("/bin/sh", "-c", ProcessPause.SCRIPT).start();
        shell.outputWriter().append(first.pid() + " " + second.pid() + "\n").flush();
        Spin.until(() -> isStopped(first) && isStopped(second));
        first.destroyForcibly().onExit().join();

        shell.getOutputStream().close();
        shell.onExit().join();

        assertThat(isStopped(second)).isFalse();
    }
}
