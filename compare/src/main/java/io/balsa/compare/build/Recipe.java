package io.balsa.compare.build;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The command that builds the benchmarks of a project. */
public final class Recipe {
    /** The Maven property that names the file for the class path. */
    public static final String CLASS_PATH_FILE = "versus.classpath";

    private static final int TOLD_LINES = 15;

    /** Matches the options that can change what is built. */
    private static final Pattern CHOICE = Pattern.compile("-P|-D(?!versus\\.)|--projects|--also-make");

    private final List<String> command;
    private final List<String> choices;
    private final @Nullable String jar;

    private Recipe(final List<String> command, final List<String> choices, final @Nullable String jar) {
        this.command = List.copyOf(command);
        this.choices = List.copyOf(choices);
        this.jar = jar;
    }

    /** Returns the recipe for a Maven command whose last goal writes the class path. */
    public static Recipe ofClassPath(final List<String> maven) {
        return new Recipe(
                maven,
                maven.stream()
                        .filter(word -> CHOICE.matcher(word).lookingAt())
                        .sorted()
                        .toList(),
                null);
    }

    /**
     * Returns the recipe for a command that writes a jar.
     *
     * @param jar path of the jar, relative to the project
     */
    public static Recipe ofJar(final List<String> command, final String jar) {
        return new Recipe(command, List.of(String.join(" ", command), jar), jar);
    }

    /** Returns a suffix for the name of a build. Recipes that can build different code have different suffixes. */
    String suffix() {
        return choices.isEmpty() ? "" : "-" + Integer.toHexString(choices.hashCode());
    }

    /** Builds a project, and returns the class path of its benchmarks. */
    List<Path> build(final Path project) throws IOException, InterruptedException {
        if (jar == null) {
            return classPath(project);
        }
        run(project, command);
        if (!Files.isRegularFile(project.resolve(jar))) {
            throw new IOException("the build did not write the jar: project=" + project + ", missing=" + jar);
        }
        return List.of(project.resolve(jar));
    }

    private List<Path> classPath(final Path project) throws IOException, InterruptedException {
        final Path file = Files.createTempFile("classpath-", ".txt");
        try {
            final List<String> all = new ArrayList<>(command);
            all.add("-D" + CLASS_PATH_FILE + "=" + file.toAbsolutePath());
            run(project, all);
            final List<Path> elements = Files.readAllLines(file, StandardCharsets.UTF_8).stream()
                    .distinct()
                    .map(Path::of)
                    .toList();
            if (elements.isEmpty()) {
                throw new IOException("no JMH benchmarks were built: project=" + project
                        + "; check that jmh-generator-annprocess is an annotation processor of the project,"
                        + " and whether the benchmarks need a profile (-P NAME)");
            }
            return elements;
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static void run(final Path project, final List<String> command) throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .start();
        process.getOutputStream().close();
        try {
            final List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .takeWhile(line -> !line.contains("To see the full stack trace"))
                    .map(line -> line.replaceFirst("^\\[ERROR]", "").strip())
                    .filter(line -> !line.isEmpty() && !line.equals("-> [Help 1]"))
                    .toList();
            if (process.waitFor() != 0) {
                throw new IOException("the build failed: project=" + project + ", output="
                        + String.join(" | ", lines.subList(Math.max(0, lines.size() - TOLD_LINES), lines.size())));
            }
        } finally {
            process.destroy();
        }
    }
}
