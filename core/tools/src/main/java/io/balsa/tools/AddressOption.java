package io.balsa.tools;

import io.balsa.disk.PathText;
import io.balsa.node.Member;
import io.balsa.node.SettingsFile;
import io.balsa.tls.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Completes the option {@code --at} of all commands: a variable gives its default, and a settings file stands for its members. */
final class AddressOption {
    /** Only commands that can also work on nodes of other machines have this option. */
    static final String NAME = "--at";

    static final String VARIABLE = "BALSA_AT";

    private AddressOption() {}

    /** @param fromVariable value of {@link #VARIABLE}; ignored if the arguments name a cluster */
    static void complete(final CommandLine.ParseResult arguments, final @Nullable String fromVariable) {
        OptionSpec option = null;
        boolean hasFolder = false;
        for (CommandLine.ParseResult part = arguments; part != null; part = part.subcommand()) {
            if (part.isUsageHelpRequested()) {
                return;
            }
            option = part.commandSpec().findOption(NAME);
            hasFolder |= part.hasMatchedOption("--dir");
        }
        // For a restore, the same name means a point in time.
        if (option == null || option.type() != String.class) {
            return;
        }
        final String given = option.getValue();
        final String value = given != null || hasFolder ? given : fromVariable;
        if (value != null && !value.isBlank()) {
            final boolean isFile =
                    !value.contains(":") && (value.contains("/") || Files.isRegularFile(PathText.parse(value)));
            option.setValue(isFile ? addressesIn(PathText.parse(value)) : value);
        }
    }

    private static String addressesIn(final Path file) {
        final Properties settings;
        try {
            settings = SettingsFile.read(file);
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "the settings cannot be read: file=" + file + ", cause=" + e + "; check " + NAME + " or "
                            + VARIABLE,
                    e);
        }
        final String members = settings.getProperty("members");
        if (members == null) {
            throw new IllegalArgumentException(
                    "setting missing: members, file=" + file + "; name the settings of a node, or write HOST:PORT");
        }
        if (TlsConfig.KEYS.stream().anyMatch(settings::containsKey)) {
            ClusterTls.useForJoined(TlsConfig.ofProperties(settings));
        }
        return Stream.of(members.split(",", -1))
                .map(member -> Member.parse(member).clientAddress())
                .collect(Collectors.joining(","));
    }
}
