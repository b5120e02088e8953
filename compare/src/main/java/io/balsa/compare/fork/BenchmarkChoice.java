package io.balsa.compare.fork;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * Finds the benchmarks that a user names.
 *
 * <pre>
 *   Log.append                    this benchmark, with every combination of its parameters
 *   Log.append{size=64}           this benchmark, with one value of a parameter and all values of the others
 *   Log.append@sample             this benchmark; the times of single operations are measured as well
 *   Log.append@shot               this benchmark in JMH's mode SingleShotTime
 *   log|codec                     all benchmarks whose full name matches this regular expression, as in JMH
 * </pre>
 */
public final class BenchmarkChoice {
    private static final Pattern WANTED = Pattern.compile("(.*?)(?:\\{([^{}]*=[^{}]*)})?(@sample|@shot)?$");
    private static final int TOLD_NAMES = 5;

    private final List<JmhBenchmark> all;

    /** Creates an object that selects from the given benchmarks. */
    public BenchmarkChoice(final Collection<JmhBenchmark> all) {
        this.all = List.copyOf(all);
    }

    /**
     * Returns the plans of all benchmarks that match.
     *
     * @param effort length of each fork
     * @throws IllegalArgumentException if a parameter has no values, or if no benchmark matches. In the second case, the message suggests
     *     similar names
     */
    public List<ForkPlan> find(final String wanted, final ForkEffort effort) {
        final Matcher parts = parts(wanted);
        final List<ForkPlan> plans = new ArrayList<>();
        for (final JmhBenchmark benchmark : matching(parts.group(1))) {
            final ForkPlan.Mode mode = ForkPlan.Mode.of(Objects.requireNonNullElse(
                    parts.group(3), ForkPlan.Mode.first(benchmark.modes()).suffix()));
            for (final Map<String, String> parameters : combinations(benchmark, held(parts))) {
                plans.add(effort.plan(shortName(benchmark), parameters, mode));
            }
        }
        if (plans.isEmpty()) {
            throw new IllegalArgumentException("no such benchmark: " + parts.group(1) + "; " + near(parts.group(1)));
        }
        return plans;
    }

    /**
     * Removes the plans whose name, package or parameters match one of the texts.
     *
     * @throws IllegalArgumentException if a text is not a regular expression, or if no plan remains
     */
    public List<ForkPlan> exclude(final List<ForkPlan> plans, final List<String> unwanted) {
        final List<ForkPlan> rest = plans.stream()
                .filter(plan -> unwanted.stream().noneMatch(text -> covers(text, plan)))
                .toList();
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("all benchmarks are excluded: exclude=" + unwanted);
        }
        return rest;
    }

    private boolean covers(final String text, final ForkPlan plan) {
        final Matcher parts = parts(text);
        final String name = parts.group(1);
        final List<JmhBenchmark> named = matching(name);
        return plan.parameters().entrySet().containsAll(held(parts).entrySet())
                && (named.isEmpty()
                        ? Pattern.compile(name).matcher(plan.key()).find()
                        : named.stream().anyMatch(one -> one.isCalled(plan.benchmark())));
    }

    private static Matcher parts(final String wanted) {
        final Matcher parts = WANTED.matcher(wanted.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("not a benchmark: found=" + wanted);
        }
        return parts;
    }

    private static Map<String, String> held(final Matcher parts) {
        return parts.group(2) == null ? Map.of() : ForkPlan.parameters(parts.group(2));
    }

    /** Returns the names of the matching benchmarks that another build lacks. The text must be valid for {@link #find} in that build. */
    public List<String> missingIn(final List<JmhBenchmark> other, final String wanted) {
        return matching(WANTED.matcher(wanted.strip()).replaceFirst("$1")).stream()
                .map(this::shortName)
                .filter(name -> other.stream().noneMatch(benchmark -> benchmark.isCalled(name)))
                .toList();
    }

    /**
     * Returns the benchmarks that are called {@code name}, with or without their package. If there are none, treats {@code name} as a
     * regular expression, and returns all benchmarks whose full name contains a match.
     */
    private List<JmhBenchmark> matching(final String name) {
        final List<JmhBenchmark> named =
                all.stream().filter(benchmark -> benchmark.isCalled(name)).toList();
        if (!named.isEmpty()) {
            return named;
        }
        try {
            final Pattern pattern = Pattern.compile(name);
            return all.stream()
                    .filter(benchmark -> pattern.matcher(benchmark.name()).find())
                    .toList();
        } catch (final PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "neither a benchmark nor a regular expression: found=" + name + ", problem=" + e.getDescription(),
                    e);
        }
    }

    private String near(final String name) {
        final List<String> near =
                NearNames.of(name, all.stream().map(this::shortName).toList());
        if (!near.isEmpty()) {
            return "similar names: " + String.join(", ", near);
        }
        return "available: "
                + all.stream().map(this::shortName).limit(TOLD_NAMES).collect(Collectors.joining(", "))
                + (all.size() > TOLD_NAMES ? " and " + (all.size() - TOLD_NAMES) + " more" : "");
    }

    /** Returns the class and method name, with as much of the package name as is needed to be unique. */
    private String shortName(final JmhBenchmark benchmark) {
        int from = benchmark.name().lastIndexOf('.', benchmark.name().lastIndexOf('.') - 1);
        while (from > 0 && isAmbiguous(benchmark.name().substring(from))) {
            from = benchmark.name().lastIndexOf('.', from - 1);
        }
        return benchmark.name().substring(from + 1);
    }

    private boolean isAmbiguous(final String end) {
        return all.stream().filter(other -> ("." + other.name()).endsWith(end)).count() > 1;
    }

    private static List<Map<String, String>> combinations(
            final JmhBenchmark benchmark, final Map<String, String> held) {
        for (final String name : held.keySet()) {
            if (!benchmark.parameters().containsKey(name)) {
                throw new IllegalArgumentException("no such parameter: benchmark=" + benchmark.name() + ", found="
                        + name + ", expected=" + benchmark.parameters().keySet());
            }
        }
        List<Map<String, String>> combinations = List.of(Map.of());
        for (final Map.Entry<String, List<String>> parameter :
                benchmark.parameters().entrySet()) {
            final String name = parameter.getKey();
            final List<String> values = held.containsKey(name) ? List.of(held.get(name)) : parameter.getValue();
            if (values.isEmpty()) {
                throw new IllegalArgumentException("a parameter has no values: benchmark=" + benchmark.name()
                        + ", parameter=" + name + "; add a value after the benchmark name: {" + name + "=VALUE}");
            }
            final List<Map<String, String>> more = new ArrayList<>();
            for (final Map<String, String> combination : combinations) {
                for (final String value : values) {
                    final Map<String, String> longer = new TreeMap<>(combination);
                    longer.put(name, value);
                    more.add(longer);
                }
            }
            combinations = more;
        }
        return combinations;
    }
}
