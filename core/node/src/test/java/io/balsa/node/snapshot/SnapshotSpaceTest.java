package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SnapshotSpaceTest {
    private static final int SEGMENT_BYTES = 64 << 10;
    private static final int STATE_BYTES = 1 << 20;
    private static final int SNAPSHOT_INDEX = 5;

    private final SimDisk disk = new SimDisk();
    private long nowNs;
    private long oldLogBytes;
    private long stateIndex = SNAPSHOT_INDEX;

    @Test
    void shouldLeaveSpaceForTheNextSnapshot() throws IOException {
        final SnapshotSpace space = newSpace(storeWithSnapshot());

        disk.limitTo(disk.usedBytes() + 2 * STATE_BYTES);
        assertThat(space.newFileBytes()).isBetween(STATE_BYTES / 2L, (long) STATE_BYTES);

        disk.limitTo(disk.usedBytes() + STATE_BYTES / 2);
        look(space);
        assertThat(space.newFileBytes()).isNegative();
        assertThat(space.logBytes()).isLessThan(STATE_BYTES);
    }

    /** The log would use the space, and no later snapshot could make it shorter. */
    @Test
    void shouldLeaveSpaceWhenTheNextSnapshotCanHardlyBeLongerThanTheLast() throws IOException {
        final SnapshotStore store = storeWithSnapshot();
        disk.limitTo(disk.usedBytes() + STATE_BYTES + SEGMENT_BYTES);
        final SnapshotSpace space = newSpace(store);

        assertThat(space.newFileBytes()).isNegative();
        assertThat(space.logBytes()).isLessThan(STATE_BYTES);
    }

    /** A node that has just received its snapshot could not even start its log. */
    @Test
    void shouldLetTheLogUseTheDiskWhenNoOtherSnapshotFits() throws IOException {
        final SnapshotStore store = storeWithSnapshot();
        disk.limitTo(disk.usedBytes() + STATE_BYTES / 2);
        final SnapshotSpace space = newSpace(store);

        assertThat(space.newFileBytes()).isEqualTo(Long.MAX_VALUE);
        assertThat(space.logBytes()).isEqualTo(Long.MAX_VALUE);

        disk.limitTo(disk.usedBytes() + 2 * STATE_BYTES);
        look(space);
        assertThat(space.newFileBytes()).isLessThan(STATE_BYTES);
    }

    /** The node deletes these entries if the next snapshot needs their space. */
    @Test
    void shouldLeaveSpaceForASnapshotThatFitsWithoutTheOldLogEntries() throws IOException {
        final SnapshotStore store = storeWithSnapshot();
        disk.limitTo(disk.usedBytes() + STATE_BYTES / 2);
        oldLogBytes = STATE_BYTES;

        assertThat(newSpace(store).newFileBytes()).isNegative();
    }

    /** An empty log needs a new file. */
    @Test
    void shouldNotLimitTheLogBeforeAReceivedSnapshotIsInstalled() throws IOException {
        final SnapshotSpace space = newSpace(storeWithSnapshot());
        disk.limitTo(disk.usedBytes() + STATE_BYTES);

        stateIndex = SNAPSHOT_INDEX - 1;
        assertThat(space.newFileBytes()).isEqualTo(Long.MAX_VALUE);

        stateIndex = SNAPSHOT_INDEX;
        assertThat(space.newFileBytes()).isLessThan(STATE_BYTES);
    }

    @Test
    void shouldLeaveSpaceForAStateOnDiskToApplyTheLog() throws IOException {
        final SnapshotStore store = storeWithSnapshot();
        disk.limitTo(disk.usedBytes() + 2 * STATE_BYTES);
        // Each of 100 entries fills a file.
        final SnapshotSpace space = new SnapshotSpace(
                store,
                writer(),
                () -> nowNs,
                SEGMENT_BYTES,
                index -> Math.min(index, 100) * SEGMENT_BYTES,
                () -> stateIndex);

        assertThat(space.newFileBytesBesideState()).isNegative();
        stateIndex = 97;
        assertThat(space.newFileBytesBesideState()).isEqualTo(space.newFileBytes() - SEGMENT_BYTES);
        stateIndex = 98;
        assertThat(space.newFileBytesBesideState()).isEqualTo(space.newFileBytes());
        stateIndex = SNAPSHOT_INDEX - 1;
        assertThat(space.newFileBytesBesideState()).isEqualTo(Long.MAX_VALUE);
    }

    private SnapshotSpace newSpace(final SnapshotStore store) {
        return new SnapshotSpace(store, writer(), () -> nowNs, SEGMENT_BYTES, index -> oldLogBytes, () -> stateIndex);
    }

    private void look(final SnapshotSpace space) {
        nowNs += 1_000_000_000L;
        space.doWork();
    }

    private SnapshotAgent writer() {
        return new SnapshotAgent(newStore(), () -> {});
    }

    private SnapshotStore storeWithSnapshot() throws IOException {
        final SnapshotStore store = newStore();
        try (SnapshotWriter writer =
                SnapshotWriter.create(store, store.nextHead(SNAPSHOT_INDEX, 1, Membership.ofVoters(1)))) {
            writer.write(new UnsafeBuffer(new byte[STATE_BYTES]), 0, STATE_BYTES);
            writer.publish();
        }
        return store;
    }

    private SnapshotStore newStore() {
        return SnapshotStore.open(
                disk, Path.of("/data"), new StorageIdentity(7, 1, 1), SnapshotConfig.defaults(), SnapshotStore.NO_LOG);
    }
}
