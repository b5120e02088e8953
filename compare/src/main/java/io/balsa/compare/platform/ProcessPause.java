package io.balsa.compare.platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops processes with SIGSTOP, and continues them. Does nothing on a system without signals.
 *
 * <p>One shell sends all signals until {@link #end}, so a pause costs no new process. A stopped process cannot notice that this JVM was killed.
 * So the shell continues the processes when its input ends.
 *
 * <p>Threading: one thread at a time.
 */
public final class ProcessPause {
    /** Whether this system can stop processes. */
    public static final boolean IS_POSSIBLE = OperatingSystem.CURRENT.canPause();

    private static final String SCRIPT =
            "trap '' HUP INT TERM PIPE; while read pids; do kill -STOP $pids; echo; read end; kill -CONT $pids; done";

    private @Nullable Process shell;
    private boolean hasStopped;

    /** Stops the given processes, or continues those that were stopped and ends the shell. */
    public void set(final boolean isPaused, final Stream<ProcessHandle> processes) throws IOException {
        if (isPaused) {
            begin(processes);
        } else {
            end();
        }
    }

    /** Stops processes, unless some are stopped already. */
    public void begin(final Stream<ProcessHandle> processes) throws IOException {
        if (hasStopped || !IS_POSSIBLE) {
            return;
        }
        final String pids = processes
                .filter(ProcessHandle::isAlive)
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" "));
        if (shell == null) {
            shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }
        tell(shell, pids);
        shell.getInputStream().read();
        hasStopped = true;
    }

    /** Continues the stopped processes, and keeps the shell for the next pause. */
    public void resume() throws IOException {
        if (shell != null && hasStopped) {
            tell(shell, "");
            hasStopped = false;
        }
    }

    private static void tell(final Process shell, final String line) throws IOException {
        shell.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
    }

    /** Continues the stopped processes, and ends the shell. */
    public void end() throws IOException {
        if (shell != null) {
            shell.getOutputStream().close();
            shell.onExit().join();
            shell = null;
            hasStopped = false;
        }
    }
}
