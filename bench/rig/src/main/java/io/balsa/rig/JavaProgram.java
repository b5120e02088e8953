package io.balsa.rig;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Java program for a process of its own.
 *
 * @param java path of the program {@code java} on the machine that runs it; empty for that machine's default
 * @param classPath jars and class directories on this machine
 */
public record JavaProgram(String java, List<Path> classPath, String mainClass, List<String> arguments) {
    /** Agrona needs the first flag. Without the second, a selector allocates an Integer for each ready socket above 127. */
    private static final List<String> FLAGS = List.of(
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-Djava.lang.Integer.IntegerCache.high=16384");

    /** Returns a program with the class path of this process. */
    public static JavaProgram of(final Class<?> main, final String... arguments) {
        return of(main, List.of(arguments));
    }

    /** Returns a program with the class path of this process. */
    public static JavaProgram of(final Class<?> main, final List<String> arguments) {
        final List<Path> classPath = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .toList();
        return new JavaProgram("", classPath, main.getName(), List.copyOf(arguments));
    }

    /** Returns this program for another JDK. */
    public JavaProgram withJava(final String otherJava) {
        return new JavaProgram(otherJava, classPath, mainClass, arguments);
    }

    /** Returns this program from another build. */
    public JavaProgram withClassPath(final List<Path> otherClassPath) {
        return new JavaProgram(java, otherClassPath, mainClass, arguments);
    }

    /** Returns the command that runs the program. */
    public List<String> command(final List<String> jvmFlags) {
        final List<String> command = new ArrayList<>(List.of(java.isEmpty() ? ownJava() : java));
        command.addAll(FLAGS);
        command.addAll(jvmFlags);
        command.addAll(List.of(
                "-cp",
                classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                mainClass));
        command.addAll(arguments);
        return command;
    }

    /** Returns the command for a process that must start quickly and be small, and whose speed does not matter. */
    public List<String> lightCommand(final String... jvmFlags) {
        return command(Stream.concat(Stream.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"), Stream.of(jvmFlags))
                .toList());
    }

    /** Returns the program {@code java} of this process. */
    public static String ownJava() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }
}
