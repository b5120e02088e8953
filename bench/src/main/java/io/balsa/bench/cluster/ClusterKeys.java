package io.balsa.bench.cluster;

import io.balsa.client.StatusProbe;
import io.balsa.disk.PathText;
import io.balsa.rig.machine.Machine;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The TLS certificates of one cluster. Clusters with different certificates, or with none, can run side by side. */
final class ClusterKeys {
    private final long clusterId;
    private final @Nullable TestAuthority authority;
    private final TlsConfig client;

    /** @param folder directory for the certificates; null for a cluster without TLS */
    ClusterKeys(final long clusterId, final @Nullable Path folder) {
        this.clusterId = clusterId;
        authority = folder == null ? null : new TestAuthority(folder);
        client = authority == null ? TlsConfig.OFF : authority.client(TlsMode.REQUIRED);
    }

    TlsConfig client() {
        return client;
    }

    /** Copies the files of a node to its machine, and returns the node's TLS settings. */
    Map<String, String> ofNode(final int nodeId, final Machine machine) throws IOException {
        return authority == null ? Map.of() : copy(authority.node(TlsMode.REQUIRED, clusterId, nodeId), machine);
    }

    /** Copies the files of a client to a machine, and returns the flags that make a JVM use them. */
    List<String> clientFlags(final Machine machine) throws IOException {
        return copy(client, machine).entrySet().stream()
                .map(setting -> "-D" + TlsConfig.SYSTEM_PREFIX + setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    private static Map<String, String> copy(final TlsConfig config, final Machine machine) throws IOException {
        final Map<String, String> settings = new TreeMap<>();
        config.toProperties().forEach((key, value) -> settings.put(key.toString(), value.toString()));
        final String prefix = machine.folder() + "/" + UUID.randomUUID() + ".";
        for (final Map.Entry<String, String> setting : settings.entrySet()) {
            if (!setting.getKey().equals("tls.mode")) {
                machine.write(prefix + setting.getKey(), Files.readAllBytes(PathText.parse(setting.getValue())));
                setting.setValue(prefix + setting.getKey());
            }
        }
        return settings;
    }

    /** Opens a probe. A probe takes its certificates only from the system properties, so they are replaced for a moment. */
    StatusProbe probe(final String address) {
        // TlsConfig reads the properties under this lock, so no other client sees the replacement.
        synchronized (TlsConfig.class) {
            final Properties before = swap(client.toProperties());
            try {
                return StatusProbe.of(address, clusterId);
            } finally {
                swap(before);
            }
        }
    }

    private static Properties swap(final Properties settings) {
        final Properties before = new Properties();
        for (final String key : TlsConfig.KEYS) {
            final String name = TlsConfig.SYSTEM_PREFIX + key;
            final String value = settings.getProperty(key);
            before.compute(
                    key, (same, none) -> value == null ? System.clearProperty(name) : System.setProperty(name, value));
        }
        return before;
    }
}
