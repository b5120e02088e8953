package ranges;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.balsa.client.ClientConfig;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.testing.Ports;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RangeTest {
    private static final List<String> KEYS = List.of("", "a", "b", "\uD83C\uDF33", "\uFF21");

    @Test
    void shouldFindEachKeyAfterSplitsAndARestart(@TempDir final Path folder) throws IOException {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(9)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", Ports.free(), Ports.free()))
                .dataDirectory(folder.resolve("host"))
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .set(NodeSetting.TICK_MS, 2)
                .build();
        for (final boolean isFirstStart : List.of(true, false)) {
            try (SharedDatabase database = SharedDatabase.open(folder.resolve("rocksdb"), 1 << 20);
                    RaftHost host = RaftHost.launch(config, id -> new Range(database, id, keyCount -> {}));
                    RangeClient client = new RangeClient(ClientConfig.of(host))) {
                if (isFirstStart) {
                    host.create(Range.FIRST_GROUP, 1).join();
                    KEYS.forEach(key -> client.put(key, "old " + key));
                    assertEquals(new Range.Moved("b", 1), split(host, 0, 1));
                    assertEquals(new Range.Moved("a", 2), split(host, 0, 2));
                    assertEquals(new Range.Moved(KEYS.get(3), 3), split(host, 1, 3));
                    KEYS.forEach(key -> assertTrue(client.swap(key, "old " + key, "new " + key)));
                }
                KEYS.forEach(key -> assertEquals("new " + key, client.get(key)));
            }
        }
    }

    private static Range.Result split(final RaftHost host, final int parentId, final int childId) {
        return new TypedClient<>(host.group(parentId).client(), Range.CODECS).command(new Range.Split(childId, 1));
    }
}
