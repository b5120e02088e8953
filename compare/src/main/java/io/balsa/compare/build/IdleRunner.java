package io.balsa.compare.build;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.options.Options;

/**
 * Takes the place of JMH's {@code Runner} during a build, and runs nothing. Some builds run their whole suite, from a plugin or from a main
 * class of their own. No option of a build tool stops all of them, but each of them needs that class.
 */
@SuppressWarnings("UnusedVariable") // The signatures are those of JMH.
public final class IdleRunner {
    /** Ignores the options. */
    public IdleRunner(final Options options) {}

    /** Ignores the options. */
    public IdleRunner(final Options options, final OutputFormat format) {}

    /** Returns no results. */
    public Collection<RunResult> run() {
        return List.of();
    }

    /** Returns no result. */
    public @Nullable RunResult runSingle() {
        return null;
    }

    /** Lists nothing. */
    public void list() {}
}
