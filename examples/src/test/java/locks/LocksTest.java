package locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.balsa.client.BalsaClient;
import io.balsa.client.FreePorts;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocksTest {
    /** Like a crashed client, the silent one leaves its session open. */
    @Slow
    @Test
    void shouldPassOnTheLockOfASilentClient(@TempDir final Path data) {
        final List<Integer> ports = FreePorts.find(22_500, 2);
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", ports.get(0), ports.get(1)))
                .dataDirectory(data)
                .build();
        try (RaftNode node = RaftNode.launch(config, new Locks());
                TypedClient<String, String, Long> silent = new TypedClient<>(BalsaClient.of(node), Locks.CODECS);
                TypedClient<String, String, Long> active = new TypedClient<>(BalsaClient.of(node), Locks.CODECS)) {
            final long kept = active.command("window");
            final long lost = silent.command("door");
            assertEquals(0, active.command("door"));

            Spin.poll(() -> active.command("door") > lost);

            assertEquals(0, silent.command("door"));
            assertEquals(kept, active.query("window"));
        }
    }

    @Test
    void shouldBeTheExampleOfTheManual() throws IOException {
        final String page = Files.readString(Path.of("../docs/build/services.md"));
        final String shown =
                page.substring(page.indexOf("## Clients that come and go")).split("```(java)?", -1)[1];

        assertTrue(Files.readString(Path.of("src/main/java/locks/Locks.java")).contains(shown), shown);
    }
}
