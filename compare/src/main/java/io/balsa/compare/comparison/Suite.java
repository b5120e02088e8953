package io.balsa.compare.comparison;

import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.platform.ScratchFolder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The running program: its repository, its jar, and its environment.
 *
 * @param home root of the repository
 * @param jar a copy of this program's jar, deleted at exit. All forks use this copy, so rebuilding the jar cannot change their code
 * @param environment the environment of this machine
 */
public record Suite(Path home, Path jar, Environment environment) {
    /** The copy of this program's jar; created once per process. */
    private static @Nullable Path kept;

    /**
     * Creates the description of this program.
     *
     * @param dataPlace an existing directory on the disk that the forks write to
     * @throws IOException if this program does not run from a jar, since forks need one
     */
    public static Suite find(final Path home, final Path dataPlace) throws IOException {
        return new Suite(home, keep(home), EnvironmentReader.read(home, dataPlace, List.of()));
    }

    /**
     * Copies the jar of this program. All later forks use the copy, including the forks that JMH starts. A command with several steps must call
     * this first. Otherwise, rebuilding the jar between two steps would change the measured code.
     *
     * @return the copy
     * @throws IOException if this program does not run from a jar
     */
    public static synchronized Path keep(final Path home) throws IOException {
        if (kept == null) {
            kept = copyOf(ownJar(), arms(home));
            System.setProperty("java.class.path", kept.toString()); // JMH gives this class path to its forks.
        }
        return kept;
    }

    private static Path ownJar() throws IOException {
        try {
            final Path jar = Path.of(Suite.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            if (!Files.isRegularFile(jar)) {
                throw new IOException("run this program from a jar, because its forks need that jar: classes=" + jar);
            }
            return jar;
        } catch (final URISyntaxException e) {
            throw new IOException("this program cannot find its own jar: cause=" + e.getMessage(), e);
        }
    }

    private static Path copyOf(final Path jar, final Path arms) throws IOException {
        final Path copy = ScratchFolder.untilExit(Files.createDirectories(arms)).resolve("here.jar");
        copy.toFile().deleteOnExit();
        return Files.copy(jar, copy);
    }

    /** Returns the arm that is built from this work tree. */
    public Arm here(final String name) {
        return new Arm(name, "this work tree", environment.commit(), jar, jvmArguments(), environment.dirty());
    }

    /** Returns the flags of this JVM, which are also the default for forks. */
    public static List<String> jvmArguments() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments();
    }

    /** Returns the store with recordings of this machine's noise: how much results vary when the code is the same. */
    public NoiseStore noise() {
        return new NoiseStore(results(), environment);
    }

    /** Returns the directory for the builds that are compared. */
    public static Path arms(final Path home) {
        return home.resolve("target").resolve("arms");
    }

    /** Returns the directory of all results. */
    public Path results() {
        return home.resolve("results");
    }
}
