package io.balsa.bench.peers.system;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates the command line of a JVM. All systems use the same flags, both for the client and for the nodes that run on a JVM. */
public final class JvmCommand {
    private static final List<String> FLAGS = List.of(
            "-Xms1g",
            "-Xmx1g",
            // The collector that a JVM selects by default on a server.
            "-XX:+UseG1GC",
            // Without this flag, the JVM writes statistics to a memory-mapped file. That write can wait for the disk.
            "-XX:+PerfDisableSharedMem",
            // Without this flag, a selector allocates an Integer for each ready socket whose descriptor is above 127.
            "-Djava.lang.Integer.IntegerCache.high=16384",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-opens=java.base/java.nio=ALL-UNNAMED");

    private JvmCommand() {}

    /** Returns the command that runs a main class. */
    public static List<String> of(final String classPath, final Class<?> main, final List<String> arguments) {
        return of(classPath, List.of(), main, arguments);
    }

    /** Returns the command with further flags, which override the common ones. */
    static List<String> of(
            final String classPath, final List<String> flags, final Class<?> main, final List<String> arguments) {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(FLAGS);
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath, main.getName()));
        command.addAll(arguments);
        return command;
    }

    /** Returns the flags. */
    public static List<String> flags() {
        return FLAGS;
    }
}
