package io.balsa.snapshot;

import static io.balsa.snapshot.SnapshotFixture.CONTENT_PER_CHUNK;
import static io.balsa.snapshot.SnapshotFixture.OTHER;
import static io.balsa.snapshot.SnapshotFixture.isWhole;
import static io.balsa.snapshot.SnapshotFixture.open;
import static io.balsa.snapshot.SnapshotFixture.partsOf;
import static io.balsa.snapshot.SnapshotFixture.receive;
import static io.balsa.snapshot.SnapshotFixture.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.PowerCut;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.snapshot.SnapshotReceiver.Begun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** After a restart, the node continues a snapshot that was partly received. */
class SnapshotResumeTest {
    private static final int LENGTH = 4 * CONTENT_PER_CHUNK + 100;

    /** After a failed sync, the page cache still contains the parts, but a later sync saves only newly written data. */
    @Test
    void shouldBeCompleteOnTheDeviceWhenAnEarlierSyncFailed() throws IOException {
        final SnapshotStore source = open(new SimDisk());
        final SnapshotFile file = SnapshotFixture.write(source, 50, state(50, LENGTH));
        final byte[][] parts = partsOf(source, file);
        boolean failed = true;
        for (int operation = 1; failed; operation++) {
            final SimDisk disk = SnapshotFixture.emptyDisk();
            disk.failOperationAfter(operation);
            // This cuts the power before the parts are deleted.
            disk.cutPowerAfter(operation + 1);
            failed = failsToReceive(disk, file.id(), parts);
            disk.killProcess();

            receive(open(disk, OTHER), file.id(), parts, parts.length);

            final SimDisk found = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(operation));
            assertThat(isWhole(open(found, OTHER), LENGTH))
                    .as("operation %d", operation)
                    .isTrue();
        }
    }

    /** The leader offers a newer snapshot each time before the slow node has received the previous one. */
    @Test
    void shouldKeepOnlyTheCurrentAndTheLongestFileWhenManySnapshotsAreStarted() throws IOException {
        final SnapshotStore source = open(new SimDisk());
        final SnapshotStore store = open(SnapshotFixture.emptyDisk(), OTHER);
        final int[] partsReceived = {0, 1, 3, 0, 2, 1};
        final SnapshotId[] begun = new SnapshotId[partsReceived.length];
        try (SnapshotReceiver receiver = new SnapshotReceiver(store)) {
            for (int i = 0; i < begun.length; i++) {
                final SnapshotFile file = SnapshotFixture.write(source, 50 + i, state(50 + i, LENGTH));
                final byte[][] parts = partsOf(source, file);
                begun[i] = file.id();
                receiver.begin(begun[i]);
                for (int number = 0; number < partsReceived[i]; number++) {
                    receiver.onPart(begun[i], number, new UnsafeBuffer(parts[number]), 0, parts[number].length);
                }
                assertThat(store.filesOf(SnapshotStore.PARTIAL)).hasSizeLessThanOrEqualTo(2);
            }

            assertThat(receiver.longestBegun(1)).isEqualTo(begun[2]);
            // Perhaps no member has the snapshot of the longest file any more. The parts of the other one must not be
            // deleted after each attempt.
            assertThat(receiver.begin(begun[2])).isEqualTo(Begun.RESUMED);
            assertThat(receiver.begin(begun[5])).isEqualTo(Begun.RESUMED);
        }
    }

    private static boolean failsToReceive(final SimDisk disk, final SnapshotId id, final byte[][] parts) {
        try {
            receive(open(disk, OTHER), id, parts, parts.length);
            return false;
        } catch (final PowerCut | UncheckedIOException | StorageException e) {
            return true;
        }
    }
}
