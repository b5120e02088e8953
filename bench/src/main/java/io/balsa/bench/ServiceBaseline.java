package io.balsa.bench;

import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.compare.Harness;
import io.balsa.bench.compare.LoadArm;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Baselines of a user's own project. A baseline is a copy of the class path, which later takes turns with the current one. */
final class ServiceBaseline {
    private final Path home;
    private final Profile profile;
    private final Path dataPlace;
    private final ClusterSpec cluster;
    private final BuildStore builds;
    private final Environment environment;

    ServiceBaseline(final Path home, final Profile profile, final Path dataPlace)
            throws IOException, InterruptedException {
        this.home = home;
        this.profile = profile;
        this.dataPlace = dataPlace;
        cluster = ClusterSpec.of(profile);
        builds = new BuildStore(home.resolve("results").resolve("builds"));
        environment = EnvironmentReader.read(home, dataPlace, profile.nodes().jvmArguments());
    }

    /** Like {@link BaselineRun#prepare}. The current build is copied now, so the user may compile while it is measured. */
    Callable<Integer> prepare(final @Nullable String save, final @Nullable String baseline, final boolean resumes)
            throws IOException {
        final Build earlier = baseline == null ? null : builds.find(baseline).orElse(null);
        if (baseline != null && earlier == null) {
            throw new IOException(
                    "no such baseline: name=" + baseline + ", saved=" + builds.names() + "; save one with --save NAME");
        }
        final String temporary = "." + ProcessHandle.current().pid();
        // A service among the test classes must still come from the baseline.
        final String service = profile.settings().text(BenchSetting.SERVICE).replace('.', '/') + ".class";
        final Build current = keep(temporary, "this build", cluster.program().classPath());
        final List<Path> shared = Stream.concat(
                        cluster.program().classPath().stream()
                                .filter(entry ->
                                        entry.endsWith("test-classes") && !Files.exists(entry.resolve(service))),
                        Stream.of(Harness.copy(classPath(current), home.resolve("results"))))
                .toList();
        final List<Path> load = classPath(keep(temporary + "-load", "load", shared));
        return () -> {
            int code = 0;
            if (earlier != null) {
                code = ComparisonOutcome.conclude(
                        home,
                        new LoadComparison(
                                        profile,
                                        environment,
                                        home.resolve("results").resolve("comparisons"),
                                        dataPlace)
                                .compare(
                                        ComparisonRecord.Kind.BRANCHES,
                                        "baseline-" + baseline,
                                        arm("A", earlier, load),
                                        arm("B", current, load),
                                        resumes));
            }
            if (save != null) {
                System.out.println(
                        "baseline: " + keep(save, save, classPath(current)).jar());
            }
            return code;
        };
    }

    private Build keep(final String name, final String label, final List<Path> classPath) throws IOException {
        return builds.keep(name, classPath, label, environment.commit(), environment.dirty());
    }

    private LoadArm arm(final String name, final Build build, final List<Path> load) throws IOException {
        final List<Path> classPath =
                Stream.concat(load.stream(), classPath(build).stream()).toList();
        return new LoadArm(
                new Arm(name, build.label(), build.commit(), build.jar(), List.of(), build.dirty()),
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
