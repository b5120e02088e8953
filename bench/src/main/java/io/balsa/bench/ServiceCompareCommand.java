package io.balsa.bench;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.ProfileCatalog;
import io.balsa.bench.profile.ProfileException;
import io.balsa.compare.SharedOptions;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.Recipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code compare} of {@link ServiceBench}. The options have the names and the meanings that they have in Versus. */
@Command(
        name = "compare",
        customSynopsis = {
            "bench compare [OPTIONS] OLD [NEW]",
            "       bench compare [OPTIONS] --base OLD | --baseline NAME | --save NAME"
        },
        description = {
            "Checks whether the new build of your service is slower than the old one, or allocates more. Two clusters take turns"
                    + " under your workload. The verdicts cover rate, p50, p99, processor time and allocation.",
            "OLD and NEW are branches, tags or commits of the Maven or Gradle project in this folder. NEW is '.' by default:"
                    + " this work tree with its local changes. If OLD is a branch, its merge base with NEW is measured.",
            "Exit codes: 0 PASS; 1 REGRESSED; 2 cannot tell; 3 the comparison is invalid; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class ServiceCompareCommand implements Callable<Integer> {
    /** The options of Versus that also have a meaning for a service. */
    private static final Set<String> SHARED = Set.of(
            "--base",
            "--baseline",
            "--save",
            "--minutes",
            "--margin",
            "--allocation-margin",
            "--allocation",
            "--resume");

    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..*", hidden = true)
    private List<String> words = new ArrayList<>();

    @Mixin
    private SharedOptions options = new SharedOptions();

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            required = true,
            description = "The loads, node settings and JVM flags of both builds: a folder in measurements/profiles."
                    + " Its compare.minutes and turns.margin replace the defaults of --minutes and --margin.")
    private String profileName;

    @Mixin
    private LoadOptions load;

    private ServiceCompareCommand() {
        options.margin = Double.parseDouble(BenchSetting.TURNS_MARGIN.defaultValue());
    }

    static CommandLine commandLine() {
        final CommandLine command = new CommandLine(ServiceCompareCommand.class);
        final CommandSpec all = command.getCommandSpec();
        Objects.requireNonNull(all.mixins().get("options")).options().stream()
                .filter(option -> !SHARED.contains(option.longestName()))
                .forEach(all::remove);
        return command;
    }

    @Override
    public Integer call() throws Exception {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final String newRevision = readWords();
        final Profile profile = load.checked(profile(home));
        final Path data = Files.createDirectories(home.resolve("results").resolve("comparisons"));
        if (options.base == null) {
            return new ServiceComparison(home, profile, data, options)
                    .ofBaselines(options.save, options.baseline)
                    .call();
        }
        final Recipe recipe = ServiceOptions.of(spec).orElseThrow().recipe();
        final ServiceComparison comparison = new ServiceComparison(home, profile, data, options);
        final int code = comparison.ofCommits(recipe, options.base, newRevision);
        return ComparisonOutcome.worse(
                code, comparison.ofBaselines(options.save, null).call());
    }

    /** Returns the new revision. */
    private String readWords() {
        if (words.isEmpty()) {
            if (options.base == null && options.baseline == null && options.save == null) {
                throw refusal("the old build is missing; name a branch, or use --base, --baseline or --save");
            }
            return Commits.HERE;
        }
        if (words.size() > 2 || options.base != null || options.baseline != null || options.save != null) {
            throw refusal("too many builds: found=" + String.join(" ", words)
                    + ", expected=OLD [NEW], or only the options --base, --baseline and --save");
        }
        options.base = words.get(0);
        return words.size() == 2 ? words.get(1) : Commits.HERE;
    }

    private Profile profile(final Path home) {
        try {
            options.check();
            final Profile saved = new ProfileCatalog(home.resolve("profiles")).load(profileName);
            BenchSettings settings = saved.settings();
            if (options.minutes != null) {
                settings = settings.with(BenchSetting.COMPARE_MINUTES, options.minutes.toString());
            }
            if (options.isGiven("--margin")) {
                settings = settings.with(BenchSetting.TURNS_MARGIN, Double.toString(options.margin));
            }
            return new Profile(saved.name(), settings, saved.nodes());
        } catch (final ProfileException | IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    private ParameterException refusal(final String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }
}
