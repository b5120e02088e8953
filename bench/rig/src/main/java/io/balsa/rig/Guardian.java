package io.balsa.rig;

import java.io.File;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Pauses a process on request, and kills it when this JVM ends. A shell does both, so that a paused process also ends if this JVM is killed.
 *
 * <p>Windows has no signals, and a shell that is found there would not know its process ids. So no process can be paused, and a shutdown
 * hook ends it through its handle.
 *
 * <p>Threading: any.
 */
public final class Guardian {
    private static final boolean HAS_SIGNALS = File.separatorChar == '/';
    private static final String SCRIPT =
            "trap '' HUP INT TERM PIPE; while read signal; do kill -$signal $1; echo; done; kill -KILL $1";

    private final ProcessHandle process;
    private final @Nullable Process shell;

    /** Guards a process until it ends. */
    public Guardian(final ProcessHandle process) throws IOException {
        this.process = process;
        if (HAS_SIGNALS) {
            shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT, "guardian", Long.toString(process.pid()))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            // Another process may get the id later.
            final CompletableFuture<?> unused = process.onExit().thenRun(shell::destroyForcibly);
        } else {
            shell = null;
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        }
    }

    /** Returns the guarded process. */
    public ProcessHandle process() {
        return process;
    }

    /** Stops the process with SIGSTOP, or continues it. Does nothing if it has ended. */
    public synchronized void pause(final boolean isPaused) throws IOException {
        if (shell == null) {
            throw new IOException("Windows cannot pause a process: pid=" + process.pid() + "; use WSL");
        }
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
        if (shell != null) {
            shell.destroyForcibly().onExit().join();
        }
    }
}
