package io.balsa.bench.compare;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.comparison.Baseline;
import io.balsa.compare.comparison.HardwareMismatchException;
import io.balsa.compare.comparison.Suite;
import io.balsa.compare.fork.Arm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Stores the builds of baselines. The speed of a machine changes from day to day, so a comparison with saved results detects only large
 * changes. A saved build avoids this problem, because it can run in turns with the current build.
 *
 * <p>The build of a baseline exists only on the machine that saved the baseline. Other machines build the baseline's commit
 * again, which is possible only if the baseline was built without uncommitted changes.
 */
public final class BaselineBuilds {
    private final BuildStore store;
    private final ArmBuilder builder;

    /**
     * Creates the store for a repository.
     *
     * @param home root of the repository
     * @param builder builds the commit of a baseline if its saved build is missing
     */
    public BaselineBuilds(final Path home, final ArmBuilder builder) {
        store = new BuildStore(Suite.arms(home));
        this.builder = builder;
    }

    /**
     * Loads a baseline. One of other hardware is accepted if its build is available, because its saved times are then not needed.
     *
     * @throws HardwareMismatchException if only times from other hardware are available
     */
    public Baseline load(final Suite suite, final String name) throws IOException, InterruptedException {
        try {
            return Baseline.load(suite.results(), name, suite.environment());
        } catch (final HardwareMismatchException e) {
            final Baseline foreign =
                    Baseline.ofAnyMachine(suite.results(), name).orElseThrow(() -> e);
            if (find(foreign, "A").isEmpty()) {
                throw new HardwareMismatchException(e.getMessage() + ", or make its commit buildable: commit="
                        + foreign.environment().commit7() + "; a shallow clone needs git fetch --unshallow");
            }
            return foreign;
        }
    }

    /** Saves the build of a new baseline. */
    public void keep(final Baseline baseline, final Path jar) throws IOException {
        store.keep(
                nameOf(baseline),
                List.of(jar),
                baseline.name(),
                baseline.environment().commit(),
                baseline.environment().dirty());
    }

    /**
     * Returns the build of a baseline as an arm of a comparison. The result is empty if the build no longer exists and cannot be built
     * again.
     */
    public Optional<Arm> find(final Baseline baseline, final String name) throws InterruptedException {
        final String commit = baseline.environment().commit();
        final boolean dirty = baseline.environment().dirty();
        final String label = "baseline " + baseline.name();
        try {
            final Optional<Build> kept = store.find(nameOf(baseline));
            if (kept.isEmpty() && dirty) {
                return Optional.empty();
            }
            final Path jar = kept.isPresent()
                    ? BuildStore.onlyJar(kept.get())
                    : builder.build(name, commit).jar();
            return Optional.of(new Arm(name, label, commit, jar, Suite.jvmArguments(), dirty));
        } catch (final IOException e) {
            // The commit may be missing in this clone of the repository, or it may no longer build.
            return Optional.empty();
        }
    }

    /**
     * Returns the name of a baseline's build. It contains the start time of the first fork, which distinguishes baselines with
     * the same name.
     */
    private static String nameOf(final Baseline baseline) {
        final long madeAt = Instant.parse(baseline.forks().get(0).startedAt()).toEpochMilli();
        return "baseline-" + baseline.name() + "-" + madeAt;
    }
}
