package io.balsa.bench;

import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for a comparison of whole clusters. */
final class LoadOptions {
    static final String DESCRIPTION =
            "Compare clusters instead of benchmarks. Two warm clusters take short turns under the same load."
                    + " The verdicts cover rate, p50, p99, processor time and allocation. The default margin is the profile's turns.margin, normally 10.";

    private static final List<String> OF_BENCHMARKS = List.of(
            "--benchmarks",
            "--exclude",
            "--list",
            "--new-benchmarks",
            "--save",
            "--flames",
            "--curve",
            "--warmup-iterations",
            "--iterations",
            "--iteration-ms",
            "--allow-identical",
            "--old-jvm-arg",
            "--new-jvm-arg");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--loads",
            paramLabel = "LIST",
            description =
                    "The loads for clusters, such as closed-16,open-5000: 16 outstanding"
                            + " commands, and 5,000 commands per second. Default: the profile's turns.loads, normally closed-256.")
    private @Nullable String loads;

    @Mixin
    private WorkloadOptions workload;

    @Mixin
    private TopologyOptions topology;

    /** Removes the options for benchmarks from a command that measures only clusters. */
    static void removeBenchmarkOptions(final CommandSpec command) {
        OF_BENCHMARKS.stream().map(command::findOption).filter(Objects::nonNull).forEach(command::remove);
    }

    /** Rejects the options of the other kind of comparison. */
    void rejectOthers(final boolean isOn) {
        for (final String option : isOn
                ? OF_BENCHMARKS
                : List.of("--loads", "--profile-b", "--workload", "--clients", "--service", "--groups")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(
                        spec.commandLine(), option + (isOn ? " does not work with" : " needs") + " --load");
            }
        }
        if (!isOn) {
            topology.reject("need --load");
        }
    }

    /** Returns a profile with these options. */
    Profile applyTo(final Profile profile) {
        try {
            final BenchSettings settings =
                    loads == null ? profile.settings() : profile.settings().with(BenchSetting.TURNS_LOADS, loads);
            return topology.applyTo(workload.applyTo(new Profile(profile.name(), settings, profile.nodes())));
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--loads: " + e.getMessage(), e);
        }
    }

    /** Returns a profile with these options, if it then names a load. */
    Profile checked(final Profile given) {
        final Profile profile = applyTo(given);
        if (!LoadComparison.isWanted(profile.settings())) {
            throw new ParameterException(
                    spec.commandLine(), "no load to compare; name one, such as --loads closed-256");
        }
        return profile;
    }
}
