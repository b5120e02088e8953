package io.balsa.kv;

/** Main class of {@code scripts/cluster}. */
public final class ClusterCommand {
    private ClusterCommand() {}

    /** Runs the command that the arguments name, then exits the JVM. */
    public static void main(final String[] arguments) {
        System.exit(Programs.run("io.balsa.kv.tools.cluster.ClusterProgram", arguments));
    }
}
