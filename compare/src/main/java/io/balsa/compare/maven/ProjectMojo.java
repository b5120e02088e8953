package io.balsa.compare.maven;

import io.balsa.compare.BuildComparison;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.verdict.Question;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    private static final Set<String> OWN =
            Set.of("base", "benchmarks", "baseline", "save", "minutes", "margin", "resume", "good", "bad");

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private @Nullable MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private @Nullable MojoExecution execution;

    /** The benchmarks to compare: a regular expression as in JMH, or a name such as {@code Parser.parse{size=64}}. Default: all. */
    @Parameter(property = "benchmarks")
    private @Nullable String benchmarks;

    /** Approximate duration in minutes. The comparison ends earlier if the result is clear. */
    @Parameter(property = "minutes", defaultValue = "10")
    private double minutes;

    /** The slowdown that you accept, in percent. */
    @Parameter(property = "margin", defaultValue = "5")
    private double margin;

    /** Unmeasured iterations in each fork. */
    @Parameter(property = "versus.warmupIterations", defaultValue = "14")
    private int warmupIterations;

    /** Measured iterations in each fork. */
    @Parameter(property = "versus.iterations", defaultValue = "10")
    private int iterations;

    /** Length of each iteration, in ms. */
    @Parameter(property = "versus.iterationMs", defaultValue = "100")
    private int iterationMs;

    ProjectMojo() {}

    @Override
    public final void execute() throws MojoExecutionException, MojoFailureException {
        try {
            run();
        } catch (final IllegalArgumentException e) {
            throw new MojoFailureException(String.valueOf(e.getMessage()), e);
        } catch (final IOException e) {
            throw new MojoExecutionException(String.valueOf(e.getMessage()), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MojoExecutionException("interrupted", e);
        }
    }

    abstract void run() throws IOException, InterruptedException, MojoFailureException;

    private Path root() {
        return Path.of(required(session).getExecutionRootDirectory());
    }

    final Workplace place() throws IOException {
        return Workplace.at(root().resolve(Workplace.NAME));
    }

    final ProjectBuilder builder() throws IOException {
        return place().builder(root(), Recipe.ofClassPath(command(required(session))), line -> getLog().info(line));
    }

    final BuildComparison comparison() throws IOException {
        return new BuildComparison(
                        place(),
                        new ForkEffort(warmupIterations, iterations, iterationMs),
                        minutes,
                        Question.ofPercent(margin),
                        List.of())
                .in(root());
    }

    final List<String> wanted() {
        return benchmarks == null ? List.of() : List.of(benchmarks);
    }

    /** Returns a command that runs Maven with the options of this process. The command compiles the tests, and then writes the class path. */
    private List<String> command(final MavenSession here) {
        final MavenExecutionRequest request = here.getRequest();
        final String home = here.getSystemProperties().getProperty("maven.home");
        final List<String> command = new ArrayList<>(
                List.of(home == null ? "mvn" : Path.of(home, "bin", "mvn").toString(), "-q", "-B", "-ntp"));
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
            if (!OWN.contains(key.toString())) {
                command.add("-D" + key + "=" + value);
            }
        });
        final MojoExecution own = required(execution);
        command.addAll(List.of(
                "test-compile", own.getGroupId() + ":" + own.getArtifactId() + ":" + own.getVersion() + ":classpath"));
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
