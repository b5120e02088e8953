package io.balsa.bench;

import io.balsa.bench.compare.ComparisonPlans;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.compare.comparison.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that all comparisons share. */
final class CompareOptions {
    private static final double MOST_MINUTES = 1_440;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            defaultValue = "quick",
            description =
                    "The profile whose compare.* settings apply: a directory in profiles/. Default: ${DEFAULT-VALUE}.")
    private String profile;

    @Option(
            names = {"--benchmarks", "--benchmark"},
            paramLabel = "REGEX",
            description = "Compare this benchmark instead of the profile's benchmarks. Give a name, such as"
                    + " 'LogAppendBenchmark.append{payloadLength=256}', or a regular expression for JMH."
                    + " If the name omits a parameter, all values of that parameter are measured. Add @sample"
                    + " at the end to compare percentiles too. This option may be given more than once.")
    private List<String> benchmarks = new ArrayList<>();

    @Option(names = "--exclude", paramLabel = "REGEX", description = "Leave these benchmarks out. Repeatable.")
    private List<String> unwanted = new ArrayList<>();

    @Option(
            names = "--minutes",
            paramLabel = "M",
            description = "Time limit for measuring. A comparison ends as soon as its verdict is certain. Default: the"
                    + " profile's compare.minutes, normally 10.")
    private @Nullable Double minutes;

    @Option(
            names = "--margin",
            paramLabel = "PERCENT",
            description =
                    "Largest accepted slowdown of B, in percent. Default: the profile's compare.margin, normally 5.")
    private @Nullable Double margin;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Create the directory of this comparison here. Default: results/comparisons.")
    private @Nullable Path output;

    /** Returns the profile's settings, overridden by the options of the command line. */
    BenchSettings settings(final Path home) {
        BenchSettings settings = load(home, profile).settings();
        if (minutes != null) {
            settings = with(settings, "--minutes", BenchSetting.COMPARE_MINUTES, minutes.toString());
        }
        if (margin != null) {
            settings = with(settings, "--margin", BenchSetting.COMPARE_MARGIN, margin.toString());
            settings = with(settings, "--margin", BenchSetting.TURNS_MARGIN, margin.toString());
        }
        final WantedBenchmarks wanted = new WantedBenchmarks(spec.commandLine());
        final List<String> found = benchmarks.isEmpty() ? wanted.of(settings) : wanted.find(benchmarks);
        settings = with(settings, "--benchmarks", BenchSetting.COMPARE_BENCHMARKS, String.join(";", found));
        if (!unwanted.isEmpty()) {
            settings = settings.with(
                    BenchSetting.COMPARE_BENCHMARKS,
                    wanted.without(ComparisonPlans.of(settings).benchmarks(), unwanted));
        }
        // A pattern may select more benchmarks than the profile has time for.
        final double needed = Math.min(
                MOST_MINUTES, Math.ceil(2 * ComparisonPlans.of(settings).fewestSeconds() / 60));
        return minutes == null && namesBenchmarks() && needed > settings.seconds(BenchSetting.COMPARE_MINUTES)
                ? settings.with(BenchSetting.COMPARE_MINUTES, Double.toString(needed))
                : settings;
    }

    /** Adds the benchmarks that the command line names without an option. */
    void select(final List<String> words) {
        benchmarks.addAll(words);
    }

    boolean namesBenchmarks() {
        return !benchmarks.isEmpty();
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
    Comparisons open(final Path home, final Profile chosen, final boolean resumes) throws IOException {
        final Path folder =
                Files.createDirectories(output == null ? home.resolve("results").resolve("comparisons") : output);
        return new Comparisons(Suite.find(home, folder), chosen, folder, resumes);
    }
}
