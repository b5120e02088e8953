package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.WatchedDisk;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A returning member must find the entries that it lacks in the page cache of each other member, because any of them may lead by then. */
@Slow
class AbsentMemberTest {
    private static final int COMMAND_BYTES = 1_000;

    /** So many commands fill the append buffer several times. */
    private static final int NUMBERS = 500;

    private final AtomicInteger directWrites = new AtomicInteger();
    private final List<Disk> disks = Stream.generate(
                    () -> WatchedDisk.ofDirectSyncs(new SimDisk(), (_, _) -> directWrites.incrementAndGet()))
            .limit(3)
            .toList();

    @Test
    void shouldUseThePageCacheOnlyWhileAMemberIsAway() {
        try (LocalCluster cluster = new LocalCluster(
                        Path.of("/data"),
                        3,
                        ThreadingMode.SHARED,
                        config -> config.set(NodeSetting.MAX_COMMAND_BYTES, 4 << 10)
                                .set(NodeSetting.APPEND_BUFFER_BYTES, 128 << 10),
                        nodeId -> disks.get(nodeId - 1));
                NumberClient client = new NumberClient(cluster.clientAddresses(), 0, COMMAND_BYTES)) {
            assertThat(directWritesOfLoad(client)).isPositive();
            final int absentId = 1 + cluster.leaderId() % 3;

            cluster.stop(absentId);
            directWritesOfLoad(client);
            assertThat(directWritesOfLoad(client)).isZero();

            cluster.start(absentId);
            Spin.until(() -> client.step(0, 1) >= 0 && cluster.machine(absentId).count() == client.endedCount());
            assertThat(directWritesOfLoad(client)).isPositive();
        }
    }

    private int directWritesOfLoad(final NumberClient client) {
        final int before = directWrites.get();
        final int until = client.endedCount() + NUMBERS;
        Spin.until(() -> client.step(until, 8) >= 0 && client.endedCount() == until);
        return directWrites.get() - before;
    }
}
