package io.balsa.compare.maven;

import io.balsa.compare.report.comparison.Standing;
import java.io.IOException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Compares this work tree with another commit or a kept build. Fails the build unless the result is PASS. With only {@code benchmarks}, measures this work tree. */
@Mojo(name = "compare", aggregator = true)
public final class CompareMojo extends ProjectMojo {
    /** Branch, tag or commit to compare with. A branch stands for its merge base. */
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

    /** Only print the selected benchmarks. */
    @Parameter(property = "versus.list", defaultValue = "false")
    private boolean list;

    /** The increase of allocated bytes that you accept, in percent. Default: 2. */
    @Parameter(property = "versus.allocationMargin")
    private @Nullable Double allocationMargin;

    /** What a larger increase does: fail or report. Default: fail. */
    @Parameter(property = "versus.allocation")
    private @Nullable String allocation;

    /** Compare builds with the same bytes, although their sources differ. */
    @Parameter(property = "versus.allowIdentical", defaultValue = "false")
    private boolean allowIdentical;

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

    /** What the result CANNOT TELL does: fail or warn. */
    @Parameter(property = "versus.cannotTell", defaultValue = "fail")
    private String cannotTell = "fail";

    @Override
    void run() throws IOException, InterruptedException, MojoFailureException {
        final String doubt = typedOr("versus.cannotTell", cannotTell);
        if (!doubt.matches("fail|warn")) {
            throw new IllegalArgumentException("--cannot-tell: found=" + doubt + ", expected=fail or warn");
        }
        option("base", base);
        option("baseline", baseline);
        option("save", save);
        option("resume", resume);
        option("flames", flames);
        option("list", list);
        option("allocation", allocation);
        option("allocation-margin", allocationMargin);
        option("allow-identical", allowIdentical);
        option("old-jdk", oldJdk);
        option("old-jvm-arg", oldJvmArgs);
        option("new-jdk", newJdk);
        option("new-jvm-arg", newJvmArgs);
        final Standing standing = versus("compare");
        if (standing == Standing.REGRESSED || standing == Standing.INVALID) {
            throw new MojoFailureException(standing + ", see above");
        }
        if (standing == Standing.CANNOT_TELL) {
            final String message = "CANNOT TELL whether this work tree is slower, see above";
            if (doubt.equals("fail")) {
                throw new MojoFailureException(message + "; to accept this result, use -Dversus.cannotTell=warn");
            }
            getLog().warn(message);
        }
    }
}
