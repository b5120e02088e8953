package io.balsa.compare.platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stops processes with SIGSTOP, and continues them. Does nothing on a system without signals.
 *
 * <p>One shell sends all signals until {@link #end}, so a pause costs no new process. A stopped process cannot notice that this JVM was killed.
 * So the shell continues the processes when its input ends.
 *
 * <p>A stopped process may be killed, and another process may get its id. So this JVM names the survivors that the shell must continue.
 * Without this JVM, the shell compares their start times in {@code /proc}, if the system has it.
 *
 * <p>Threading: one thread at a time.
 */
public final class ProcessPause {
    /** Whether this system can stop processes. */
    public static final boolean IS_POSSIBLE = OperatingSystem.CURRENT.canPause();

    static final String SCRIPT = """
        trap '' HUP INT TERM PIPE
        mark() { stat=; read -r stat <"/proc/$1/stat"; set -- "$1" ${stat##*) }; mark=$1:${21}; }
        while read -r pids; do
          kill -STOP $pids
          marks=
          for pid in $pids; do mark "$pid"; marks="$marks $mark"; done
          echo
          read -r pids || for old in $marks; do mark "${old%:*}"; [ "$mark" != "$old" ] || pids="$pids ${old%:*}"; done
          kill -CONT $pids
        done
        """;

    private @Nullable Process shell;
    /** Null unless processes are stopped. */
    private @Nullable List<ProcessHandle> stopped;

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
        if (stopped != null || !IS_POSSIBLE) {
            return;
        }
        final List<ProcessHandle> chosen = processes.toList();
        if (shell == null) {
            shell = new ProcessBuilder("/bin/sh", "-c", SCRIPT)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }
        tell(shell, chosen);
        shell.getInputStream().read();
        stopped = chosen;
    }

    /** Continues the stopped processes, and keeps the shell for the next pause. */
    public void resume() throws IOException {
        if (shell != null && stopped != null) {
            tell(shell, stopped);
            stopped = null;
        }
    }

    private static void tell(final Process shell, final List<ProcessHandle> processes) throws IOException {
        // A handle knows the start time of its process, so it is not alive for a later process with the same id.
        final String line = processes.stream()
                .filter(ProcessHandle::isAlive)
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" "));
        shell.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        shell.getOutputStream().flush();
    }

    /** Continues the stopped processes, and ends the shell. */
    public void end() throws IOException {
        if (shell != null) {
            // Ctrl-C can end a shell that has only just started.
            if (shell.isAlive()) {
                resume();
            }
            shell.getOutputStream().close();
            shell.onExit().join();
            shell = null;
            stopped = null;
        }
    }
}
