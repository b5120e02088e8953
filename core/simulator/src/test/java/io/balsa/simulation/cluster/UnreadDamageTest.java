package io.balsa.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.node.NodeConfig;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.fault.DamagedFile;
import io.balsa.simulation.fault.FileKind;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node may only keep damage between head and end of older snapshots, and only if the simulator caused it. */
@ExtendWith(QuietNodes.class)
class UnreadDamageTest {
    private static final long STEP_NS = 100_000_000L;
    private static final int IN_HEAD = 20;
    private static final int IN_STATE = 600;

    private final SimCluster cluster = new SimCluster(7, 1, 1, 0, SimLoad.of(5_000_000), RunTrace.NONE);
    private final SimMachine machine = cluster.machine(1);
    private final UnreadDamage unread = new UnreadDamage();
    private List<Path> snapshots = List.of();

    @BeforeEach
    void takeTwoSnapshots() {
        cluster.start();
        for (int step = 0; snapshots.size() < 2; step++) {
            assertThat(step).isLessThan(100);
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
            cluster.operator().takeSnapshot(1);
            snapshots = machine.disk().files().stream()
                    .filter(file -> FileKind.of(file) == FileKind.SNAPSHOT)
                    .toList();
        }
    }

    @Slow
    @Test
    void shouldAllowDamageInAnOlderSnapshot() {
        final Path older = snapshots.get(0);
        damage(older, IN_STATE);
        assertThat(unread.problemsBeside(directory())).hasSize(1);

        unread.onStarted(new DamagedFile(older, 0, 0), directory());

        assertThat(unread.problemsBeside(directory())).isEmpty();
    }

    @Test
    void shouldNotAllowDamageThatAStartReads() {
        final Path older = snapshots.get(0);
        damage(older, IN_HEAD);
        unread.onStarted(new DamagedFile(older, 0, 0), directory());
        assertThat(unread.problemsBeside(directory())).hasSize(1);

        final Path newest = snapshots.get(1);
        damage(newest, IN_STATE);
        unread.onStarted(new DamagedFile(newest, 0, 0), directory());
        assertThat(unread.problemsBeside(directory())).hasSizeGreaterThan(1);
    }

    @Test
    void shouldNotAllowDamageWithoutACause() {
        damage(snapshots.get(0), IN_STATE);

        unread.onStarted(null, directory());
        unread.onStarted(new DamagedFile(snapshots.get(1), 0, 0), directory());

        assertThat(unread.problemsBeside(directory())).hasSize(1);
    }

    private OfflineDirectory directory() {
        final NodeConfig config = cluster.settings().configOf(1, cluster.random("test", 1));
        return new OfflineDirectory(machine.disk(), config);
    }

    private void damage(final Path file, final int position) {
        final SimDisk disk = machine.disk();
        disk.damage(file, position, new byte[] {(byte) ~disk.contentOf(file)[position]});
    }
}
