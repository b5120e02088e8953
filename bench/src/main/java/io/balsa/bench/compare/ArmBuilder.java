package io.balsa.bench.compare;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Builds the benchmark suite of a commit in a separate Git work tree. Each commit is built only once.
 * The builds are kept in {@code target/arms}.
 */
public final class ArmBuilder {
    /** The revision name for the sources of this work tree, including uncommitted changes. */
    public static final String HERE = Commits.HERE;

    private final Suite suite;
    private final ProjectBuilder builder;

    /**
     * Creates a builder.
     *
     * @param suite the running suite, built from the sources of this work tree
     * @param progress receives progress messages
     */
    public ArmBuilder(final Suite suite, final Consumer<String> progress) {
        this.suite = suite;
        final Path arms = Suite.arms(suite.home().toAbsolutePath().normalize());
        final List<String> command = List.of(
                maven(System.getenv()), "-B", "-ntp", "-q", "-pl", "bench", "-am", "package", "-Dmaven.test.skip=true");
        builder = new ProjectBuilder(
                        suite.home(),
                        new BuildStore(arms),
                        arms,
                        Recipe.ofJar(command, "bench/target/benchmarks.jar"),
                        progress)
                .withoutTrees();
    }

    /**
     * Builds an arm, which is one of the builds in a comparison.
     *
     * @param name name of the arm in its fork records
     * @param revision a branch, tag or commit, or {@link #HERE}
     * @throws IOException if there is no such commit, or if it does not build
     */
    public Arm build(final String name, final String revision) throws IOException, InterruptedException {
        return revision.equals(HERE) ? suite.here(name) : arm(name, builder.commit(revision));
    }

    /**
     * Builds arm A, with which the revision {@code to} is compared. A branch stands for its merge base; see {@link Commits#base}.
     *
     * @param remarks receives what the reader of the verdicts must know about this choice
     */
    public Arm base(final String from, final String to, final List<String> remarks)
            throws IOException, InterruptedException {
        if (from.equals(HERE)) {
            return suite.here("A");
        }
        final Commits.Base base = new Commits(suite.home()).base(from, to);
        remarks.addAll(base.remarks());
        return arm("A", builder.commit(base));
    }

    private static Arm arm(final String name, final Build build) throws IOException {
        return new Arm(name, build.label(), build.commit(), BuildStore.onlyJar(build), Suite.jvmArguments(), false);
    }

    /** Returns the path of {@code mvn} in MAVEN_HOME. If it is not there, returns only the name, so that the PATH is searched. */
    public static String maven(final Map<String, String> environment) {
        final Path own = Path.of(environment.getOrDefault("MAVEN_HOME", "/nonexistent"), "bin", "mvn");
        return Files.isExecutable(own) ? own.toString() : "mvn";
    }
}
