package io.balsa.kv;

import io.balsa.kv.tools.ClusterProgram;

/** Main class of {@code scripts/cluster}. */
public final class ClusterCommand {
    private ClusterCommand() {}

    /** Runs the command that the arguments name, then exits the JVM. */
    public static void main(final String[] arguments) {
        CommandLineLibrary.require();
        ClusterProgram.main(arguments);
    }
}
