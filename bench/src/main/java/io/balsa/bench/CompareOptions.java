package io.balsa.bench;

import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.comparison.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of Versus, with defaults from a profile. */
final class CompareOptions extends SharedOptions {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "quick",
            description =
                    "The profile whose compare.* settings replace the defaults of the other options: a directory in profiles/. Default: ${DEFAULT-VALUE}.")
    private String profile;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Create the directory of this comparison here. Default: results/comparisons.")
    private @Nullable Path output;

    /** Whether the command compares the benchmarks of two builds, so that their difference can choose among all benchmarks. */
    boolean followsChange;

    /** Whether the command measures only clusters. It then needs no benchmarks, and a user's project has none of Balsa's. */
    boolean measuresClusters;

    /** Removes the options that choose the two sides from a command that chooses them itself, except for the kept ones. */
    static void withoutSides(final CommandSpec command, final String... kept) {
        Stream.of(
                        "--base",
                        "--baseline",
                        "--save",
                        "--list",
                        "--all",
                        "--resume",
                        "--flames",
                        "--new-benchmarks",
                        "--old-jdk",
                        "--new-jdk",
                        "--old-jvm-arg",
                        "--new-jvm-arg")
                .filter(option -> !List.of(kept).contains(option))
                .forEach(option -> command.remove(command.findOption(option)));
    }

    /** Runs a check of the options, and reports its failure as a usage error. */
    void checking(final Runnable check) {
        try {
            check.run();
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the profile's settings, overridden by the options of the command line. */
    BenchSettings settings(final Path home) {
        checking(this::check);
        BenchSettings settings = load(home, profile).settings();
        if (minutes != null) {
            settings = with(settings, "--minutes", BenchSetting.COMPARE_MINUTES, minutes.toString());
        }
        settings = given(settings, "--margin", BenchSetting.COMPARE_MARGIN, margin);
        settings = given(settings, "--margin", BenchSetting.TURNS_MARGIN, margin);
        settings = given(settings, "--warmup-iterations", BenchSetting.COMPARE_WARMUP_ITERATIONS, warmupIterations);
        settings = given(settings, "--iterations", BenchSetting.COMPARE_ITERATIONS, iterations);
        settings = given(settings, "--iteration-ms", BenchSetting.COMPARE_ITERATION_MS, iterationMs);
        return measuresClusters ? settings : withBenchmarks(settings);
    }

    private BenchSettings withBenchmarks(final BenchSettings given) {
        BenchSettings settings = given;
        final WantedBenchmarks known = new WantedBenchmarks(spec.commandLine());
        final List<String> unnamed = followsChange ? known.candidates(settings) : known.of(settings);
        final List<String> found = wanted.isEmpty() ? unnamed : known.find(wanted);
        settings = with(settings, "--benchmarks", BenchSetting.COMPARE_BENCHMARKS, String.join(";", found));
        if (!unwanted.isEmpty()) {
            settings = settings.with(
                    BenchSetting.COMPARE_BENCHMARKS,
                    known.without(ComparisonPlans.of(settings).benchmarks(), unwanted));
        }
        return minutes == null && namesBenchmarks() ? Comparisons.withAmpleTime(settings) : settings;
    }

    /** Adds the benchmarks that the command line names without an option. */
    void select(final List<String> words) {
        wanted.addAll(words);
    }

    boolean namesBenchmarks() {
        return !wanted.isEmpty();
    }

    /** Sets the duration, unless the command line gives one. */
    void defaultMinutes(final double value) {
        minutes = Objects.requireNonNullElse(minutes, value);
    }

    /** Returns the profile with its overridden settings. */
    Profile profile(final Path home) {
        return new Profile(profile, settings(home), load(home, profile).nodes());
    }

    /** Returns any profile, unchanged. */
    Profile load(final Path home, final String name) {
        try {
            return new ProfileCatalog(home.resolve("profiles")).load(name);
        } catch (final ProfileException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private BenchSettings given(
            final BenchSettings settings, final String option, final BenchSetting setting, final Number value) {
        return isGiven(option) ? with(settings, option, setting, value.toString()) : settings;
    }

    private BenchSettings with(
            final BenchSettings settings, final String option, final BenchSetting setting, final String value) {
        try {
            final BenchSettings changed = settings.with(setting, value);
            ComparisonPlans.of(changed);
            return changed;
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), option + ": " + e.getMessage(), e);
        }
    }

    /** Rejects benchmarks that the current build does not contain, before the command spends time on building two revisions. */
    void checkBenchmarks(final BenchSettings settings) {
        new WantedBenchmarks(spec.commandLine())
                .check(ComparisonPlans.of(settings).benchmarks());
    }

    /** Creates the directory of the comparisons, and keeps a copy of this build. */
    Comparisons open(final Path home, final Profile chosen) throws IOException {
        final Path folder = folder(home);
        return new Comparisons(Suite.find(home, folder), chosen, folder, this);
    }

    /** Creates the directory of the comparisons. */
    Path folder(final Path home) throws IOException {
        return Files.createDirectories(output == null ? home.resolve("results").resolve("comparisons") : output);
    }
}
