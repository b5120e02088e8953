package io.balsa.compare.maven;

import io.balsa.compare.report.comparison.Standing;
import java.io.IOException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Finds the commit that made one benchmark slower. Fails the build if no single commit was found. */
@Mojo(name = "bisect", aggregator = true)
public final class BisectMojo extends ProjectMojo {
    /** A commit without the slowdown. */
    @Parameter(property = "good")
    private @Nullable String good;

    /** A commit with the slowdown. Default: HEAD. */
    @Parameter(property = "bad")
    private String bad = "HEAD";

    @Override
    void run() throws IOException, InterruptedException, MojoFailureException {
        if (good == null) {
            throw new MojoFailureException("name a commit without the slowdown: -Dgood=COMMIT");
        }
        if (versus("bisect", good, bad) != Standing.REGRESSED) {
            throw new MojoFailureException("no single commit was found, see above");
        }
    }
}
