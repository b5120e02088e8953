package io.balsa.compare.maven;

import io.balsa.compare.CompareVerb;
import io.balsa.compare.MavenProperties;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.platform.OperatingSystem;
import io.balsa.compare.report.comparison.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    /** The properties of all goals. The fields of a goal only let a POM configure it; the command has the defaults and the checks. */
    static final MavenProperties PROPERTIES = new MavenProperties("--event", "--seconds", "--across-machines");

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

    /** Returns a command that runs Maven with the options of this process. */
    private static List<String> command(final MavenSession here) {
        final MavenExecutionRequest request = here.getRequest();
        final String home = here.getSystemProperties().getProperty("maven.home");
        final String launcher = OperatingSystem.CURRENT.maven();
        final List<String> command = new ArrayList<>(
                List.of(home == null ? launcher : Path.of(home, "bin", launcher).toString()));
        if (request.isOffline()) {
            command.add("-o");
        }
        command.addAll(selection(
                names(request.getActiveProfiles(), request.getInactiveProfiles()),
                names(request.getSelectedProjects(), request.getExcludedProjects()),
                String.valueOf(request.getMakeBehavior())));
        if (request.getUserSettingsFile() != null
                && request.getUserSettingsFile().isFile()) {
            command.addAll(List.of("-s", request.getUserSettingsFile().getPath()));
        }
        here.getUserProperties().forEach((key, value) -> {
            if (!PROPERTIES.has(key.toString()) && !key.toString().matches("good|bad")) {
                command.add("-D" + key + "=" + value);
            }
        });
        return command;
    }

    /** Returns the names in the format of Maven's command line, where an exclamation mark excludes a name. */
    static List<String> names(final List<String> wanted, final List<String> unwanted) {
        return Stream.concat(wanted.stream(), unwanted.stream().map(name -> "!" + name))
                .toList();
    }

    /**
     * Returns the options that select profiles and modules.
     *
     * @param others selects which related modules are also built; see the {@code REACTOR_MAKE} constants of {@link MavenExecutionRequest}
     */
    static List<String> selection(final List<String> profiles, final List<String> modules, final String others) {
        final List<String> options = new ArrayList<>();
        if (!profiles.isEmpty()) {
            options.add("-P" + String.join(",", profiles));
        }
        if (!modules.isEmpty()) {
            options.add("--projects=" + String.join(",", modules));
        }
        final boolean isBoth = others.equals(MavenExecutionRequest.REACTOR_MAKE_BOTH);
        if (isBoth || others.equals(MavenExecutionRequest.REACTOR_MAKE_UPSTREAM)) {
            options.add("--also-make");
        }
        if (isBoth || others.equals(MavenExecutionRequest.REACTOR_MAKE_DOWNSTREAM)) {
            options.add("--also-make-dependents");
        }
        return options;
    }

    private static <T> T required(final @Nullable T given) {
        if (given == null) {
            throw new IllegalStateException("Maven provided no session");
        }
        return given;
    }
}
