package io.balsa.ranges;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.testing.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** Hosts of a store in this process, on real sockets and files. */
final class LocalStore implements AutoCloseable {
    private final Path folder;
    private final RangeSettings settings;
    private final Member[] members;
    private final RangeServer[] servers;

    LocalStore(final Path folder, final int hosts, final RangeSettings settings) throws IOException {
        this.folder = folder;
        this.settings = settings;
        members = IntStream.rangeClosed(1, hosts)
                .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
                .toArray(Member[]::new);
        servers = new RangeServer[hosts];
        for (int id = 1; id <= hosts; id++) {
            start(id);
        }
    }

    void start(final int id) throws IOException {
        servers[id - 1] = RangeServer.launch(
                NodeConfig.builder()
                        .clusterId(1)
                        .nodeId(id)
                        .members(members)
                        .dataDirectory(folderOf(id))
                        .set(NodeSetting.SEGMENT_BYTES, 4 << 20)
                        .build(),
                settings);
    }

    Path folderOf(final int id) {
        return folder.resolve("host-" + id);
    }

    RangeServer server(final int id) {
        return servers[id - 1];
    }

    void stop(final int id) {
        CloseHelper.close(servers[id - 1]);
        servers[id - 1] = null;
    }

    String addresses() {
        return Arrays.stream(members).map(Member::clientAddress).collect(Collectors.joining(","));
    }

    RangeStore open() {
        return RangeStore.open(addresses());
    }

    @Override
    public void close() {
        CloseHelper.closeAll(servers);
    }
}
