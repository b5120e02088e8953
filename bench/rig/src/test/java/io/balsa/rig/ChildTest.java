package io.balsa.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildTest {
    private static final Duration PATIENCE = Spin.LIMIT;

    @TempDir
    private Path folder;

    private Child shell(final String script) throws IOException {
        return Child.listenTo(List.of("sh", "-c", script), folder.resolve("log"), line -> false);
    }

    @Slow
    @Test
    void shouldAnswerOnlyAfterThePause() throws IOException {
        try (Child child = shell("while read line; do echo \"got $line\"; done")) {
            child.pause(true);
            child.tell("a $word");
            assertThatThrownBy(() -> child.awaitLine("got ", Duration.ofMillis(200)))
                    .hasMessageContaining("does not answer");

            child.pause(false);

            assertThat(child.awaitLine("got ", PATIENCE)).isEqualTo("a $word");
            child.endInput().awaitSuccess(PATIENCE);
        }
    }

    @Test
    void shouldNameTheExitCodeAndTheLastErrorsWhenTheProcessEndsByItself() throws IOException {
        try (Child child = shell("echo first >&2; printf '\\tat frame\\nlast\\n' >&2; exit 3")) {
            assertThatThrownBy(() -> child.awaitLine("never", PATIENCE))
                    .isInstanceOf(ChildFailure.class)
                    .hasMessageContainingAll("exit=3", "last lines=first | last");
        }
    }

    @Test
    void shouldDeliverAllCompleteLinesBeforeAKillReturns() throws IOException {
        final List<String> taken = new CopyOnWriteArrayList<>();
        final Child child = Child.listenTo(
                List.of("sh", "-c", "printf 'ready\\n1\\n2\\ntorn'; read line"),
                folder.resolve("log"),
                line -> !line.equals("ready") && taken.add(line));
        child.awaitLine("ready", PATIENCE);

        child.close();

        assertThat(taken).containsExactly("1", "2");
    }

    @Slow
    @Test
    void shouldEndAPausedProcessWhenItsParentIsKilled() throws IOException {
        final List<String> command =
                JavaProgram.of(ChildTest.class, folder.toString()).lightCommand();
        try (Child parent = Child.listenTo(command, folder.resolve("log"), line -> false)) {
            final long pid = Long.parseLong(parent.awaitLine("paused ", PATIENCE));
            assertThat(stateOf(pid)).isNotEmpty();

            parent.beginKill();

            final String[] state = {stateOf(pid)};
            Spin.stepUntil(() -> state[0] = stateOf(pid), () -> state[0].matches("|Z.*"));
        }
    }

    private static String stateOf(final long pid) throws IOException {
        return Shell.run("sh", "-c", "cut -d ' ' -f 3 /proc/$0/stat 2>&- || ps -o stat= -p $0 2>&-; true", pid);
    }

    /** Starts a process, and pauses it. */
    public static void main(final String[] arguments) throws IOException {
        final Child child = Child.start(List.of("sleep", "600"), Path.of(arguments[0], "other"));
        child.pause(true);
        System.out.println("paused " + child.handle().pid());
        System.in.readAllBytes();
    }
}
