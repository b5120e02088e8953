package io.balsa.bench.peers.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.balsa.bench.cluster.NodeProcesses;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class MemoryLimitTest {
    private static final int WRITTEN_MEGABYTES = 24;

    @TempDir
    private Path folder;

    @Test
    void shouldEvictTheFilesOfANodeOnlyWhenTheyExceedItsMemory() throws IOException {
        assumeThat(MemoryLimit.isAvailable()).isTrue();
        assumeThat(Files.getFileStore(folder).type()).isNotEqualTo("tmpfs");
        final String place =
                Files.createDirectories(folder.resolve("nodes")).getParent().toString();
        final TrialPlan plan = new TrialPlan(
                "writer",
                1,
                1,
                1,
                true,
                0,
                List.of(PeerLoad.closed(1, 16)),
                0,
                0,
                place,
                place,
                place,
                Hosts.NONE,
                Map.of());
        final Path done = folder.resolve("done");
        Spin.join(new ProcessBuilder("mkfifo", done.toString()).start().onExit());
        try (NodeProcesses processes = new NodeProcesses(folder, plan::nodeLog)) {
            final TrialNodes nodes = new TrialNodes(new Writer(), plan, processes);
            final PeerSetup setup = nodes.setup();
            nodes.startAll();
            assertThat(Files.readAllBytes(done)).isEmpty();

            new MemoryLimit(nodes, 2 * WRITTEN_MEGABYTES).look();
            assertThat(residence(setup.data(0))).doesNotContain("Resident Pages: 0/");

            new MemoryLimit(nodes, WRITTEN_MEGABYTES).look();
            assertThat(residence(setup.data(0))).contains("Resident Pages: 0/");
        }
    }

    private static String residence(final Path data) throws IOException {
        return new String(
                new ProcessBuilder("vmtouch", data.toString())
                        .start()
                        .getInputStream()
                        .readAllBytes(),
                UTF_8);
    }

    /** Its node writes a file, reports that through a pipe, and stays. */
    private static final class Writer implements PeerSystem {
        @Override
        public String name() {
            return "writer";
        }

        @Override
        public String title() {
            return name();
        }

        @Override
        public List<String> nodeCommand(final PeerSetup setup, final int node) {
            return List.of(
                    "sh",
                    "-c",
                    "dd if=/dev/zero of=\"$0\"/file bs=1M count=$1 conv=fsync; : > \"$0\"/../../done; exec sleep 600",
                    setup.data(node).toString(),
                    Integer.toString(WRITTEN_MEGABYTES));
        }

        @Override
        public PeerClient connect(final PeerSetup setup, final int commandBytes) {
            throw new UnsupportedOperationException();
        }
    }
}
