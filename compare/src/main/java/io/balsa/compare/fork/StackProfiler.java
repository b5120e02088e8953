package io.balsa.compare.fork;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * Runs async-profiler during the measured iterations of a fork. Old versions of JMH have no such profiler, and new ones put the benchmark's
 * parameters into a path that async-profiler misreads.
 */
public final class StackProfiler implements InternalProfiler {
    private static final String JAR = "versus.stacks.jar";
    private static final String LIBRARY = "versus.stacks.library";
    private static final String OPTIONS = "versus.stacks.options";

    private @Nullable Object profiler;
    private int measuredCount;

    /** Returns the JVM flags that give this profiler the classes, the native library and the options of async-profiler. */
    public static List<String> flags(final URL jar, final Path library, final String options) {
        return List.of("-D" + JAR + "=" + jar, "-D" + LIBRARY + "=" + library, "-D" + OPTIONS + "=" + options);
    }

    @Override
    public String getDescription() {
        return "stacks of the measured iterations";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {
        if (iteration.getType() == IterationType.MEASUREMENT && measuredCount++ == 0) {
            execute("start," + System.getProperty(OPTIONS));
        }
    }

    @Override
    public List<Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        if (iteration.getType() == IterationType.MEASUREMENT && measuredCount == iteration.getCount()) {
            execute("stop");
        }
        return List.of();
    }

    private void execute(final String command) {
        try {
            if (profiler == null) {
                profiler = load();
            }
            profiler.getClass().getMethod("execute", String.class).invoke(profiler, command);
        } catch (final IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "async-profiler failed: command=" + command + ", cause="
                            + Objects.requireNonNullElse(e.getCause(), e),
                    e);
        }
    }

    /**
     * Loads async-profiler with a loader of its own, so that the benchmark's class path stays the same. A constructor must not do this: JMH
     * creates several instances, and only one loader can have the native library.
     */
    private static Object load() throws IOException, ReflectiveOperationException {
        final URL[] jar = {URI.create(System.getProperty(JAR)).toURL()};
        return new URLClassLoader(jar, ClassLoader.getPlatformClassLoader())
                .loadClass("one.profiler.AsyncProfiler")
                .getMethod("getInstance", String.class)
                .invoke(null, System.getProperty(LIBRARY));
    }
}
