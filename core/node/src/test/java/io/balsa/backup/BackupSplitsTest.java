package io.balsa.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSplitsTest {
    private static final int NO_CLOCK = -1;

    /** The bytes follow the drawings in {@code ClockImage} and {@code ChildGroup}. */
    @ParameterizedTest
    @ValueSource(ints = {NO_CLOCK, 0, 3})
    void shouldFindTheChildrenBehindTheTimers(final int timerCount) throws IOException {
        final ByteBuffer state = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        if (timerCount != NO_CLOCK) {
            state.putInt(-1).putInt(timerCount).position(16 + 16 * timerCount);
        }
        for (final int childId : new int[] {8, 5}) {
            state.putInt(-4).putInt(childId).putLong(1).putInt(1).putInt(1);
        }
        final SimDisk disk = new SimDisk();
        final SnapshotStore store = SnapshotStore.open(
                disk, Path.of("/data"), new StorageIdentity(7, 1, 1), SnapshotConfig.defaults(), SnapshotStore.NO_LOG);
        try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(9, 1, Membership.ofVoters(1)))) {
            writer.write(new UnsafeBuffer(state), 0, state.capacity());

            assertThat(BackupSplits.childIds(disk, writer.publish().path())).containsExactly(8, 5);
        }
    }
}
