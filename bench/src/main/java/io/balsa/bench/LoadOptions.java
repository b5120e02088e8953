package io.balsa.bench;

import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.profile.Profile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that compare whole clusters instead of benchmarks. */
final class LoadOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--load", description = "Compare clusters instead of benchmarks. Two warm clusters take short turns under the same load."
            + " The verdicts cover rate, p50, p99 and processor time. The default margin is the profile's turns.margin, normally 10.")
    private boolean isOn;

    /** Returns whether clusters are compared, and rejects the options of the other kind of comparison. */
    boolean isOn() {
        for (final String option : isOn ? List.of("--benchmark", "--flames", "--curve") : List.of("--loads", "--profile-b", "--jdk-a", "--jdk-b")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(spec.commandLine(), option + (isOn ? " does not work with" : " needs") + " --load");
            }
        }
        return isOn;
    }

    /** Returns the profile, if it names a load. */
    Profile checked(final Profile profile) {
        if (!LoadComparison.isWanted(profile.settings())) {
            throw new ParameterException(spec.commandLine(), "no load to compare; name one, such as --loads closed-256");
        }
        return profile;
    }

    /** Returns the program {@code java} of a JDK; empty for null, which stands for this JDK. */
    String javaOf(final @Nullable Path jdk) {
        if (jdk == null) {
            return "";
        }
        final Path java = jdk.toAbsolutePath().resolve("bin").resolve("java");
        if (!Files.isExecutable(java)) {
            throw new ParameterException(spec.commandLine(), "not the home directory of a JDK: missing=" + java);
        }
        return java.toString();
    }
}
