package io.balsa.ranges;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.rig.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/** Hosts of a store in this process, on real sockets and files. */
final class LocalStore implements AutoCloseable {
    private final Path folder;
    private final RangeSettings settings;
    private final List<Member> members = new ArrayList<>();
    private final Map<Integer, RangeServer> servers = new ConcurrentHashMap<>();
    private final int firstCount;

    /** Further settings for the hosts that start from now on. */
    final Properties changes = new Properties();

    LocalStore(final Path folder, final int hosts, final RangeSettings settings) throws IOException {
        this(folder, settings, hosts);
        for (int id = 1; id <= hosts; id++) {
            start(id);
        }
    }

    private LocalStore(final Path folder, final RangeSettings settings, final int hosts) {
        this.folder = folder;
        this.settings = settings;
        firstCount = hosts;
        member(hosts);
    }

    static LocalStore unstarted(final Path folder, final int hosts, final RangeSettings settings) {
        return new LocalStore(folder, settings, hosts);
    }

    private Member member(final int id) {
        while (members.size() < id) {
            members.add(new Member(members.size() + 1, "127.0.0.1", Ports.free(), Ports.free()));
        }
        return members.get(id - 1);
    }

    /** A host beyond the first ones announces its address. */
    NodeConfig configOf(final int id) {
        return NodeConfig.builder()
                .clusterId(1)
                .nodeId(id)
                .members(members.subList(0, firstCount).toArray(Member[]::new))
                .advertise(id > firstCount ? member(id).address() : "")
                .dataDirectory(folderOf(id))
                .set(NodeSetting.SEGMENT_BYTES, 4 << 20)
                .properties(changes)
                .build();
    }

    void start(final int id) throws IOException {
        servers.put(id, RangeServer.launch(configOf(id), settings));
    }

    Path folderOf(final int id) {
        return folder.resolve("host-" + id);
    }

    RangeServer server(final int id) {
        return servers.get(id);
    }

    void stop(final int id) {
        CloseHelper.close(servers.remove(id));
    }

    String addresses() {
        return members.stream().map(Member::clientAddress).collect(Collectors.joining(","));
    }

    RangeStore open() {
        return RangeStore.open(addresses());
    }

    /** A new store takes adds, and lets writes share a key, only when its keeper has given the first range format 2. */
    static void awaitFormatTwo(final RangeStore store) {
        store.run(tx -> {
            tx.clear(new byte[0], new byte[1]);
            return null;
        });
    }

    @Override
    public void close() {
        CloseHelper.closeAll(servers.values());
    }
}
