package io.balsa.snapshot;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.SimDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.snapshot.SnapshotReceiver.Begun;
import io.balsa.snapshot.SnapshotReceiver.Received;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;

/** Creates and reads snapshots with small chunks. Their state is computed from their index. */
final class SnapshotFixture {
    static final Path DATA = Path.of("/data");
    static final Path DIRECTORY = DATA.resolve(SnapshotStore.DIRECTORY);
    static final StorageIdentity OWNER = new StorageIdentity(7, 1, 0xA1);
    static final StorageIdentity OTHER = new StorageIdentity(7, 2, 0xB2);
    static final int CHUNK = SnapshotConfig.MIN_CHUNK_LENGTH;
    static final int CONTENT_PER_CHUNK = CHUNK - ChunkLayout.HEADER_LENGTH;
    static final SnapshotConfig CONFIG = new SnapshotConfig(CHUNK, 2, 1 << 20);
    static final Membership MEMBERSHIP = Membership.ofVoters(1, 2, 3);
    static final long TERM = 3;

    private SnapshotFixture() {}

    static SnapshotStore open(final Disk disk) {
        return open(disk, OWNER);
    }

    static SnapshotStore open(final Disk disk, final StorageIdentity owner) {
        return SnapshotStore.open(disk, DATA, owner, CONFIG, SnapshotStore.NO_LOG);
    }

    /** Returns the state of an index. Each index has other bytes. */
    static byte[] state(final long index, final int length) {
        final byte[] bytes = new byte[length];
        new Random(index).nextBytes(bytes);
        return bytes;
    }

    /** Writes and publishes a snapshot. The written pieces do not have the length of a chunk. */
    static SnapshotFile write(final SnapshotStore store, final long index, final byte[] state) throws IOException {
        try (SnapshotWriter writer = SnapshotWriter.create(store, store.nextHead(index, TERM, MEMBERSHIP))) {
            final UnsafeBuffer buffer = new UnsafeBuffer(state);
            for (int from = 0; from < state.length; from += 1000) {
                writer.write(buffer, from, Math.min(1000, state.length - from));
            }
            return writer.publish();
        }
    }

    /** Reads and checks a whole snapshot. */
    static byte[] read(final SnapshotStore store, final SnapshotFile file) {
        try (SnapshotReader reader = store.newReader(file)) {
            reader.verify();
            final byte[] bytes = new byte[(int) reader.remaining()];
            final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
            int from = 0;
            while (reader.remaining() > 0) {
                final int length = (int) Math.min(777, reader.remaining());
                reader.read(buffer, from, length);
                from += length;
            }
            return bytes;
        }
    }

    /** Returns the newest snapshot, which must exist. */
    static SnapshotFile latest(final SnapshotStore store) {
        return Objects.requireNonNull(store.latest(), "a snapshot");
    }

    /** Returns whether a newest snapshot exists and contains the complete state of its index. */
    static boolean isWhole(final SnapshotStore store, final int length) {
        final SnapshotFile newest = store.latest();
        return newest != null
                && Arrays.equals(read(store, newest), state(newest.head().index(), length));
    }

    /** Creates a disk with an empty snapshot directory. */
    static SimDisk emptyDisk() {
        final SimDisk disk = new SimDisk();
        try {
            disk.createDirectories(DIRECTORY);
            disk.syncDirectory(DATA);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return disk;
    }

    /** Returns the parts of a snapshot as they are sent to other nodes. */
    static byte[][] partsOf(final SnapshotStore store, final SnapshotFile file) {
        try (SnapshotReader reader = store.newReader(file)) {
            final byte[][] parts = new byte[reader.partCount()][];
            for (int number = 0; number < parts.length; number++) {
                parts[number] = new byte[reader.partLength(number)];
                reader.part(number).getBytes(0, parts[number]);
            }
            return parts;
        }
    }

    /**
     * Sends a new receiver the parts that it expects.
     *
     * @param untilPart number of the first part that is not sent
     * @return whether the snapshot is complete
     */
    static boolean receive(final SnapshotStore store, final SnapshotId id, final byte[][] parts, final int untilPart) {
        try {
            final SnapshotReceiver taken = new SnapshotReceiver(store);
            if (taken.begin(id) == Begun.NOT_NEWER) {
                return true;
            }
            Received last = Received.ACCEPTED;
            while (last == Received.ACCEPTED && taken.wantedPart() < untilPart) {
                final byte[] bytes = parts[taken.wantedPart()];
                last = taken.onPart(id, taken.wantedPart(), new UnsafeBuffer(bytes), 0, bytes.length);
            }
            taken.close();
            return last == Received.COMPLETE;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
