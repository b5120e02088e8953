package io.balsa.node;

import static io.balsa.node.CountingMachine.ADD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.WatchedDisk;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Elections use up the last room in the log of host 1. */
@Thorough
class HostFullDiskTest extends CountingHosts {
    private static final int GROUPS = 20;
    private static final int LONE_GROUP = GROUPS;

    private volatile boolean isFull;
    private String activeSegment = "";

    @Test
    void shouldRefuseWritesAndContinueWhenThereIsRoom() {
        // The other hosts keep the long limit, or a slow machine would depose their leaders.
        final AtomicBoolean isImpatient = new AtomicBoolean();
        start(
                3,
                config -> config.set(NodeSetting.SEGMENT_BYTES, 256 << 10)
                        .set(NodeSetting.SYNC_STALL_MS, isImpatient.get() ? 500 : 60_000));
        hosts.stop(1);
        isImpatient.set(true);
        final RaftHost host = hosts.start(1, WatchedDisk.of((operation, file) -> {
            if (operation.startsWith("write") && isNextSegment(file.path().toString()) && isFull) {
                throw new DiskFullException("full");
            }
        }));
        hosts.create(IntStream.range(0, GROUPS), 1, 2, 3);
        hosts.create(IntStream.of(LONE_GROUP), 1);
        addToAll(1);
        isFull = true;

        Spin.stepUntil(
                () -> moveAllLeaders(host),
                () -> !events.linesWith("cannot store votes").isEmpty());

        assertThat(events.linesWith("cannot store votes")).allMatch(line -> line.startsWith("node 1 "));
        assertThatThrownBy(() -> add(1, LONE_GROUP)).hasCauseInstanceOf(LeaderDiskFullException.class);
        IntStream.of(host.groups())
                .forEach(id -> assertThat(CountingMachine.countOf(host.group(id).query(ADD)))
                        .isOne());
        IntStream.range(0, GROUPS).forEach(this::addWhenAccepted);
        final HostAdmin admin = HostAdmin.of(
                ClientConfig.builder().members(hosts.clientAddresses()).build());
        assertThat(admin.survey().groups().keySet())
                .allMatch(id -> admin.survey().problemOf(id).contains("host 1: the disk is full"));
        isFull = false;
        addWhenAccepted(LONE_GROUP);
        Spin.until(() -> IntStream.of(host.groups()).allMatch(id -> machine(1, id).count == 2));
    }

    private void moveAllLeaders(final RaftHost full) {
        assertThat(full.failure()).isNull();
        Spin.join(CompletableFuture.allOf(IntStream.range(0, GROUPS)
                        .mapToObj(hosts::leader)
                        .map(leader -> leader.transferLeadership(leader.status().leaderId() % 3 + 1))
                        .toArray(CompletableFuture<?>[]::new))
                .exceptionally(refused -> null));
    }

    /** The next segment gets a new file, or an old one that the collector has freed. Both would give the log room again. */
    private synchronized boolean isNextSegment(final String writtenFile) {
        if (writtenFile.endsWith(".log") && writtenFile.compareTo(activeSegment) >= 0) {
            activeSegment = writtenFile;
            return false;
        }
        return writtenFile.endsWith(".log") || writtenFile.endsWith(".log.tmp");
    }

    private void addWhenAccepted(final int groupId) {
        Spin.until(() -> Spin.join(hosts.host(1).group(groupId).submit(ADD).handle((answer, error) -> error == null)));
    }
}
