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
     * Returns the given command, wrapped so that its process ends with the starting thread. No additional process is created, so the
     * process id is that of the given command.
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
