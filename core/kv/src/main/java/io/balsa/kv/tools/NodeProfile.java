package io.balsa.kv.tools;

import io.balsa.node.KeyHint;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.SettingsFile;
import io.balsa.node.ThreadingMode;
import io.balsa.tls.TlsConfig;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tuning of a cluster's nodes: JVM flags, and all settings except identity, addresses and data directory.
 *
 * <pre>
 *   profiles/NAME/jvm.args          one flag per line, # begins a comment
 *   profiles/NAME/node.properties   settings as in {@link NodeConfig#keys()}
 * </pre>
 *
 * <p>Either file may be missing.
 */
public record NodeProfile(List<String> jvmArguments, Properties nodeProperties) {
    /** The heap is small, because a node allocates almost nothing while it serves, and keeps its data off-heap. */
    private static final List<String> DEFAULT_JVM_ARGUMENTS =
            List.of("-XX:+UseSerialGC", "-Xms64m", "-Xmx256m", "-XX:MaxDirectMemorySize=4g", "-Xshare:auto");

    /**
     * Matches a line that contains anything besides a single flag: a second flag, a comment, a continuation backslash, or a value after a
     * space.
     */
    private static final Pattern MORE_THAN_A_FLAG = Pattern.compile("\\s(-[XD]|#\\s|\\\\$)|^--[\\w-]+\\s");

    /** Settings that differ between nodes or clusters, and so cannot be part of a profile. */
    public static final List<String> OWN_KEYS = Stream.concat(
                    Stream.of("cluster.id", "node.id", "members", "first.members", "advertise", "bind", "data.dir"),
                    Stream.concat(TlsConfig.KEYS.stream(), ClusterEtcd.KEYS.stream()))
            .toList();

    /** Copies its arguments. */
    public NodeProfile {
        jvmArguments = List.copyOf(jvmArguments);
        nodeProperties = copy(nodeProperties);
    }

    /** Returns the default profile. */
    public static NodeProfile ofDefaults() {
        return new NodeProfile(DEFAULT_JVM_ARGUMENTS, new Properties());
    }

    /**
     * Reads a profile.
     *
     * @param profiles the folder that contains all profiles
     * @throws IllegalArgumentException when no profile has this name, or the profile contains an unknown setting or an invalid flag
     * @throws ClusterException when the files cannot be read
     */
    public static NodeProfile load(final Path profiles, final String name) {
        final List<String> names = names(profiles);
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "unknown profile: name=" + name + ", folder=" + profiles + "; use one of " + names);
        }
        final Path folder = profiles.resolve(name);
        try {
            final Path jvmFile = folder.resolve("jvm.args");
            final Path nodeFile = folder.resolve("node.properties");
            return new NodeProfile(
                    Files.exists(jvmFile) ? readJvmArguments(jvmFile) : DEFAULT_JVM_ARGUMENTS,
                    Files.exists(nodeFile) ? readNodeProperties(nodeFile) : new Properties());
        } catch (final IOException e) {
            throw new ClusterException("the profile cannot be read: folder=" + folder + ", cause=" + e, e);
        }
    }

    /** Returns the defaults of the server and of profiles. Unlike an embedded node, they allow two threads to call the state machine. */
    public static NodeConfig.Builder defaults() {
        return NodeConfig.builder().threadingMode(ThreadingMode.SHARED_ADAPTIVE_SYNC);
    }

    /**
     * Returns all settings of a node with this profile, including defaults. Omits identity, addresses and data directory.
     *
     * @throws IllegalArgumentException when a setting is out of range, or contradicts another one
     */
    public Properties effectiveProperties() {
        // The builder needs an identity for the node. Any identity gives the same result.
        final Properties effective = defaults()
                .clusterId(1)
                .nodeId(1)
                .members(new Member(1, "localhost", 1, 2))
                .dataDirectory(Path.of("data"))
                .properties(nodeProperties)
                .build()
                .toProperties();
        OWN_KEYS.forEach(effective::remove);
        return effective;
    }

    public static List<String> readJvmArguments(final Path file) throws IOException {
        final List<String> flags = SettingsFile.lines(file);
        flags.forEach(flag -> checkFlag(file, flag));
        return flags;
    }

    private static void checkFlag(final Path file, final String line) {
        if (!line.startsWith("-") || MORE_THAN_A_FLAG.matcher(line).find()) {
            throw new IllegalArgumentException("not a JVM flag: file=" + file + ", line=" + line
                    + "; write one flag per line. Write --flag=value without spaces."
                    + " Put comments on separate lines");
        }
    }

    private static Properties readNodeProperties(final Path file) throws IOException {
        final Properties properties = SettingsFile.read(file);
        for (final String key : properties.stringPropertyNames()) {
            if (OWN_KEYS.contains(key)) {
                throw new IllegalArgumentException(
                        "a profile cannot contain this setting, which identifies a node: file=" + file + ", key=" + key
                                + "; remove it");
            }
            if (!NodeConfig.keys().contains(key)) {
                throw new IllegalArgumentException(
                        "unknown setting: file=" + file + ", key=" + key + KeyHint.of(key, NodeConfig.keys()));
            }
        }
        return properties;
    }

    private static List<String> names(final Path profiles) {
        if (!Files.isDirectory(profiles)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(profiles)) {
            return entries.filter(Files::isDirectory)
                    .map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            throw new ClusterException("the profiles cannot be listed: folder=" + profiles + ", cause=" + e, e);
        }
    }

    private static Properties copy(final Properties properties) {
        final Properties copy = new Properties();
        copy.putAll(properties);
        return copy;
    }
}
