package io.balsa.compare.maven;

import io.balsa.compare.BuildComparison;
import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.report.comparison.Standing;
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
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Compares this work tree with another commit or a kept build. Fails the build if this work tree is slower. */
@Mojo(name = "compare", aggregator = true)
public final class CompareMojo extends AbstractMojo {
    private static final Set<String> OWN =
            Set.of("base", "benchmarks", "baseline", "save", "minutes", "margin", "resume");

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private @Nullable MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private @Nullable MojoExecution execution;

    /** Branch, tag or commit to compare with. */
    @Parameter(property = "base")
    private @Nullable String base;

    /** The benchmarks to compare: a regular expression as in JMH, or a name such as {@code Parser.parse{size=64}}. Default: all. */
    @Parameter(property = "benchmarks")
    private @Nullable String benchmarks;

    /** Compare with the build that was kept under this name. */
    @Parameter(property = "baseline")
    private @Nullable String baseline;

    /** Keep this build under this name. */
    @Parameter(property = "save")
    private @Nullable String save;

    /** Approximate duration in minutes. The comparison ends earlier if the result is clear. */
    @Parameter(property = "minutes", defaultValue = "10")
    private double minutes;

    /** Continue the latest comparison of the same two builds. */
    @Parameter(property = "resume", defaultValue = "false")
    private boolean resume;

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

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        if (base == null && baseline == null && save == null) {
            throw new MojoFailureException(
                    "nothing to compare with: name a branch with -Dbase=main or a kept build with -Dbaseline=NAME, or"
                            + " keep this build with -Dsave=NAME");
        }
        final Standing standing;
        try {
            standing = run();
        } catch (final IllegalArgumentException e) {
            throw new MojoFailureException(String.valueOf(e.getMessage()), e);
        } catch (final IOException e) {
            throw new MojoExecutionException(String.valueOf(e.getMessage()), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MojoExecutionException("interrupted", e);
        }
        if (standing == Standing.REGRESSED || standing == Standing.INVALID) {
            throw new MojoFailureException(standing + ", see above");
        }
        if (standing == Standing.CANNOT_TELL) {
            getLog().warn("CANNOT TELL whether this work tree is slower, see above; to continue,"
                    + " run the same command again with -Dresume, and set -Dminutes to the time that is advised above");
        }
    }

    private Standing run() throws IOException, InterruptedException {
        final MavenSession here = required(session);
        final Path root = Path.of(here.getExecutionRootDirectory());
        final Workplace place = Workplace.at(root.resolve(Workplace.NAME));
        final BuildStore store = place.builds();
        final Build then = earlier(store);
        final MavenBuilder builder = new MavenBuilder(
                root, store, place.folder().resolve("trees"), command(here), line -> getLog().info(line));
        final String name = ".now-" + ProcessHandle.current().pid();
        try {
            final Build other = then == null && base != null ? builder.commit(base) : then;
            final Build now = builder.here(name);
            final Standing standing = other == null
                    ? Standing.PASS
                    : new BuildComparison(
                                    place,
                                    new ForkEffort(warmupIterations, iterations, iterationMs),
                                    minutes,
                                    Question.ofPercent(margin),
                                    List.of())
                            .resuming(resume)
                            .compare(other, now, benchmarks == null ? List.of() : List.of(benchmarks));
            if (save != null) {
                store.keep(save, List.of(now.jar()), save, now.commit(), now.dirty());
                getLog().info("kept as " + save + "; compare with it: -Dbaseline=" + save);
            }
            return standing;
        } finally {
            store.remove(name);
        }
    }

    /**
     * Returns the kept build that {@code -Dbaseline} names, or null without that option. This method runs first, so a wrong name is
     * reported before anything is built.
     */
    private @Nullable Build earlier(final BuildStore store) throws IOException {
        for (final String name : new String[] {save, baseline}) {
            if (name != null && !BuildStore.isName(name)) {
                throw new IllegalArgumentException(
                        "not a valid name: found=" + name + ", expected=letters, digits, '.', '_', '-'");
            }
        }
        if (baseline == null) {
            return null;
        }
        final String there = String.join(" or ", store.names());
        return store.find(baseline)
                .orElseThrow(() -> new IllegalArgumentException("no build was kept under this name: found=" + baseline
                        + ", expected=" + there + "; keep a build with -Dsave=NAME"));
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
