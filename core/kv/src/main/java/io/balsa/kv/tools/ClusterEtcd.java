package io.balsa.kv.tools;

import io.balsa.client.FreePorts;
import io.balsa.disk.OwnerOnly;
import io.balsa.node.Member;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterTls;
import io.balsa.tools.PropertyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The ports at which the nodes of a local cluster serve clients of etcd. The file {@code FOLDER/etcd.properties} maps each node id to its
 * port. Without this file, the cluster serves only Balsa clients.
 */
public final class ClusterEtcd {
    /** Clients of etcd use this port by default. */
    private static final int FIRST_PORT = 2379;

    private static final String FILE = "etcd.properties";
    private static final String PORT = "etcd.port";
    private static final String ADDRESSES = "etcd.addresses";

    /** The keys of the settings that {@link #ofNode} returns. */
    static final List<String> KEYS =
            List.of(PORT, ADDRESSES, "etcd.tls.certificate", "etcd.tls.key", "etcd.tls.authorities");

    private ClusterEtcd() {}

    /** Lets the nodes serve clients of etcd from their next start on. */
    public static void create(final Path clusterFolder) {
        if (!exists(clusterFolder)) {
            try {
                OwnerOnly.createDirectories(clusterFolder);
                PropertyFiles.store(clusterFolder.resolve(FILE), new Properties());
            } catch (final IOException e) {
                throw new ClusterException(
                        "the cluster's folder cannot be written: folder=" + clusterFolder + ", cause=" + e, e);
            }
        }
    }

    /** Returns the address at which a node serves clients of etcd, or an empty string if the node has no such address. */
    public static String address(final Path clusterFolder, final Member member) {
        try {
            final String port = exists(clusterFolder)
                    ? PropertyFiles.load(clusterFolder.resolve(FILE)).getProperty(Integer.toString(member.nodeId()))
                    : null;
            return port == null ? "" : member.host() + ":" + port;
        } catch (final IOException e) {
            throw new ClusterException("the ports for clients of etcd cannot be read: folder=" + clusterFolder, e);
        }
    }

    /**
     * Returns the etcd settings of a node. They are empty if its cluster does not serve clients of etcd.
     *
     * @param serving the members that are not witnesses; each gets a free port
     */
    public static Properties ofNode(
            final Path clusterFolder, final List<Member> members, final List<Member> serving, final int nodeId)
            throws IOException {
        final Properties settings = new Properties();
        if (exists(clusterFolder)) {
            final Properties ports = PropertyFiles.load(clusterFolder.resolve(FILE));
            for (final Member member : serving) {
                final String id = Integer.toString(member.nodeId());
                if (!ports.containsKey(id)) {
                    ports.setProperty(id, freePort(members, ports));
                }
            }
            PropertyFiles.store(clusterFolder.resolve(FILE), ports);
            settings.putAll(ClusterTls.ofServer(clusterFolder, "etcd"));
            settings.setProperty(PORT, ports.getProperty(Integer.toString(nodeId)));
            settings.setProperty(
                    ADDRESSES,
                    serving.stream()
                            .map(member -> member.nodeId() + "=" + member.host() + ":"
                                    + ports.getProperty(Integer.toString(member.nodeId())))
                            .collect(Collectors.joining(",")));
        }
        return settings;
    }

    private static String freePort(final List<Member> members, final Properties ports) {
        final List<String> taken = new ArrayList<>();
        ports.values().forEach(port -> taken.add(port.toString()));
        members.forEach(member -> {
            taken.add(Integer.toString(member.peerPort()));
            taken.add(Integer.toString(member.clientPort()));
        });
        int port = FreePorts.find(FIRST_PORT, 1).get(0);
        while (taken.contains(Integer.toString(port))) {
            port = FreePorts.find(port + 1, 1).get(0);
        }
        return Integer.toString(port);
    }

    private static boolean exists(final Path clusterFolder) {
        return Files.exists(clusterFolder.resolve(FILE));
    }
}
