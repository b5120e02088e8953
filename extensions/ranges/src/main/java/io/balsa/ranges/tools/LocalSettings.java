package io.balsa.ranges.tools;

import io.balsa.client.FreePorts;
import io.balsa.disk.OwnerOnly;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.ranges.RangeSettings;
import io.balsa.ranges.server.HostSettings;
import io.balsa.tools.ClusterTls;
import io.balsa.tools.PropertyFiles;
import io.balsa.tools.ServerOptions;
import io.balsa.tools.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The settings of the hosts of a {@link LocalCluster}, in the files {@code host-ID/host.properties}. Users may edit them. */
record LocalSettings(Path folder) {
    private static final Set<String> OWN_KEYS =
            Set.of("cluster.id", "node.id", "members", "first.members", "advertise", "data.dir", "monitoring.port");

    /** For peers, for clients, and for monitoring. */
    private static final int PORTS_OF_HOST = 3;

    Path folderOf(final int id) {
        return folder.resolve("host-" + id);
    }

    Path fileOf(final int id) {
        return folderOf(id).resolve("host.properties");
    }

    int size() {
        return (int) IntStream.iterate(1, id -> Files.exists(fileOf(id)), id -> id + 1)
                .count();
    }

    NodeConfig configOf(final int id) {
        return configOf(ServerOptions.read(fileOf(id)));
    }

    static NodeConfig configOf(final Properties settings) {
        final Properties ofHost = (Properties) settings.clone();
        RangeSettings.takeFrom(ofHost);
        return HostSettings.adapt(NodeConfig.fromProperties(ofHost));
    }

    /** Changes the settings of an existing host. */
    void change(final int id, final Map<String, String> changes) throws IOException {
        if (!changes.isEmpty()) {
            PropertyFiles.store(fileOf(id), changed(ServerOptions.read(fileOf(id)), changes));
        }
    }

    /** Keeps the first hosts of a grown store from founding another one after a loss of disks. */
    void onStoreRuns() throws IOException {
        final int[] firstIds = configOf(1).firstMembers();
        for (final int id : firstIds) {
            if (size() > firstIds.length && !configOf(id).isOn(NodeSetting.CLUSTER_EXISTS)) {
                change(id, Map.of(NodeSetting.CLUSTER_EXISTS.key(), "1"));
            }
        }
    }

    private static Properties changed(final Properties settings, final Map<String, String> changes) {
        for (final String key : changes.keySet()) {
            if (OWN_KEYS.contains(key)) {
                throw new IllegalArgumentException("this command chooses the setting itself: key=" + key + "; omit it");
            }
        }
        settings.putAll(changes);
        configOf(settings);
        return settings;
    }

    /** Adds hosts until there are so many. Those that join later begin with the settings of the first host. */
    void grow(final int size, final int basePort, final boolean usesTls, final Map<String, String> changes)
            throws IOException {
        final int oldSize = size();
        final int firstPort = oldSize == 0 ? basePort : configOf(oldSize).getInt(NodeSetting.MONITORING_PORT) + 1;
        final List<Integer> ports = ServerProcess.started(
                () -> FreePorts.find(Math.max(basePort, firstPort), PORTS_OF_HOST * (size - oldSize)));
        final List<Member> added = IntStream.range(0, size - oldSize)
                .mapToObj(i -> new Member(
                        oldSize + i + 1, "127.0.0.1", ports.get(PORTS_OF_HOST * i), ports.get(PORTS_OF_HOST * i + 1)))
                .toList();
        final Properties settings = oldSize == 0 ? new Properties() : ServerOptions.read(fileOf(1));
        settings.putIfAbsent("cluster.id", Integer.toString(new SecureRandom().nextInt(1, Integer.MAX_VALUE)));
        settings.putIfAbsent("members", added.stream().map(Member::toString).collect(Collectors.joining(",")));
        // Hosts count from the lowest id. So an interrupted command has added either all of them, or none.
        for (int i = added.size() - 1; i >= 0; i--) {
            final int id = added.get(i).nodeId();
            settings.setProperty("node.id", Integer.toString(id));
            settings.setProperty("data.dir", NodeConfig.settingOf(folderOf(id).resolve("data")));
            settings.setProperty(
                    "monitoring.port", ports.get(PORTS_OF_HOST * i + 2).toString());
            if (oldSize > 0) {
                settings.setProperty("advertise", added.get(i).address());
            }
            final long clusterId = configOf(changed(settings, changes)).clusterId();
            if (usesTls) {
                ClusterTls.create(folder);
            }
            ClusterTls.addTo(settings, folder, clusterId, id);
            OwnerOnly.createDirectories(folderOf(id));
            PropertyFiles.store(fileOf(id), settings);
        }
    }
}
