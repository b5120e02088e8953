package io.balsa.compare.maven;

import io.balsa.compare.CompareVerb;
import io.balsa.compare.MavenProperties;
import io.balsa.compare.build.MavenConfig;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.platform.Git;
import io.balsa.compare.platform.OperatingSystem;
import io.balsa.compare.report.comparison.Standing;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** What the goals share that build the project and run its benchmarks. */
public abstract class ProjectMojo extends AbstractMojo {
    /** Only the goal {@code compare} has this option. The command line has an exit code instead. */
    private static final String CANNOT_TELL = "--cannot-tell";

    /** The properties of all goals. The fields of a goal only let a POM configure it; the command has the defaults and the checks. */
    static final MavenProperties PROPERTIES =
            new MavenProperties("--event", "--seconds", "--across-machines", CANNOT_TELL);

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private @Nullable MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private @Nullable MojoExecution execution;

    /** The benchmarks to compare: a regular expression as in JMH, or a name such as {@code Parser.parse{size=64}}. Default: all. */
    @Parameter(property = "benchmarks")
    private @Nullable String benchmarks;

    /** The benchmarks to leave out, in the same syntax. */
    @Parameter(property = "versus.exclude")
    private @Nullable String exclude;

    /** Run the new build's benchmarks against the old library, too. */
    @Parameter(property = "versus.newBenchmarks", defaultValue = "false")
    private boolean newBenchmarks;

    /** Time limit for measuring. Default: 10, or more if the benchmarks are too many for that. */
    @Parameter(property = "minutes")
    private @Nullable String minutes;

    /** The slowdown that you accept, in percent. */
    @Parameter(property = "margin")
    private @Nullable String margin;

    /** Unmeasured iterations in each fork. */
    @Parameter(property = "versus.warmupIterations")
    private @Nullable String warmupIterations;

    /** Measured iterations in each fork. */
    @Parameter(property = "versus.iterations")
    private @Nullable String iterations;

    /** Length of each iteration, in ms. */
    @Parameter(property = "versus.iterationMs")
    private @Nullable String iterationMs;

    private final Map<String, String> values = new LinkedHashMap<>();

    ProjectMojo() {}

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        try {
            run();
        } catch (final IllegalArgumentException e) {
            // Maven would append the message of e, with its flags.
            throw new MojoFailureException(PROPERTIES.translate(String.valueOf(e.getMessage())), e.getCause());
        } catch (final IOException e) {
            throw new MojoExecutionException(PROPERTIES.translate(String.valueOf(e.getMessage())), e.getCause());
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MojoExecutionException("interrupted", e);
        }
    }

    abstract void run() throws IOException, InterruptedException, MojoFailureException;

    /** Passes an option to the command, unless its value is null. */
    final void option(final String name, final @Nullable Object value) {
        if (value != null) {
            values.put("--" + name, value.toString());
        }
    }

    /** Returns the value of a property on Maven's command line, which overrules the POM. An empty property sets nothing. */
    final String typedOr(final String property, final String configured) {
        final String typed = required(session).getUserProperties().getProperty(property, "");
        return typed.isBlank() ? configured : typed;
    }

    /** Runs a command of Versus, with all options. */
    final Standing versus(final String... words) throws IOException, InterruptedException {
        option("benchmarks", benchmarks);
        option("exclude", exclude);
        option("new-benchmarks", newBenchmarks);
        option("minutes", minutes);
        option("margin", margin);
        option("warmup-iterations", warmupIterations);
        option("iterations", iterations);
        option("iteration-ms", iterationMs);
        final Set<String> configured = new HashSet<>(values.keySet());
        final Map<String, String> typed = typed(required(session));
        configured.removeAll(typed.keySet());
        values.putAll(typed);
        if (values.remove(CANNOT_TELL) != null && !words[0].equals("compare")) {
            getLog().warn(PROPERTIES.translate("not used, because this goal is not compare: " + CANNOT_TELL));
        }
        final List<String> arguments = new ArrayList<>(MavenProperties.arguments(values));
        arguments.addAll(List.of(words));
        final Recipe recipe =
                Recipe.ofMaven(command(required(session)), required(execution).getVersion());
        return new CompareVerb(Path.of(required(session).getExecutionRootDirectory()), recipe)
                .forMaven(configured)
                .run(arguments.toArray(String[]::new));
    }

    /** Returns the options on Maven's command line. Among several goals, each takes only its own. */
    static Map<String, String> typed(final MavenSession here) {
        final Map<String, String> typed = PROPERTIES.read(here.getUserProperties(), System.err::println);
        return here.getGoals().stream().filter(goal -> goal.contains("versus:")).count() > 1 ? Map.of() : typed;
    }

    /** Returns a command that runs Maven with the options of this process that apply to both builds. */
    private static List<String> command(final MavenSession here) throws IOException {
        final MavenExecutionRequest request = here.getRequest();
        final TypedOptions options = TypedOptions.of(
                here.getSystemProperties().getProperty("sun.java.command", ""),
                MavenConfig.read(request.getMultiModuleProjectDirectory().toPath(), "maven.config"),
                here.getSettings().getActiveProfiles());
        final String home = here.getSystemProperties().getProperty("maven.home");
        final String launcher = OperatingSystem.CURRENT.maven();
        final List<String> command = new ArrayList<>(
                List.of(home == null ? launcher : Path.of(home, "bin", launcher).toString()));
        command.addAll(selection(request, options));
        command.addAll(settings(request, options, new Git(Path.of(here.getExecutionRootDirectory()))));
        final Map<Object, Object> properties = new TreeMap<>(here.getUserProperties());
        properties
                .keySet()
                .removeIf(key -> PROPERTIES.has(key.toString())
                        || key.toString().matches("good|bad")
                        || !options.appliesToBoth("-D" + key));
        // Each build needs this plugin, so it needs the repository that has it.
        properties.put("maven.repo.local", new File(here.getLocalRepository().getBasedir()).getAbsolutePath());
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        return command;
    }

    /** Returns the options that select what is built, and whether Maven may download. */
    static List<String> selection(final MavenExecutionRequest request, final TypedOptions options) {
        final List<String> words = new ArrayList<>();
        final String profiles = names("-P", request.getActiveProfiles(), request.getInactiveProfiles(), options);
        if (!profiles.isEmpty()) {
            words.add("-P" + profiles);
        }
        final String modules = names("-pl", request.getSelectedProjects(), request.getExcludedProjects(), options);
        if (!modules.isEmpty()) {
            words.add("--projects=" + modules);
        }
        final String others = request.getMakeBehavior();
        final boolean isBoth = MavenExecutionRequest.REACTOR_MAKE_BOTH.equals(others);
        final Map<String, Boolean> switches = new TreeMap<>(Map.of(
                "-am", isBoth || MavenExecutionRequest.REACTOR_MAKE_UPSTREAM.equals(others),
                "-amd", isBoth || MavenExecutionRequest.REACTOR_MAKE_DOWNSTREAM.equals(others),
                "-o", request.isOffline()));
        switches.entrySet().stream()
                .filter(one -> one.getValue() && options.appliesToBoth(one.getKey()))
                .forEach(one -> words.add(one.getKey()));
        if (request.getPom() != null && !request.getPom().getName().equals("pom.xml")) {
            words.addAll(List.of("-f", request.getPom().getName()));
        }
        return words;
    }

    /** Returns the names in the format of Maven's command line, where an exclamation mark excludes a name. */
    private static String names(
            final String option, final List<String> wanted, final List<String> unwanted, final TypedOptions options) {
        return Stream.concat(wanted.stream(), unwanted.stream().map(name -> "!" + name))
                .filter(name -> options.appliesToBoth(option + name))
                .collect(Collectors.joining(","));
    }

    /** Returns the options for files of settings. A file that git does not track belongs to the user, even if the work tree names it. */
    private static List<String> settings(
            final MavenExecutionRequest request, final TypedOptions options, final Git git) {
        final Map<String, File> files = new LinkedHashMap<>();
        files.put("-s", request.getUserSettingsFile());
        files.put("-gs", request.getGlobalSettingsFile());
        files.put("-t", request.getUserToolchainsFile());
        files.put("-gt", request.getGlobalToolchainsFile());
        final List<String> words = new ArrayList<>();
        files.forEach((option, file) -> {
            final boolean isShared = options.typed().contains(option)
                    || (options.configured().contains(option)
                            && git.ask("ls-files", "--error-unmatch", "--", String.valueOf(file))
                                    .isEmpty());
            if (isShared && file != null && file.isFile()) {
                words.addAll(List.of(option, file.getAbsolutePath()));
            }
        });
        return words;
    }

    private static <T> T required(final @Nullable T given) {
        if (given == null) {
            throw new IllegalStateException("Maven provided no session");
        }
        return given;
    }
}
