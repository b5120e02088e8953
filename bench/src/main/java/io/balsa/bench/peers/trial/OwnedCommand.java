package io.balsa.bench.peers.trial;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Ties the lifetime of a process to the thread that starts it. The kernel kills the process when that thread ends, even if the thread's JVM
 * gets SIGKILL. This needs the program {@code setpriv}. If the program is missing, the process keeps running after the
 * thread has ended.
 */
public final class OwnedCommand {
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");

    private OwnedCommand() {}

    /**
     * Returns a command line that runs the given command. The kernel kills the process when the thread that started it ends. The wrapper
     * {@code setpriv} replaces itself with the given command, so the caller gets the process id of that command.
     */
    public static List<String> of(final List<String> command) {
        final List<String> owned = new ArrayList<>();
        if (Files.isExecutable(SETPRIV)) {
            owned.addAll(List.of(SETPRIV.toString(), "--pdeathsig", "KILL", "--"));
        }
        owned.addAll(command);
        return owned;
    }
}
