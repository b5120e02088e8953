package io.balsa.compare.platform;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stops processes with SIGSTOP, and continues them. Does nothing on a system without signals. Threading: one thread at a time. */
public final class ProcessPause {
    /** Whether this system can stop processes. */
    public static final boolean IS_POSSIBLE = OperatingSystem.CURRENT.canPause();

    private @Nullable Process pauser;

    /** Stops the given processes, or continues those that were stopped. */
    public void set(final boolean isPaused, final Stream<ProcessHandle> processes) throws IOException {
        if (!isPaused) {
            end();
        } else if (pauser == null) {
            prepare(processes);
            begin();
        }
    }

    /** Does the slow part of a pause in advance, so that {@link #begin} needs only a moment. */
    public void prepare(final Stream<ProcessHandle> processes) throws IOException {
        final String pids = processes
                .filter(ProcessHandle::isAlive)
                .map(process -> " " + process.pid())
                .collect(Collectors.joining());
        if (!pids.isEmpty() && IS_POSSIBLE) {
            // A stopped process cannot notice that this JVM was killed. So a shell continues the processes when its
            // input ends.
            pauser = new ProcessBuilder(
                            "/bin/sh",
                            "-c",
                            "trap '' HUP INT TERM PIPE; echo; read begin || exit; kill -STOP" + pids
                                    + "; echo; read end; kill -CONT" + pids)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            pauser.getInputStream().read();
        }
    }

    /** Stops the prepared processes. */
    public void begin() throws IOException {
        if (pauser != null) {
            pauser.getOutputStream().write('\n');
            pauser.getOutputStream().flush();
            pauser.getInputStream().read();
        }
    }

    /** Continues the stopped processes, or cancels a pause that has not begun. */
    public void end() throws IOException {
        if (pauser != null) {
            pauser.getOutputStream().close();
            pauser.onExit().join();
            pauser = null;
        }
    }
}
