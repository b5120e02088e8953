package io.balsa.bench.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.bench.compare.ArmBuilder;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.balsa.PlacementSystem;
import io.balsa.compare.platform.ForeignText;
import io.balsa.rig.network.NetworkNamespace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The adapter modules of other systems. Each folder of {@code bench/peers/} with a {@code pom.xml} is a module, named after its system. */
public final class PeerModules {
    /**
     * Name of the system that consists of Balsa's key-value store and its gateway for etcd clients. Its adapter is in the module of
     * {@link #ETCD}.
     */
    public static final String GATEWAY = "gateway";

    /** Name of etcd. */
    public static final String ETCD = "etcd";

    /** Names of Balsa and SOFAJRaft with their state in RocksDB. Both adapters are in the module of SOFAJRaft. */
    public static final List<String> ON_ROCKSDB = List.of("balsa-rocksdb", "jraft-rocksdb");

    /** Name of Balsa's transactional store. */
    public static final String RANGES = "ranges";

    /** Name of Apache Ignite. It listens on all interfaces, so it runs in a {@link NetworkNamespace}. */
    public static final String IGNITE = "ignite";

    /** Name of PostgreSQL. */
    public static final String POSTGRES = "postgres";

    /** Name of the service with a large state in RocksDB. */
    public static final String LARGE_STATE = "rocksdb";

    /** The systems that take only the loads of a store, and no plain commands. */
    public static final List<String> ONLY_STORES = List.of(RANGES, IGNITE, POSTGRES, LARGE_STATE);

    private static final String FOLDER = "bench/peers";

    /** The file with a module's class path. The build of the module writes this file after it has compiled the classes. */
    private static final String CLASS_PATH = "target/classpath.txt";

    private static final Pattern LISTED_MODULE = Pattern.compile("<module>\\.\\./\\.\\./(.+)</module>");

    private static final String ERROR = "[ERROR]";
    private static final int TOLD_LINES = 3;

    private final Path home;
    private final @Nullable Path baseJar;
    private final Consumer<String> progress;

    /**
     * Creates the list of modules below the project's root folder.
     *
     * @param baseJar the jar of {@link BalsaSystem.Base}; null if that is not measured
     * @param progress receives a message before a module is built
     */
    public PeerModules(final Path home, final @Nullable Path baseJar, final Consumer<String> progress) {
        this.home = home.toAbsolutePath().normalize();
        this.baseJar = baseJar;
        this.progress = progress;
    }

    /** Returns the names of all systems that take plain commands, Balsa first. */
    public List<String> systems() throws IOException {
        final List<String> names = new ArrayList<>(List.of(BalsaSystem.NAME));
        final Path folder = home.resolve(FOLDER);
        if (Files.isDirectory(folder)) {
            try (Stream<Path> entries = Files.list(folder)) {
                entries.filter(entry -> Files.isRegularFile(entry.resolve("pom.xml")))
                        .map(entry -> entry.getFileName().toString())
                        .filter(name -> !ONLY_STORES.contains(name))
                        .sorted()
                        .forEach(names::add);
            }
        }
        return names;
    }

    /**
     * Returns the class path for measuring a system. Builds the system's module if it was never built, or if a source file is newer than
     * the build.
     *
     * @throws IOException if the module cannot be built; the message contains Maven's error
     * @throws IllegalStateException if the system cannot run on this machine
     */
    String classPath(final String system) throws IOException, InterruptedException {
        if (system.equals(BalsaSystem.NAME) || system.equals(PlacementSystem.NAME)) {
            return System.getProperty("java.class.path");
        }
        if (system.equals(BalsaSystem.Base.NAME) && baseJar != null) {
            return baseJar.toAbsolutePath() + File.pathSeparator + classPath(BalsaSystem.NAME);
        }
        if (system.equals(GATEWAY)) {
            return classPath(ETCD);
        }
        if (ON_ROCKSDB.contains(system)) {
            return classPath("jraft");
        }
        if (system.equals(IGNITE)) {
            NetworkNamespace.checkAvailable();
        }
        final Path built = home.resolve(FOLDER).resolve(system).resolve(CLASS_PATH);
        if (isStale(system, built)) {
            progress.accept("building " + FOLDER + "/" + system
                    + " (about 20 s); the first build takes longer, because Maven downloads its dependencies");
            build(system);
        }
        return ForeignText.read(built).strip();
    }

    private boolean isStale(final String system, final Path built) throws IOException {
        if (!Files.exists(built)) {
            return true;
        }
        final FileTime builtAt = Files.getLastModifiedTime(built);
        final String module = FOLDER + "/" + system;
        final List<String> sources =
                new ArrayList<>(List.of("pom.xml", FOLDER + "/pom.xml", module + "/pom.xml", module + "/src/main"));
        LISTED_MODULE
                .matcher(Files.readString(home.resolve(".mvn/modules/pom.xml")))
                .results()
                .forEach(other -> sources.addAll(List.of(other.group(1) + "/pom.xml", other.group(1) + "/src/main")));
        for (final String source : sources) {
            if (Files.exists(home.resolve(source)) && isNewer(home.resolve(source), builtAt)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNewer(final Path source, final FileTime than) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            return files.anyMatch(file -> file.toFile().lastModified() > than.toMillis());
        }
    }

    private void build(final String system) throws IOException, InterruptedException {
        final String module = FOLDER + "/" + system;
        final Process maven = new ProcessBuilder(
                        ArmBuilder.maven(System.getenv()),
                        "-B",
                        "-ntp",
                        "-q",
                        "-Ppeers",
                        "-pl",
                        module,
                        "-am",
                        "process-classes",
                        "-Dmaven.test.skip=true")
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        maven.getOutputStream().close();
        try {
            final List<String> errors = new String(maven.getInputStream().readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(ERROR) && line.length() > ERROR.length() + 1)
                    .map(line -> line.substring(ERROR.length()).strip())
                    .limit(TOLD_LINES)
                    .toList();
            if (maven.waitFor() != 0) {
                throw new IOException(
                        "the adapter cannot be built: module=" + module + ", output=" + String.join(" | ", errors));
            }
        } finally {
            maven.destroy();
        }
    }
}
