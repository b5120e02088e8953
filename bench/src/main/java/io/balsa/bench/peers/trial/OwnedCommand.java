package io.balsa.bench.peers.trial;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Binds a process to the thread that starts it. The kernel kills the process when that thread ends, even if its JVM gets SIGKILL. Without
 * the program {@code setpriv}, the process survives.
 */
public final class OwnedCommand {
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");

    private OwnedCommand() {}

    /** Returns the command with this binding. The command keeps its process id. */
    public static List<String> of(final List<String> command) {
        final List<String> owned = new ArrayList<>();
        if (Files.isExecutable(SETPRIV)) {
            owned.addAll(List.of(SETPRIV.toString(), "--pdeathsig", "KILL", "--"));
        }
        owned.addAll(command);
        return owned;
    }
}
