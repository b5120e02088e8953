package io.balsa.bench;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.fork.BenchmarkChoice;
import io.balsa.compare.fork.BenchmarkLister;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.JmhBenchmark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Finds the benchmarks that a user names. All commands accept the same names and regular expressions. */
final class WantedBenchmarks {
    private static final ForkEffort ANY_EFFORT = new ForkEffort(1, 1, 1);

    /** Matches the full name of a benchmark, {@code Class.method}. Any other text is treated as a regular expression. */
    private static final Pattern FULL_NAME = Pattern.compile("[A-Z]\\w*\\.\\w+(\\{[^{}]+})?(@sample)?");

    private final CommandLine command;
    private final BenchmarkChoice choice = new BenchmarkChoice(BenchmarkLister.here());

    /** @param command the command that reports a wrong name */
    WantedBenchmarks(final CommandLine command) {
        this.command = command;
    }

    /**
     * Returns the names of all matching benchmarks, each with its parameters. A full name is returned even if this suite has no such
     * benchmark, because another commit may have it.
     */
    List<String> find(final List<String> wanted) {
        final List<String> found = new ArrayList<>();
        for (final String one : wanted) {
            try {
                choice.find(one, ANY_EFFORT).forEach(plan -> found.add(plan.text()));
            } catch (final IllegalArgumentException e) {
                if (!FULL_NAME.matcher(one.strip()).matches()) {
                    throw wrong(e);
                }
                found.add(one);
            }
        }
        return found;
    }

    /** Returns the benchmarks that the settings name for comparisons, as {@link #find} does. */
    List<String> of(final BenchSettings settings) {
        return find(List.of(settings.text(BenchSetting.COMPARE_BENCHMARKS).split(";", -1)));
    }

    /** Returns the benchmarks among which a change chooses: all with their typical parameters, unless the settings name others than the default. */
    List<String> candidates(final BenchSettings settings) {
        final List<String> listed = of(settings);
        if (!listed.equals(
                find(List.of(BenchSetting.COMPARE_BENCHMARKS.defaultValue().split(";", -1))))) {
            return listed;
        }
        final List<ForkPlan> named = listed.stream()
                .flatMap(one -> choice.find(one, ANY_EFFORT).stream())
                .toList();
        return ForkPlan.distinct(Stream.concat(named.stream(), typical(settings).stream())
                        .toList())
                .stream()
                .map(ForkPlan::text)
                .toList();
    }

    /** Returns all benchmarks, with the typical values of their parameters. */
    static List<ForkPlan> typical(final BenchSettings settings) {
        final Map<String, List<String>> typical = settings.lists(BenchSetting.COMPARE_PARAMETERS);
        final List<ForkPlan> plans = new ArrayList<>();
        final List<JmhBenchmark> all = BenchmarkLister.here();
        for (final JmhBenchmark benchmark : all) {
            final Map<String, String> held = new TreeMap<>();
            benchmark
                    .parameters()
                    .forEach((name, declared) -> typical.getOrDefault(name, List.of()).stream()
                            .filter(declared::contains)
                            .findFirst()
                            .ifPresent(value -> held.put(name, value)));
            plans.addAll(new BenchmarkChoice(all).find(benchmark.name() + (held.isEmpty() ? "" : held), ANY_EFFORT));
        }
        return plans;
    }

    /** Returns the benchmarks that are not excluded, in the form of the setting. */
    String without(final List<ForkPlan> plans, final List<String> unwanted) {
        try {
            return choice.exclude(plans, unwanted).stream().map(ForkPlan::text).collect(Collectors.joining(";"));
        } catch (final IllegalArgumentException e) {
            throw wrong(e);
        }
    }

    /** Rejects benchmarks that the current build does not contain. */
    void check(final List<ForkPlan> plans) {
        for (final ForkPlan plan : plans) {
            try {
                choice.find(plan.text(), ANY_EFFORT);
            } catch (final IllegalArgumentException e) {
                throw wrong(e);
            }
        }
    }

    private ParameterException wrong(final IllegalArgumentException error) {
        return new ParameterException(command, String.valueOf(error.getMessage()), error);
    }
}
