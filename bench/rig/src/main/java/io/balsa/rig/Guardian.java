package io.balsa.rig;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * A shell that pauses a process on request, and kills it when this JVM ends. A paused process could not notice that end itself.
 *
 * <p>Threading: any.
 */
public final class Guardian {
    private static final String SCRIPT =
            "trap '' HUP INT TERM PIPE; while read signal; do kill -$signal $1; echo; done; kill -KILL $1";

    private final ProcessHandle process;
    private final Process shell;

    /** Guards a process until it ends. */
    public Guardian(final ProcessHandle process) throws IOException {
        this.process = process;
        shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT, "guardian", Long.toString(process.pid()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        // Another process may get the id later.
        final CompletableFuture<?> unused = process.onExit().thenRun(shell::destroyForcibly);
    }

    /** Returns the guarded process. */
    public ProcessHandle process() {
        return process;
    }

    /** Stops the process with SIGSTOP, or continues it. Does nothing if it has ended. */
    public synchronized void pause(final boolean isPaused) throws IOException {
        try {
            shell.outputWriter().append(isPaused ? "STOP\n" : "CONT\n").flush();
            if (shell.getInputStream().read() < 0) {
                throw new IOException("the guardian of a process has ended: pid=" + process.pid());
            }
        } catch (final IOException e) {
            if (process.isAlive()) {
                throw e;
            }
        }
    }

    /** Waits until the process has ended, and then the shell. */
    public void awaitEnd() {
        process.onExit().join();
        shell.destroyForcibly().onExit().join();
    }
}
