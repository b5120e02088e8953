package io.balsa.bench;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.compare.ClusterBuilds;
import io.balsa.bench.compare.Harness;
import io.balsa.bench.compare.LoadArm;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.SideBySide;
import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares two builds of a user's own project under load: a baseline, which is a copy of a class path, or a commit, which Versus builds. Both
 * sides get today's harness and test classes, and so the same workload.
 */
final class ServiceComparison {
    /** The start of the names of builds that are deleted when this process ends. */
    private static final String TEMPORARY = "." + ProcessHandle.current().pid();

    private final Path home;
    private final Path results;
    private final boolean resumes;
    private final ClusterSpec cluster;
    private final ServiceClassPath service;
    private final BuildStore builds;
    private final Environment environment;
    private final LoadComparison clusters;
    private final Build running;
    private final List<Path> load;

    /** Copies the running class path, so the user may compile while it is measured. */
    ServiceComparison(final Path home, final Profile profile, final Path dataPlace, final SharedOptions options)
            throws IOException, InterruptedException {
        this.home = home;
        results = home.resolve("results");
        resumes = options.resumes;
        cluster = ClusterSpec.of(profile);
        service = new ServiceClassPath(profile.settings().text(BenchSetting.SERVICE));
        builds = new BuildStore(results.resolve("builds"));
        environment = EnvironmentReader.read(home, dataPlace, profile.nodes().jvmArguments());
        clusters =
                new LoadComparison(profile, options.recorded(), environment, results.resolve("comparisons"), dataPlace);
        running = keep(TEMPORARY, "this build", cluster.program().classPath());
        load = classPath(keep(
                TEMPORARY + "-load",
                "load",
                Stream.concat(
                                service.tests(cluster.program().classPath()).stream(),
                                Stream.of(Harness.copy(classPath(running), results)))
                        .toList()));
    }

    /** Like {@link BaselineRun#prepare}. */
    Callable<Integer> ofBaselines(final @Nullable String save, final @Nullable String baseline) throws IOException {
        final Build earlier = baseline == null ? null : builds.find(baseline).orElse(null);
        if (baseline != null && earlier == null) {
            throw new IOException(
                    "no such baseline: name=" + baseline + ", saved=" + builds.names() + "; save one with --save NAME");
        }
        return () -> {
            final int code = earlier == null
                    ? 0
                    : compare(
                            "baseline-" + baseline,
                            arm("A", earlier, classPath(earlier)),
                            arm("B", running, classPath(running)),
                            List.of());
            if (save != null) {
                System.out.println(
                        "baseline: " + keep(save, save, classPath(running)).jar());
            }
            return code;
        };
    }

    /**
     * Builds two revisions of the project in the current folder, compares them, and returns the exit code.
     *
     * @param from the old revision; a branch stands for its merge base with the new one
     * @param to the new revision; {@link Commits#HERE} for the work tree
     */
    int ofCommits(final Recipe recipe, final String from, final String to) throws IOException, InterruptedException {
        final ClusterBuilds project = building(recipe);
        final ClusterBuilds.Pair pair = project.pair(from, to);
        return compare(
                Comparisons.words("ab", pair.old().build(), pair.young().build()),
                pair.old(),
                pair.young(),
                pair.remarks());
    }

    /** Returns the builds of the project in the current folder. */
    ClusterBuilds building(final Recipe recipe) {
        return new Project(Path.of("").toAbsolutePath(), recipe);
    }

    private final class Project implements ClusterBuilds {
        private final Path root;
        private final ProjectBuilder builder;

        Project(final Path root, final Recipe recipe) {
            this.root = root;
            builder = new ProjectBuilder(root, builds, results.resolve("trees"), recipe, System.out::println)
                    .withoutTrees();
        }

        @Override
        public Commits commits() {
            return new Commits(root);
        }

        @Override
        public Environment environment() {
            return environment;
        }

        @Override
        public Arm build(final String name, final String revision) throws IOException, InterruptedException {
            return (revision.equals(Commits.HERE) ? builder.here(TEMPORARY + "-" + name) : builder.commit(revision))
                    .arm(name, List.of());
        }

        @Override
        public Arm base(final String from, final String to, final List<String> remarks)
                throws IOException, InterruptedException {
            final Commits.Base base = commits().base(from, to);
            remarks.addAll(base.remarks());
            return from.equals(Commits.HERE)
                    ? build("A", from)
                    : builder.commit(base).arm("A", List.of());
        }

        @Override
        public LoadArm cluster(final Arm arm) throws IOException {
            final Build build = new Build(arm.jar(), arm.label(), arm.commit(), arm.dirty());
            return arm(arm.name(), build, service.ofCommit(build, root, classPath(running)));
        }
    }

    private int compare(final String words, final LoadArm armA, final LoadArm armB, final List<String> remarks)
            throws IOException, InterruptedException {
        final SideBySide.Found found = clusters.compare(ComparisonRecord.Kind.BRANCHES, words, armA, armB, resumes);
        found.directory().write(found.record().remarking(remarks));
        return ComparisonOutcome.conclude(home, found);
    }

    private Build keep(final String name, final String label, final List<Path> classPath) throws IOException {
        return builds.keep(name, classPath, label, environment.commit(), environment.dirty());
    }

    private LoadArm arm(final String name, final Build build, final List<Path> own) {
        final List<Path> classPath = Stream.concat(load.stream(), own.stream()).toList();
        return new LoadArm(
                build.arm(name, List.of()),
                cluster.withProgram(cluster.program().withClassPath(classPath)));
    }

    /** Lists the entries one by one, because they may be copied to other hosts. */
    private static List<Path> classPath(final Build build) throws IOException {
        try (JarFile jar = new JarFile(build.jar().toFile())) {
            return Stream.of(jar.getManifest()
                            .getMainAttributes()
                            .getValue("Class-Path")
                            .split(" ", -1))
                    .map(entry -> Path.of(build.jar().toUri().resolve(entry)))
                    .toList();
        }
    }
}
