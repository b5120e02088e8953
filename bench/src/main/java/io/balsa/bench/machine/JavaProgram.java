package io.balsa.bench.machine;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A Java program that any {@link Machine} can run.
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
        final List<Path> classPath = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .toList();
        return new JavaProgram("", classPath, main.getName(), List.of(arguments));
    }

    /** Returns this program for another JDK. */
    public JavaProgram withJava(final String otherJava) {
        return new JavaProgram(otherJava, classPath, mainClass, arguments);
    }

    /** Returns this program from another build. */
    public JavaProgram withClassPath(final List<Path> otherClassPath) {
        return new JavaProgram(java, otherClassPath, mainClass, arguments);
    }

    /** Makes the classes available on a machine, and returns the command that runs the program there. */
    public List<String> commandOn(final Machine machine, final List<String> jvmFlags) throws IOException {
        final List<String> entries = new ArrayList<>();
        for (final Path entry : classPath) {
            if (Files.exists(entry)) {
                entries.add(machine.install(entry));
            }
        }
        final List<String> command = new ArrayList<>(List.of(java.isEmpty() ? machine.java() : java));
        command.addAll(FLAGS);
        command.addAll(jvmFlags);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, entries), mainClass));
        command.addAll(arguments);
        return command;
    }
}
