package io.balsa.compare.platform;

import java.io.File;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stops processes with SIGSTOP, and continues them. Threading: one thread at a time. */
public final class ProcessPause {
    /** Whether this system has the shell that sends the signals. */
    public static final boolean IS_SUPPORTED = new File("/bin/sh").canExecute();

    private @Nullable Process pauser;

    /** Stops the given processes, or continues those that were stopped. */
    public void set(final boolean isPaused, final Stream<ProcessHandle> processes) throws IOException {
        final String pids = processes
                .filter(ProcessHandle::isAlive)
                .map(process -> " " + process.pid())
                .collect(Collectors.joining());
        if (isPaused && pauser == null && !pids.isEmpty()) {
            // A stopped process cannot notice that this JVM was killed. So a shell continues the processes when its
            // input ends.
            pauser = new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            "trap '' HUP INT TERM PIPE; kill -STOP" + pids + "; echo; read end; kill -CONT" + pids)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            pauser.getInputStream().read();
        } else if (!isPaused && pauser != null) {
            pauser.getOutputStream().close();
            pauser.onExit().join();
            pauser = null;
        }
    }
}
