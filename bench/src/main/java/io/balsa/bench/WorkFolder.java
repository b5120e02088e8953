package io.balsa.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Replaces an installed package as the home of the suite, for a user who cannot write to the package. The folder has the results, the saved
 * builds, the user's own profiles, and a link to each installed profile.
 */
final class WorkFolder {
    private static final String NAME = "balsa-bench";
    private static final String PROFILES = "profiles";
    private static final String RESULTS = "results";

    private WorkFolder() {}

    /**
     * Returns the folder in which the suite works. A checkout is never replaced, because comparisons need its commits.
     *
     * @param places the first of them that is writable gets the folder, if one is needed
     * @return the given home if no place is writable; a command that only reads still works there
     */
    static Path choose(final Path home, final List<Path> places) throws IOException {
        if (!Files.exists(home.resolve("lib/balsa.jar")) || isUsable(home.resolve(RESULTS))) {
            return home;
        }
        for (final Path place : places) {
            final Path folder = place.toAbsolutePath().resolve(NAME);
            if (isUsable(folder)) {
                checkOwner(folder);
                Files.createDirectories(folder.resolve(RESULTS));
                link(home.toAbsolutePath().resolve(PROFILES), Files.createDirectories(folder.resolve(PROFILES)));
                return folder;
            }
        }
        return home;
    }

    private static boolean isUsable(final Path folder) {
        try {
            return Files.isWritable(Files.isDirectory(folder) ? folder : Files.createDirectories(folder));
        } catch (final IOException e) {
            return false;
        }
    }

    /** The suite runs the jars and the JVM flags that it finds in the folder. In a place like /tmp, another user could have put them there. */
    private static void checkOwner(final Path folder) throws IOException {
        final Path own = Files.createTempFile(folder, "owner", "");
        try {
            if (!Files.getOwner(own).equals(Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS))) {
                throw new IOException("the folder for results belongs to another user: folder=" + folder
                        + "; start the command in a folder of your own");
            }
        } finally {
            Files.delete(own);
        }
    }

    /** Links follow the package that runs now. A profile that the user has put in place of a link stays. */
    private static void link(final Path installed, final Path profiles) throws IOException {
        try (Stream<Path> all = Files.list(installed)) {
            for (final Path profile : all.toList()) {
                final Path link = profiles.resolve(profile.getFileName());
                if (Files.isSymbolicLink(link) && !Files.readSymbolicLink(link).equals(profile)) {
                    Files.delete(link);
                }
                if (Files.notExists(link)) {
                    Files.createSymbolicLink(link, profile);
                }
            }
        }
    }
}
