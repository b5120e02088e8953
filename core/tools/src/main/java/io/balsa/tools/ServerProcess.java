package io.balsa.tools;

import io.balsa.monitoring.Logs;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * The life of a process that runs a node or a host. It prints one line when it is ready. On SIGTERM or Ctrl-C, it closes the server.
 *
 * <p>Exit codes: 0 if it was stopped on request. 1 if a fault stopped it. 2 if it cannot start with its settings.
 *
 * @param failure returns the fault that has stopped the server, or null
 */
public record ServerProcess(NodeConfig config, Waiting stop, Supplier<@Nullable Throwable> failure, Runnable close) {
    /** System property: the id of a parent process. The server shuts down when that process ends, even if it was killed. */
    public static final String PARENT_PROPERTY = "balsa.parent.pid";

    /** Longest wait for a blocked stream. */
    private static final long PRINT_MS = 5_000;

    /** Waits until the server has stopped. */
    @FunctionalInterface
    public interface Waiting {
        /** Returns after a close or a fault. */
        void await() throws InterruptedException;
    }

    /** Runs one step of the start. Reports a failure without a stack trace. */
    public static <T> T started(final Callable<T> part) {
        try {
            return part.call();
        } catch (final Exception e) {
            // The message already says what to do, so no stack trace is needed.
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (final OutOfMemoryError e) {
            // Java also throws this error if it cannot create a thread.
            throw new ClusterException(
                    "the node cannot start: cause=" + e.getMessage()
                            + "; allow more memory (-XX:MaxDirectMemorySize, -Xmx), or more threads (ulimit -u, or pids.max of a container)",
                    e);
        }
    }

    /** Returns the start of the line that a server prints when all its ports are open. */
    public static String servesLine(final Member node) {
        return "node " + node.nodeId() + " serves: clients=" + node.clientAddress();
    }

    /** Returns the exit code after a fault. After a signal, it ends the process instead. */
    public int serve(final CommandLine command) throws InterruptedException {
        final AtomicBoolean asked = new AtomicBoolean();
        final Thread hook = new Thread(() -> closeOnRequest(asked, command.getOut()), "balsa-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        endWithParent();
        // Move the objects of the start to the old generation. Otherwise each of the rare young collections copies them
        // again, under load.
        System.gc();
        final Member self = config.self();
        final Thread firstLine = print(
                command.getOut(),
                servesLine(self)
                        + ", peers=" + self.host() + ":" + self.peerPort() + ", data="
                        + config.dataDirectory().toAbsolutePath() + ", pid="
                        + ProcessHandle.current().pid());
        stop.await();
        if (asked.get()) {
            // The server was stopped by a signal. Wait for the shutdown hook, which ends the process.
            hook.join();
        }
        Runtime.getRuntime().removeShutdownHook(hook);
        final Throwable fault = failure.get();
        close.run();
        final Thread lastLine = print(
                command.getErr(),
                command.getCommandSpec().qualifiedName() + ": node " + self.nodeId() + " stopped: "
                        + (fault == null ? "unknown cause" : fault.getMessage()));
        if (firstLine.isAlive() || lastLine.isAlive()) {
            // An ordinary exit would wait for the blocked stream.
            Runtime.getRuntime().halt(CommandLine.ExitCode.SOFTWARE);
        }
        return CommandLine.ExitCode.SOFTWARE;
    }

    /** Prints a line after the event log so far. Returns the thread that prints, which is still alive if the stream is blocked. */
    private static Thread print(final PrintWriter out, final String line) {
        Logs.flush();
        final Thread printer = new Thread(
                () -> {
                    out.println(line);
                    out.flush();
                },
                "balsa-print");
        printer.setDaemon(true);
        try {
            printer.start();
            printer.join(PRINT_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final OutOfMemoryError e) {
            // The operating system cannot create another thread. That may be the fault to report.
            out.println(line);
            out.flush();
        }
        return printer;
    }

    private static void endWithParent() {
        final @Nullable Long parentPid = Long.getLong(PARENT_PROPERTY);
        if (parentPid != null) {
            final Thread watch = new Thread(() -> awaitEnd(parentPid), "balsa-parent-watch");
            watch.setDaemon(true);
            watch.start();
        }
    }

    private static void awaitEnd(final long parentPid) {
        ProcessHandle.of(parentPid).ifPresent(parent -> parent.onExit().join());
        System.exit(CommandLine.ExitCode.OK);
    }

    /**
     * Stops the server and ends the process with exit code 0. By default, a JVM that received a signal exits with 128 plus the number of the
     * signal. That exit code would look like a failure.
     */
    private void closeOnRequest(final AtomicBoolean asked, final PrintWriter out) {
        asked.set(true);
        close.run();
        print(out, "node " + config.nodeId() + " stopped on request");
        Runtime.getRuntime().halt(failure.get() == null ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE);
    }
}
