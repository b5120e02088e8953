package io.balsa.compare.maven;

import java.io.IOException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Draws differential flame graphs of this work tree against another commit. */
@Mojo(name = "flame", aggregator = true)
public final class FlameMojo extends ProjectMojo {
    /** Branch, tag or commit to compare with. Default: HEAD. */
    @Parameter(property = "base")
    private String base = "HEAD";

    /** The event to sample: cpu, wall, alloc or lock. Default: cpu. */
    @Parameter(property = "versus.event")
    private @Nullable String event;

    /** Sampling time of each fork. */
    @Parameter(property = "versus.seconds")
    private @Nullable String seconds;

    @Override
    void run() throws IOException, InterruptedException {
        option("base", base);
        option("event", event);
        option("seconds", seconds);
        versus("flame");
    }
}
