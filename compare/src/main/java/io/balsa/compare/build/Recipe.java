package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.platform.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The command that builds the benchmarks of a project. */
public final class Recipe {
    /** The property that names the file in which Maven or Gradle describes the modules. */
    public static final String CLASS_PATH_FILE = "versus.classpath";

    private static final String TOOL_OPTIONS = "JAVA_TOOL_OPTIONS";
    private static final String JMH_RUNNER = "org/openjdk/jmh/runner/Runner";

    private final List<String> choices;
    private final Steps steps;

    @FunctionalInterface
    private interface Steps {
        List<BenchmarkModule> build(BuildFolder folder, Path scratch, BuildProcess process)
                throws IOException, InterruptedException;
    }

    private Recipe(final List<String> choices, final Steps steps) {
        this.choices = choices;
        this.steps = steps;
    }

    /** Returns the recipe for the Gradle or Maven project in a folder, if Maven has not started this program; empty if there is no such project. */
    public static Optional<Recipe> ofProject(final Path root, final List<String> options, final String version) {
        if (Stream.of("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")
                .map(root::resolve)
                .anyMatch(Files::exists)) {
            return Optional.of(ofGradle(options));
        }
        return Files.exists(root.resolve("pom.xml")) ? Optional.of(ofOwnMaven(options, version)) : Optional.empty();
    }

    /**
     * Returns the recipe for a Maven project.
     *
     * @param maven the program and its options
     * @param version the version of this plugin
     */
    public static Recipe ofMaven(final List<String> maven, final String version) {
        return ofMaven(
                maven,
                version,
                (project, options, scratch) ->
                        Stream.concat(Stream.of(maven.get(0)), options.stream()).toList());
    }

    /** Returns the recipe for a Maven project if Maven has not started this program. It uses the project's wrapper, and supplies the plugin. */
    public static Recipe ofOwnMaven(final List<String> options, final String version) {
        final String maven = OperatingSystem.CURRENT.maven();
        return ofMaven(
                Stream.concat(Stream.of(maven), options.stream()).toList(),
                version,
                (project, words, scratch) -> Stream.of(
                                List.of(wrapperOr(maven, project)),
                                words,
                                OwnPlugin.flags(project, words, scratch, version))
                        .flatMap(List::stream)
                        .toList());
    }

    /** Returns the wrapper of a build tool, such as {@code mvnw}, from the project or a folder above it in the repository. Else returns the tool. */
    private static String wrapperOr(final String tool, final Path project) {
        final String name = tool.replaceFirst("^\\w+", "$0w");
        Path root = project;
        while (Stream.of(name, ".git").map(root::resolve).noneMatch(Files::exists) && root.getParent() != null) {
            root = root.getParent();
        }
        return Files.isExecutable(root.resolve(name)) ? root.resolve(name).toString() : tool;
    }

    /** Finds the first words of a command. */
    @FunctionalInterface
    private interface Launcher {
        List<String> in(Path project, List<String> options, Path scratch) throws IOException;
    }

    private static Recipe ofMaven(final List<String> maven, final String version, final Launcher launcher) {
        final List<String> choices = maven.stream()
                .skip(1)
                .filter(word -> !word.matches("-o|-Dversus\\..*"))
                .sorted()
                .toList();
        return new Recipe(List.of("package", choices.toString()), (folder, scratch, process) -> {
            final Path project = folder.project();
            final List<String> command =
                    new ArrayList<>(launcher.in(project, folder.translate(maven.subList(1, maven.size())), scratch));
            if (maven.stream().noneMatch(word -> word.matches("-pl|-f|--(projects|file).*"))) {
                MavenReactor.withLibraries(project).ifPresent(pom -> command.addAll(List.of("-f", pom.toString())));
            }
            command.addAll(List.of("-B", "-ntp", "-Dmaven.javadoc.skip", "-Dmaven.source.skip"));
            // A POM can override skipTests, but hardly any sets the older property.
            command.addAll(List.of("-DskipTests", "-Dmaven.test.skip.exec"));
            // Maven would take an earlier shaded jar for up to date, and keep the old library in it.
            command.addAll(List.of("-Dmaven.jar.forceCreation", "-Djar.forceCreation"));
            command.addAll(List.of("package", "io.balsa:versus:" + version + ":classpath"));
            return modules(process, command, scratch);
        });
    }

    /** Returns the recipe for a Gradle project. It uses the project's wrapper, if there is one. */
    public static Recipe ofGradle(final List<String> options) {
        return new Recipe(List.of("gradle", options.toString()), (folder, scratch, process) -> {
            final Path script = scratch.resolve("versus.gradle");
            try (InputStream text = Objects.requireNonNull(Recipe.class.getResourceAsStream("versus.gradle"))) {
                Files.copy(text, script);
            }
            final List<String> command =
                    new ArrayList<>(List.of(wrapperOr(OperatingSystem.CURRENT.gradle(), folder.project())));
            command.addAll(folder.translate(options));
            // A daemon would go on compiling itself beside the forks.
            command.addAll(List.of(
                    "--console=plain",
                    "--no-daemon",
                    "--no-configuration-cache",
                    "-I",
                    script.toString(),
                    "versusClasspath"));
            return modules(process, command, scratch);
        });
    }

    /**
     * Returns the recipe for a command that writes a jar.
     *
     * @param jar path of the jar, relative to the project; may be a glob pattern. Each folder with a match is a module, and its newest match counts
     */
    public static Recipe ofJar(final List<String> command, final String jar) {
        final PathMatcher pattern = Path.of("").getFileSystem().getPathMatcher("glob:" + jar.replaceFirst("^\\./", ""));
        return new Recipe(List.of(String.join(" ", command), jar), (folder, scratch, process) -> {
            final Path project = folder.project();
            final long startMs = Files.getLastModifiedTime(scratch).toMillis();
            try {
                process.run(command, withoutJmh(scratch));
            } catch (final IOException e) {
                // The JVM announces the added flag, which confuses a script that reads the output of java -version.
                process.run(command, Map.of());
            }
            final Map<Path, Path> newest = new TreeMap<>();
            try (Stream<Path> files = new File(project.toFile(), jar).isFile()
                    ? Stream.of(project.resolve(jar))
                    : Files.find(
                            project,
                            Integer.MAX_VALUE,
                            (file, kind) -> kind.isRegularFile()
                                    && pattern.matches(project.relativize(file))
                                    && !project.relativize(file).startsWith(Workplace.NAME))) {
                for (final Path file : files.sorted(
                                Comparator.comparingLong(one -> one.toFile().lastModified()))
                        .toList()) {
                    final Path older = newest.put(project.relativize(file).resolveSibling("."), file);
                    if (older != null && older.toFile().lastModified() >= startMs) {
                        throw new IOException("the build wrote several jars that match: found=" + List.of(older, file)
                                + "; narrow --jar " + jar);
                    }
                }
            }
            if (newest.isEmpty()) {
                throw new IOException("the build did not write the jar: project=" + project + ", missing=" + jar);
            }
            return newest.entrySet().stream()
                    .map(one -> new BenchmarkModule(
                            List.of(one.getValue()), newest.size() == 1 ? List.of() : List.of("-name " + one.getKey())))
                    .toList();
        });
    }

    /** Returns a suffix for the name of a build. Recipes, JDKs and further inputs that can build different code have different suffixes. */
    String suffix(final List<String> inputs) {
        return "-" + Integer.toHexString(Objects.hash(choices, inputs, System.getProperty("java.vm.version")));
    }

    /** Builds a project, and returns its modules. The scratch folder must be new. */
    List<BenchmarkModule> build(final BuildFolder folder, final Path scratch, final Consumer<String> progress)
            throws IOException, InterruptedException {
        folder.isolate();
        return steps.build(folder, scratch, new BuildProcess(folder.project(), scratch.resolve("build.log"), progress));
    }

    private static List<BenchmarkModule> modules(
            final BuildProcess process, final List<String> command, final Path scratch)
            throws IOException, InterruptedException {
        final Path file = Files.createFile(scratch.resolve("modules"));
        command.add("-D" + CLASS_PATH_FILE + "=" + file);
        process.run(command, withoutJmh(scratch));
        return BenchmarkModule.parse(Files.readString(file), file).stream()
                .map(JmhCommand::expand)
                .toList();
    }

    /** Returns the environment in which {@link IdleRunner} hides JMH's runner from every class loader that asks its parent first. */
    private static Map<String, String> withoutJmh(final Path scratch) throws IOException {
        final String own = IdleRunner.class.getName().replace('.', '/');
        final Path file = scratch.resolve("idle").resolve(JMH_RUNNER + ".class");
        Files.createDirectories(file.getParent());
        try (InputStream bytes = Objects.requireNonNull(Recipe.class.getResourceAsStream("/" + own + ".class"))) {
            // A class file has the length of a name before it.
            final String renamed = new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1)
                    .replace((char) own.length() + own, (char) JMH_RUNNER.length() + JMH_RUNNER);
            Files.writeString(file, renamed, StandardCharsets.ISO_8859_1);
        }
        return Map.of(
                TOOL_OPTIONS,
                System.getenv().getOrDefault(TOOL_OPTIONS, "") + " \"-Xbootclasspath/a:" + scratch.resolve("idle")
                        + "\"");
    }
}
