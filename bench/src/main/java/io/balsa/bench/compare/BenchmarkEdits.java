package io.balsa.bench.compare;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds benchmarks whose code differs between the two arms (builds) of a comparison. Each arm runs the benchmark code from
 * its own commit. So a change of the benchmark's own code can look like a change in Balsa.
 *
 * <p>A benchmark's code consists of its class and all classes of the suite that it needs. The class files are compared byte by byte. So
 * even a new comment counts as a change if it shifts line numbers.
 */
public final class BenchmarkEdits {
    private static final String BENCHMARKS = "io/balsa/bench/jmh/";

    /**
     * Matches the names of the suite's classes in a class file. In a class file, a name is plain text, followed by a
     * character that cannot be part of a name.
     */
    private static final Pattern OWN_CLASS = Pattern.compile("io/balsa/bench/[\\w/$]+");

    private BenchmarkEdits() {}

    /** Returns remarks for the report of a comparison. The remarks name the benchmarks whose code differs between the arms. */
    public static List<String> remarks(final Arm armA, final Arm armB, final Path ownJar, final List<ForkPlan> plans)
            throws IOException {
        final List<String> edited = between(armA, armB, ownJar, plans);
        return edited.isEmpty()
                ? List.of()
                : List.of(
                        "the code of these benchmarks differs between the two builds, which may affect their results: "
                                + String.join(", ", edited));
    }

    /**
     * Compares the benchmarks of two arms.
     *
     * @param ownJar jar of this program; on the class path it comes after the arm's jar, as it does in a benchmark JVM
     * @return class and method of each benchmark that differs
     * @throws IOException if a jar cannot be read
     */
    static List<String> between(final Arm armA, final Arm armB, final Path ownJar, final List<ForkPlan> plans)
            throws IOException {
        try (URLClassLoader classesA = classPath(armA.jar(), ownJar);
                URLClassLoader classesB = classPath(armB.jar(), ownJar)) {
            final List<String> edited = new ArrayList<>();
            for (final String benchmark :
                    plans.stream().map(ForkPlan::benchmark).distinct().toList()) {
                if (!codeOf(benchmark, classesA).equals(codeOf(benchmark, classesB))) {
                    edited.add(benchmark);
                }
            }
            return edited;
        }
    }

    private static URLClassLoader classPath(final Path jar, final Path ownJar) throws IOException {
        return new URLClassLoader(new URL[] {jar.toUri().toURL(), ownJar.toUri().toURL()}, null);
    }

    /** Returns the class files of a benchmark and of all suite classes that it needs, by class name. */
    private static Map<String, String> codeOf(final String benchmark, final URLClassLoader classes) throws IOException {
        final Map<String, String> code = new HashMap<>();
        final Deque<String> needed = new ArrayDeque<>();
        needed.add(BENCHMARKS + benchmark.substring(0, benchmark.indexOf('.')));
        while (!needed.isEmpty()) {
            final String name = needed.remove();
            if (!code.containsKey(name)) {
                final String file = read(name + ".class", classes);
                code.put(name, file);
                OWN_CLASS.matcher(file).results().map(MatchResult::group).forEach(needed::add);
            }
        }
        return code;
    }

    /** Returns the file as text, one character per byte; empty if the file does not exist. */
    private static String read(final String file, final URLClassLoader classes) throws IOException {
        try (InputStream bytes = classes.getResourceAsStream(file)) {
            return bytes == null ? "" : new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
