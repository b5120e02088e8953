package io.balsa.compare.fork;

import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * The main class of a fork. It runs JMH in this JVM, and differs from JMH's own main class in four ways.
 *
 * <ul>
 *   <li>It prints no results, because {@link TurnProfiler} reports them.
 *   <li>It ends the JVM, even if the benchmark has left threads running.
 *   <li>It accepts parameter values that contain commas. JMH's command line would split such values.
 *   <li>If the JVM is told to end while the benchmark runs, this class prints the stacks of the benchmark's threads.
 * </ul>
 */
public final class ForkMain {
    /** The line that a fork prints if its build lacks the benchmark. */
    public static final String NO_BENCHMARK = "this build does not have the benchmark; check its name, or leave it out";

    /** Separates the parameters of the benchmark from the options of JMH. */
    static final String OPTIONS = "--";

    /** Prefix of an output line that shows the stack of one of the benchmark's threads. */
    static final String PLACE = "<place>";

    private static final int TOLD_FRAMES = 6;

    /** A line for each short turn would keep the JIT compiler busy. For the head of a benchmark, JMH would start another JVM. */
    private static final Set<String> SKIPPED =
            Set.of("startBenchmark", "iteration", "iterationResult", "endBenchmark", "endRun");

    private ForkMain() {}

    /**
     * Runs a benchmark.
     *
     * @param arguments parameters as {@code name=value}, then {@link #OPTIONS}, then options of JMH
     */
    public static void main(final String[] arguments) {
        Runtime.getRuntime().addShutdownHook(new Thread(ForkMain::printPlaces, "versus-places"));
        int code = 1;
        try {
            run(List.of(arguments));
            code = 0;
        } catch (final NoBenchmarksException e) {
            System.out.println(NO_BENCHMARK);
        } catch (final RunnerException | CommandLineOptionException | RuntimeException | Error e) {
            e.printStackTrace(System.out);
        }
        System.exit(code);
    }

    private static void run(final List<String> arguments) throws RunnerException, CommandLineOptionException {
        final int separator = arguments.indexOf(OPTIONS);
        final ChainedOptionsBuilder options = new OptionsBuilder()
                .parent(new CommandLineOptions(
                        arguments.subList(separator + 1, arguments.size()).toArray(new String[0])));
        for (final String parameter : arguments.subList(0, separator)) {
            final String[] parts = parameter.split("=", 2);
            options.param(parts[0], parts[1]);
        }
        new Runner(options.build(), withoutResults()).run();
    }

    /** A proxy suits every version of JMH. */
    private static OutputFormat withoutResults() {
        final OutputFormat usual = OutputFormatFactory.createFormatInstance(System.out, VerboseMode.NORMAL);
        return (OutputFormat) Proxy.newProxyInstance(
                OutputFormat.class.getClassLoader(),
                new Class<?>[] {OutputFormat.class},
                (proxy, method, arguments) ->
                        SKIPPED.contains(method.getName()) ? null : method.invoke(usual, arguments));
    }

    /** Prints the innermost methods of each thread that is running the benchmark or the benchmark's setup. */
    private static void printPlaces() {
        for (final StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
            final List<String> frames = Arrays.stream(stack)
                    .takeWhile(frame -> !frame.getClassName().endsWith("_jmhTest"))
                    .map(StackTraceElement::toString)
                    .toList();
            if (frames.size() < stack.length) {
                System.out.println("\n" + PLACE + String.join(" < ", shortened(frames)));
            }
        }
    }

    /**
     * Keeps both ends of a deep stack. The innermost frames show what the thread waits for. The outermost frames show which line of the
     * benchmark made the call.
     */
    private static List<String> shortened(final List<String> frames) {
        final int half = TOLD_FRAMES / 2;
        return frames.size() <= TOLD_FRAMES
                ? frames
                : List.of(
                        String.join(" < ", frames.subList(0, half)),
                        "...",
                        String.join(" < ", frames.subList(frames.size() - half, frames.size())));
    }
}
