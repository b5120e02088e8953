package io.balsa.bench.profile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** A profile for the command {@code peers}. Its file {@value #FILE} has defaults for options, named without their dashes. */
public final class ProfileOptions implements IDefaultValueProvider {
    static final String FILE = "peers.properties";

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Take defaults for these options from profiles/NAME/" + FILE + ", such as those of groups.")
    private @Nullable String name;

    @Option(names = "--profiles", paramLabel = "DIR", description = "Directory of the profiles. Default: profiles.")
    private Path directory = Path.of(System.getProperty("balsa.home", ""), "profiles");

    /** Returns whether a command line names such a profile. */
    public static boolean isNamedIn(final String... arguments) {
        final ProfileOptions options = new ProfileOptions();
        final CommandLine lenient =
                new CommandLine(options).setUnmatchedArgumentsAllowed(true).setExpandAtFiles(false);
        lenient.getCommandSpec().parser().collectErrors(true);
        lenient.parseArgs(arguments);
        return options.name != null && Files.exists(options.file());
    }

    private Path file() {
        return directory.resolve(name + "/" + FILE);
    }

    /** Checks that the profile exists, if one is named, and that a command has all its options. */
    public void check(final CommandSpec command) throws ProfileException {
        if (name != null && !Files.exists(file())) {
            throw new ProfileException("no such profile for this command: name=" + name + ", expected=" + file());
        }
        for (final String key : values().keySet()) {
            if (command.findOption("--" + key) == null) {
                throw new ProfileException(
                        "unknown key: key=" + key + ", profile=" + name + "; name an option without its dashes");
            }
        }
    }

    private Map<String, String> values() throws ProfileException {
        return name == null ? Map.of() : ProfileCatalog.properties(file());
    }

    @Override
    public @Nullable String defaultValue(final ArgSpec argument) {
        try {
            return argument instanceof OptionSpec option
                    ? values().get(option.longestName().substring("--".length()))
                    : null;
        } catch (final ProfileException e) {
            // The method check reports the failure.
            return null;
        }
    }
}
