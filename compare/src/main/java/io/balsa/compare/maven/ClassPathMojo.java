package io.balsa.compare.maven;

import io.balsa.compare.build.Recipe;
import io.balsa.compare.fork.BenchmarkModule;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/** Describes how a module runs its benchmarks. The goal {@code compare} runs this goal automatically. */
@Mojo(name = "classpath", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
public final class ClassPathMojo extends AbstractMojo {
    /** Name of the property that holds the path of the output file. */
    static final String FILE = Recipe.CLASS_PATH_FILE;

    /** Matches the start of a word that is a flag, apart from those for the class path. The value of a property may be a secret. */
    private static final Pattern FLAG = Pattern.compile("^-(?!cp\\b|classpath|jar\\b)[A-Za-z][^=]*");

    private static final Object ONE_WRITER = new Object();

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private @Nullable MavenProject project;

    /** File to which the description is appended. */
    @Parameter(property = FILE, required = true)
    private @Nullable String file;

    @Override
    public void execute() throws MojoExecutionException {
        if (project == null || file == null) {
            throw new MojoExecutionException("the property " + FILE + " names no file");
        }
        try {
            final String text = describe(project);
            synchronized (ONE_WRITER) {
                Files.writeString(
                        Path.of(file),
                        text,
                        StandardCharsets.UTF_8,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
        } catch (final DependencyResolutionRequiredException | IOException e) {
            throw new MojoExecutionException("the class path cannot be written: " + e.getMessage(), e);
        }
    }

    /** Benchmarks among the main sources do not see the tests, whose resources could hide the shipped ones. */
    private static String describe(final MavenProject module) throws DependencyResolutionRequiredException {
        final Optional<ExecRun> run = ExecRun.of(module.getBuildPlugins());
        final List<String> options = new ArrayList<>(run.map(ExecRun::options).orElse(List.of()));
        options.add(BenchmarkModule.option(
                BenchmarkModule.FOLDER,
                module.getBasedir()
                        .toPath()
                        .resolve(run.map(ExecRun::folder).orElse(""))
                        .toString()));
        module.getBuildPlugins().stream()
                .filter(plugin -> run.isEmpty() || !plugin.getArtifactId().equals(ExecRun.PLUGIN))
                .flatMap(plugin -> forkSettings(plugin).stream())
                .forEach(settings -> options.add(BenchmarkModule.option("ignored", settings)));
        final boolean inMain = hasBenchmarks(module.getBuild().getOutputDirectory());
        final boolean inTests = hasBenchmarks(module.getBuild().getTestOutputDirectory());
        if (!inMain && !inTests) {
            options.add("-library true");
        }
        final List<String> withTests = module.getTestClasspathElements();
        if ((inTests && !inMain) || run.filter(ExecRun::usesTests).isPresent()) {
            return text(module, "", withTests, options);
        }
        // What a container would provide comes last, so that it hides nothing.
        final List<String> main = Stream.concat(
                        module.getRuntimeClasspathElements().stream(), module.getCompileClasspathElements().stream())
                .distinct()
                .toList();
        return text(module, "", main, options) + (inTests ? text(module, ":test", withTests, options) : "");
    }

    private static boolean hasBenchmarks(final String classes) {
        return new File(classes, "META-INF/BenchmarkList").length() > 0;
    }

    private static String text(
            final MavenProject module, final String suffix, final List<String> classPath, final List<String> options) {
        final Path classes = Path.of(module.getBuild().getOutputDirectory());
        final File packaged = module.getArtifact().getFile();
        final Path shipped = packaged != null && packaged.getName().endsWith(".jar") ? packaged.toPath() : classes;
        final List<Path> elements = classPath.stream()
                .map(Path::of)
                .map(element -> element.equals(classes) ? shipped : element)
                .filter(Files::exists)
                .toList();
        return elements.isEmpty()
                ? ""
                : new BenchmarkModule(elements, options)
                        .with("name", List.of(module.getArtifactId() + suffix))
                        .text();
    }

    /** Names a plugin and its flags, if it chooses a JDK or runs JMH. */
    private static Optional<String> forkSettings(final Plugin plugin) {
        final String name = plugin.getArtifactId();
        final List<String> words = Stream.concat(
                        Stream.ofNullable(plugin.getConfiguration()),
                        plugin.getExecutions().stream().map(PluginExecution::getConfiguration))
                .filter(Xpp3Dom.class::isInstance)
                .flatMap(configuration -> words((Xpp3Dom) configuration))
                .toList();
        final boolean configuresForks = name.matches(".*jmh.*|maven-toolchains-plugin")
                || (name.matches("exec-maven-plugin|maven-antrun-plugin")
                        && words.stream().anyMatch(word -> word.matches("(?i).*(jmh|benchmark).*")));
        final List<String> flags = words.stream()
                .flatMap(word -> FLAG.matcher(word).results())
                .map(MatchResult::group)
                .distinct()
                .toList();
        return configuresForks
                ? Optional.of(flags.isEmpty() ? name : name + " (" + String.join(" ", flags) + ")")
                : Optional.empty();
    }

    /** Returns the words in the text and the attributes of an element, and of all elements within it. */
    private static Stream<String> words(final Xpp3Dom element) {
        return Stream.concat(
                Stream.concat(
                                Stream.ofNullable(element.getValue()),
                                Stream.of(element.getAttributeNames()).map(element::getAttribute))
                        .flatMap(text -> Stream.of(text.split("\\s+", -1))),
                Stream.of(element.getChildren()).flatMap(ClassPathMojo::words));
    }
}
