package io.balsa.compare.maven;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.fork.JvmChoice;
import io.balsa.compare.report.comparison.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Compares this work tree with another commit or a kept build. Fails the build if this work tree is slower. */
@Mojo(name = "compare", aggregator = true)
public final class CompareMojo extends ProjectMojo {
    /** Branch, tag or commit to compare with. */
    @Parameter(property = "base")
    private @Nullable String base;

    /** Compare with the build that was kept under this name. */
    @Parameter(property = "baseline")
    private @Nullable String baseline;

    /** Keep this build under this name. */
    @Parameter(property = "save")
    private @Nullable String save;

    /** Continue the latest comparison of the same two builds. */
    @Parameter(property = "resume", defaultValue = "false")
    private boolean resume;

    /** Draw differential flame graphs of the benchmarks that became worse. */
    @Parameter(property = "versus.flames", defaultValue = "false")
    private boolean flames;

    /** Folder of the JDK that runs the old build. Default: Maven's JDK. */
    @Parameter(property = "versus.oldJdk")
    private @Nullable String oldJdk;

    /** JVM flags of the old build, separated by spaces. */
    @Parameter(property = "versus.oldJvmArgs")
    private @Nullable String oldJvmArgs;

    /** Folder of the JDK that runs the new build. Default: Maven's JDK. */
    @Parameter(property = "versus.newJdk")
    private @Nullable String newJdk;

    /** JVM flags of the new build, separated by spaces. */
    @Parameter(property = "versus.newJvmArgs")
    private @Nullable String newJvmArgs;

    @Override
    void run() throws IOException, InterruptedException, MojoFailureException {
        if (base == null && baseline == null && save == null) {
            throw new MojoFailureException(
                    "nothing to compare with: name a branch with -Dbase=main or a kept build with -Dbaseline=NAME, or"
                            + " keep this build with -Dsave=NAME");
        }
        final Standing standing = compare();
        if (standing == Standing.REGRESSED || standing == Standing.INVALID) {
            throw new MojoFailureException(standing + ", see above");
        }
        if (standing == Standing.CANNOT_TELL) {
            getLog().warn("CANNOT TELL whether this work tree is slower, see above; to continue,"
                    + " run the same command again with -Dresume, and set -Dminutes to the time that is advised above");
        }
    }

    private static JvmChoice jvm(final @Nullable String jdk, final @Nullable String flags) {
        return new JvmChoice(
                jdk == null ? null : Path.of(jdk),
                flags == null || flags.isBlank()
                        ? List.of()
                        : List.of(flags.strip().split("\\s+", -1)));
    }

    private Standing compare() throws IOException, InterruptedException {
        final JvmChoice oldJvm = jvm(oldJdk, oldJvmArgs);
        final JvmChoice newJvm = jvm(newJdk, newJvmArgs);
        final BuildStore store = place().builds();
        final Build then = earlier(store);
        final ProjectBuilder builder = builder();
        final String name = ".now-" + ProcessHandle.current().pid();
        try {
            final Build other = then == null && base != null ? builder.commit(base) : then;
            final Build now = builder.here(name);
            final Standing standing = other == null
                    ? Standing.PASS
                    : comparison()
                            .explaining(flames)
                            .resuming(resume)
                            .on(oldJvm, newJvm)
                            .compare(other, now, wanted());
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
}
