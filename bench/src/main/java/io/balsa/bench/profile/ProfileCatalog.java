package io.balsa.bench.profile;

import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.NodeSetting;
import io.balsa.node.SettingsFile;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The profiles in a directory. */
public final class ProfileCatalog {
    private final Path directory;

    /** Creates a catalog. */
    public ProfileCatalog(final Path directory) {
        this.directory = directory;
    }

    /**
     * Returns the names of all profiles, sorted, except those for {@link ProfileOptions}.
     *
     * @throws ProfileException if the directory does not exist
     */
    public List<String> names() throws ProfileException {
        if (!Files.isDirectory(directory)) {
            throw new ProfileException("no profiles here: directory=" + directory.toAbsolutePath()
                    + "; run from the root of the work tree, or give the directory with --profiles");
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(
                            entry -> Files.isDirectory(entry) && !Files.exists(entry.resolve(ProfileOptions.FILE)))
                    .map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            throw new ProfileException("cannot list the profiles: directory=" + directory + ", cause=" + e);
        }
    }

    /**
     * Reads a profile and checks all of it.
     *
     * @throws ProfileException if there is no profile of that name, or if it contains an unknown key or an invalid value
     */
    public Profile load(final String name) throws ProfileException {
        final List<String> names = names();
        if (!names.contains(name)) {
            throw new ProfileException("unknown profile: name=" + name + ", valid=" + String.join(", ", names));
        }
        final Path file = directory.resolve(name).resolve("bench.properties");
        try {
            checkFileNames(directory.resolve(name));
            final Profile profile = new Profile(name, BenchSettings.of(properties(file)), nodeProfile(name));
            checkWindow(profile);
            return profile;
        } catch (final ProfileException e) {
            throw new ProfileException(e.getMessage() + ", profile=" + name);
        }
    }

    /**
     * Checks that no load has more outstanding commands than a node accepts from one client. Commands above that limit would
     * wait, so the run would really measure a smaller load than requested.
     */
    private static void checkWindow(final Profile profile) throws ProfileException {
        final String key = NodeSetting.SESSION_WINDOW.key();
        final int window =
                Integer.parseInt(profile.nodes().effectiveProperties().getProperty(key));
        for (final int outstanding : profile.settings().integers(BenchSetting.CLOSED_OUTSTANDING)) {
            if (outstanding > window) {
                throw new ProfileException("the profile has too many outstanding commands for one client: "
                        + BenchSetting.CLOSED_OUTSTANDING.key() + "=" + outstanding + ", " + key + "=" + window
                        + "; raise " + key + " in node.properties");
            }
        }
    }

    /** Rejects a file such as {@code bench.PROPERTIES} or {@code jvm.args.txt}, which would silently leave the defaults in force. */
    private static void checkFileNames(final Path folder) throws ProfileException {
        for (final String found : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
            final String meant = found.toLowerCase(Locale.ROOT).replaceFirst("\\.txt$", "");
            if (List.of("bench.properties", "node.properties", "jvm.args").contains(meant)
                    && !Files.exists(folder.resolve(meant))) {
                throw new ProfileException("a file has the wrong name: found=" + found + ", expected=" + meant);
            }
        }
    }

    private NodeProfile nodeProfile(final String name) throws ProfileException {
        try {
            final NodeProfile profile = NodeProfile.load(directory, name);
            // Report an invalid value now, and not after minutes of measuring.
            profile.effectiveProperties();
            return profile;
        } catch (final ClusterException | IllegalArgumentException e) {
            throw new ProfileException(String.valueOf(e.getMessage()));
        }
    }

    static Map<String, String> properties(final Path file) throws ProfileException {
        final Map<String, String> values = new TreeMap<>();
        if (Files.exists(file)) {
            try {
                SettingsFile.read(file).forEach((key, value) -> values.put(key.toString(), value.toString()));
            } catch (final IOException e) {
                throw new ProfileException("cannot read the profile: file=" + file + ", cause=" + e);
            } catch (final IllegalArgumentException e) {
                throw new ProfileException(String.valueOf(e.getMessage()));
            }
        }
        return values;
    }
}
