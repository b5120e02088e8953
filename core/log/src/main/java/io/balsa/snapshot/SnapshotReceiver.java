package io.balsa.snapshot;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Builds a snapshot from parts that other nodes send. Adds the parts in order, and publishes the snapshot after the last part.
 *
 * <p>The caller requests a few parts at a time from a node that has the file, starting with {@link #wantedPart}. If no parts arrive, it
 * requests them again. The receiver accepts only the next missing part, and ignores all others. So it does no harm if parts are lost,
 * repeated or late, or come from several nodes.
 *
 * <p>The received parts are in a file whose name contains the {@link SnapshotId}. The file is kept after a restart, and also when the
 * transfer of another snapshot starts. {@link #begin} with the same id continues after the last valid part.
 *
 * <p>At most two such files are kept. A partial file is deleted when another transfer completes, or when the node has a newer snapshot.
 * {@link #longestBegun} deletes the files of snapshots below a given index. When the transfer of a third snapshot begins, the shorter of
 * the two existing files is deleted. A file is also deleted when another snapshot needs its space. A file uses disk space only for received
 * and checked bytes, not for the length that the sender announces.
 *
 * <p>If the snapshot lists files, their pieces follow the end record as further parts; see {@link IncomingFiles}. While the receiver
 * {@link #isChecking}, the caller calls {@link #check} instead of requesting parts.
 *
 * <p>Threading: one thread, which does blocking disk I/O. So it must not be the consensus thread. Ownership: buffers are borrowed for the
 * call.
 *
 * <p>Errors: after an {@link IOException}, the caller may begin the snapshot again. The receiver deletes the received parts after such an
 * error, even if the cause was only a full disk, because space for the log is more important. The parts are kept only if the error was
 * caused by a lack of memory.
 */
public final class SnapshotReceiver implements AutoCloseable {
    /** The result of {@link #begin}. */
    public enum Begun {
        /** The transfer starts; this node has no parts yet. */
        STARTED,
        /** An earlier transfer continues; this node already has some parts. */
        RESUMED,
        /** Rejected, because this node already has this snapshot or a newer one. */
        NOT_NEWER,
        /** Rejected, because no snapshot can have this index, term or length. */
        IMPOSSIBLE
    }

    /** The result of {@link #onPart}. */
    public enum Received {
        /** Accepted; the caller should request the next part. */
        ACCEPTED,
        /**
         * Accepted as the last part. The snapshot is durable, and it is the newest one in the store unless a newer one was added in the
         * meantime.
         */
        COMPLETE,
        /** Ignored, because another part is expected. */
        NOT_WANTED,
        /** Ignored, because the part belongs to another snapshot. */
        OTHER_SNAPSHOT,
        /** Rejected, because the bytes are damaged. The caller should request the part again, if possible from another node. */
        DAMAGED,
        /** Rejected, because the part belongs to another cluster or to a witness, or has an unknown format. */
        FOREIGN,
        /** All parts were valid, but they do not belong to the same snapshot. All parts were deleted, and part 0 is expected. */
        RESTARTED
    }

    private static final Pattern PARTIAL_NAME =
            Pattern.compile("0(\\d{19})-0(\\d{19})-(\\p{XDigit}{16})-(\\d{1,18})\\" + SnapshotStore.PARTIAL);

    private final Disk disk;
    private final Path directory;
    private final StorageIdentity owner;
    private final SnapshotStore store;
    private final StoredRecord record = new StoredRecord();
    private final FrameChecksum checksum = new FrameChecksum();
    private final ChecksumChain chain = new ChecksumChain();

    private @Nullable SnapshotId id;
    private @Nullable DiskFile file;
    private @Nullable SnapshotHead head;
    private @Nullable IncomingFiles incoming;
    private SnapshotShape shape = new SnapshotShape(0, SnapshotConfig.MIN_CHUNK_LENGTH);
    private ByteBuffer bytes = ByteBuffer.allocateDirect(0);
    private UnsafeBuffer chunk = new UnsafeBuffer(0, 0);
    private int wantedPart;
    private long unforcedLength;
    private int discardCount;

    /** Creates a receiver for snapshots from other nodes. A store may have only one receiver at a time. */
    public SnapshotReceiver(final SnapshotStore store) {
        disk = store.disk();
        directory = store.directory();
        owner = store.owner();
        this.store = store;
    }

    /** Returns the id of the snapshot that is being received, or null if there is none. */
    public @Nullable SnapshotId id() {
        return id;
    }

    /** Returns the number of the next expected part. */
    public int wantedPart() {
        return wantedPart + (incoming == null ? 0 : incoming.wantedPiece());
    }

    /** Returns whether the receiver examines files that this node already has. It accepts no part meanwhile. */
    public boolean isChecking() {
        return incoming != null && !incoming.isWaiting();
    }

    /** Does one step while the receiver {@link #isChecking}. Returns whether the snapshot is now {@link Received#COMPLETE}. */
    public boolean check() throws IOException {
        final IncomingFiles files = Objects.requireNonNull(incoming);
        try {
            files.step();
            if (files.isComplete()) {
                publish(Objects.requireNonNull(head), files.result());
            }
            return files.isComplete();
        } catch (final IOException e) {
            giveUp(e);
            throw e;
        }
    }

    /** Returns the total length of the listed files, or 0 if no list has arrived. */
    public long listedFileBytes() {
        return incoming == null ? 0 : FileList.bytesOf(incoming.result().list());
    }

    /** Returns the length of the files that this node has partly received, or 0 if they cannot be read. */
    public long begunFileBytes() {
        try {
            return store.folders().incomingBytes();
        } catch (final IOException e) {
            return 0;
        }
    }

    /** Returns the id of the node whose files this node has partly received, or 0 if there is none. */
    public int writerOfBegunFiles() throws IOException {
        if (disk.isDirectory(store.folders().incoming())) {
            for (final Path path : store.filesOf(SnapshotStore.PARTIAL)) {
                try (SnapshotReader reader = SnapshotReader.open(disk, path)) {
                    return reader.head().writer().nodeId();
                } catch (final StorageException e) {
                    // This snapshot is incomplete, so the files belong to another one.
                    continue;
                }
            }
        }
        return 0;
    }

    /**
     * Finds the incomplete snapshot with the most received bytes. Deletes partial files that are outdated or below {@code leastIndex}.
     *
     * @param leastIndex minimum index of the snapshot
     * @return the id of the snapshot that was found, or null if there is none
     */
    public @Nullable SnapshotId longestBegun(final long leastIndex) throws IOException {
        SnapshotId longest = null;
        long mostBytes = 0;
        for (final Path path : store.filesOf(SnapshotStore.PARTIAL)) {
            final SnapshotId begun = idOf(path);
            if (begun == null || begun.index() < leastIndex || !store.isNewer(begun.index())) {
                disk.delete(path);
                continue;
            }
            final long length = lengthOf(path);
            if (length > mostBytes) {
                longest = begun;
                mostBytes = length;
            }
        }
        return longest;
    }

    /**
     * Notes the {@link SnapshotStore#discardCount} at the time when a node last offered the snapshot. If the store has discarded snapshots
     * since then, the offered snapshot belongs to another log, and {@link #onPart} fails at the last part.
     */
    public void offeredAt(final int storeDiscardCount) {
        discardCount = storeDiscardCount;
    }

    /** Prepares to receive a snapshot. Has no effect if this snapshot is already being received. */
    public Begun begin(final SnapshotId snapshot) throws IOException {
        if (snapshot.index() < 1 || snapshot.term() < 1 || !SnapshotShape.isFileLength(snapshot.length())) {
            return Begun.IMPOSSIBLE;
        }
        if (!store.isNewer(snapshot.index())) {
            return Begun.NOT_NEWER;
        }
        if (!snapshot.equals(id) || isFileDeleted()) {
            close();
            try {
                store.createDirectory();
                keepLongestBeside(snapshot);
                takeUp(snapshot);
            } catch (final IOException e) {
                giveUp(e);
                throw e;
            }
        }
        return wantedPart == 0 ? Begun.STARTED : Begun.RESUMED;
    }

    /**
     * Accepts a part if it is the expected one.
     *
     * @param snapshot id of the snapshot that contains the part
     * @param number number of the part, as received
     * @param length length in bytes, as received
     */
    public Received onPart(
            final SnapshotId snapshot, final int number, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        if (!snapshot.equals(id)) {
            return Received.OTHER_SNAPSHOT;
        }
        if (number != wantedPart() || isChecking()) {
            return Received.NOT_WANTED;
        }
        try {
            if (isFileDeleted() && store.isNewer(snapshot.index())) {
                throw new IOException("received parts were deleted: the node's own snapshot needed the space");
            }
            if (incoming != null) {
                return incoming.onPiece(buffer, offset, length) ? Received.ACCEPTED : Received.DAMAGED;
            }
            final SnapshotHead known = head;
            if (known == null) {
                return onHead(snapshot, buffer, offset, length);
            }
            return number == shape.endPart()
                    ? onEnd(snapshot, known, buffer, offset, length)
                    : onChunk(known, buffer, offset, length);
        } catch (final IOException e) {
            giveUp(e);
            throw e;
        }
    }

    /** Returns whether the store has deleted the received parts, because another snapshot needed their space. */
    private boolean isFileDeleted() {
        final DiskFile present = file;
        return present == null || !disk.exists(present.path());
    }

    private Received onHead(final SnapshotId snapshot, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        if (length != StoredRecord.LENGTH) {
            return Received.DAMAGED;
        }
        record.copyFrom(buffer, offset);
        if (!SnapshotHead.isIn(record)) {
            return Received.DAMAGED;
        }
        if (!takeHead(snapshot)) {
            return Received.FOREIGN;
        }
        write(record.bytes());
        return Received.ACCEPTED;
    }

    private Received onChunk(final SnapshotHead known, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        if (length != shape.length(wantedPart)) {
            return Received.DAMAGED;
        }
        chunk.putBytes(0, buffer, offset, length);
        if (!takeChunk(known)) {
            return Received.DAMAGED;
        }
        write(bytes.clear().limit(length));
        return Received.ACCEPTED;
    }

    private Received onEnd(
            final SnapshotId snapshot,
            final SnapshotHead known,
            final DirectBuffer buffer,
            final int offset,
            final int length)
            throws IOException {
        if (length != StoredRecord.LENGTH) {
            return Received.DAMAGED;
        }
        record.copyFrom(buffer, offset);
        final SnapshotEnd end = SnapshotEnd.decode(record);
        if (end == null) {
            return Received.DAMAGED;
        }
        if (!end.belongsTo(known, shape) || end.checksum() != chain.value()) {
            abandon();
            takeUp(snapshot);
            return Received.RESTARTED;
        }
        final DiskFile whole = opened();
        write(record.bytes());
        whole.force();
        if (known.hasFiles()) {
            beginFiles(whole.path());
            return Received.ACCEPTED;
        }
        publish(known, SyncedFiles.NONE);
        return Received.COMPLETE;
    }

    private void beginFiles(final Path list) throws IOException {
        deletePartialsBeside(list);
        try (SnapshotReader reader = SnapshotReader.open(disk, list)) {
            incoming = new IncomingFiles(store, reader.files(), bytes);
        } catch (final StorageException e) {
            throw new IOException(e.finding(), e);
        }
        incoming.step();
    }

    private void publish(final SnapshotHead known, final SyncedFiles listed) throws IOException {
        final Path whole = opened().path();
        synchronized (store) {
            requireSameLog();
            store.publish(whole, known, shape.fileLength(), listed);
        }
        close();
        deletePartialsBeside(whole);
    }

    private void deletePartialsBeside(final Path kept) throws IOException {
        for (final Path other : store.filesOf(SnapshotStore.PARTIAL)) {
            if (!other.equals(kept)) {
                disk.delete(other);
            }
        }
    }

    private void requireSameLog() throws IOException {
        store.deleteHidden();
        if (store.discardCount() != discardCount) {
            throw new IOException("the snapshot belongs to a log that this node has since discarded");
        }
    }

    /** Ends the transfer for a witness, after part 0 (the head) was accepted. Publishes a snapshot that has only the head, and no state. */
    public void publishHead() throws IOException {
        final SnapshotHead received = Objects.requireNonNull(head).withoutState();
        abandon();
        synchronized (store) {
            if (store.isNewer(received.index())) {
                try (SnapshotWriter writer = SnapshotWriter.create(store, received)) {
                    requireSameLog();
                    writer.publish();
                }
            }
        }
    }

    private void giveUp(final IOException reason) throws IOException {
        if (reason instanceof MemoryShortage) {
            close();
        } else {
            abandon();
        }
    }

    /** Stops receiving and deletes the received parts. */
    public void abandon() throws IOException {
        final DiskFile abandoned = file;
        close();
        if (abandoned != null && disk.exists(abandoned.path())) {
            disk.delete(abandoned.path());
        }
        store.folders().delete(store.folders().incoming());
        store.deleteUnlistedFolders();
    }

    /** Stops receiving and closes the file. The received parts are kept, so the snapshot can be continued. */
    @Override
    public void close() throws IOException {
        final DiskFile closed = file;
        file = null;
        id = null;
        forgetParts();
        if (closed != null) {
            closed.close();
        }
    }

    /**
     * Deletes all partial files except two: the file of the transfer that begins now, and the longest of the other files. Otherwise a node
     * that is too slow to receive any snapshot would keep a file for each snapshot.
     *
     * <p>The longest file is kept even if no member has its snapshot any more. Keeping two files lets the node switch between two
     * snapshots without losing parts.
     */
    private void keepLongestBeside(final SnapshotId beginning) throws IOException {
        final Path own = pathOf(beginning);
        Path longest = null;
        long mostBytes = 0;
        for (final Path path : store.filesOf(SnapshotStore.PARTIAL)) {
            if (path.equals(own)) {
                continue;
            }
            final long length = lengthOf(path);
            if (length <= mostBytes) {
                disk.delete(path);
                continue;
            }
            if (longest != null) {
                disk.delete(longest);
            }
            longest = path;
            mostBytes = length;
        }
    }

    private long lengthOf(final Path path) throws IOException {
        try (DiskFile found = disk.openToRead(path)) {
            return found.size();
        }
    }

    private void takeUp(final SnapshotId snapshot) throws IOException {
        final Path path = pathOf(snapshot);
        if (disk.exists(path)) {
            final DiskFile found = disk.open(path);
            file = found;
            readAgain(snapshot, found);
        } else {
            file = disk.create(path);
            disk.syncDirectory(directory);
        }
        id = snapshot;
    }

    /**
     * Counts the valid parts of a partly received file and writes them again. The rewrite is needed because an earlier sync may have
     * failed. The page cache may then contain data that the device does not have, and a later sync saves only newly written data.
     *
     * <p>The last part is always requested again, because the receiver publishes the file only when that part arrives.
     */
    private void readAgain(final SnapshotId snapshot, final DiskFile found) throws IOException {
        final long length = found.size();
        if (length < StoredRecord.LENGTH) {
            return;
        }
        found.read(0, record.bytes());
        if (!SnapshotHead.isIn(record) || !takeHead(snapshot)) {
            return;
        }
        write(record.bytes());
        final SnapshotHead known = head;
        while (known != null && shape.isChunk(wantedPart)) {
            final int partLength = shape.length(wantedPart);
            if (shape.offset(wantedPart) + partLength > length) {
                return;
            }
            found.read(shape.offset(wantedPart), bytes.clear().limit(partLength));
            if (!takeChunk(known)) {
                return;
            }
            write(bytes.clear().limit(partLength));
        }
    }

    /** Decodes the head from {@code record}, which the caller has checked. Accepts the head if it matches the announced snapshot. */
    private boolean takeHead(final SnapshotId snapshot) throws IOException {
        final SnapshotHead found;
        try {
            found = SnapshotHead.decode(record, pathOf(snapshot));
        } catch (final StorageException e) {
            return false;
        }
        if (found.writer().clusterId() != owner.clusterId()
                || !found.hasState()
                || found.index() != snapshot.index()
                || found.term() != snapshot.term()
                || found.writer().incarnation() != snapshot.writer()) {
            return false;
        }
        head = found;
        shape = new SnapshotShape(snapshot.length(), found.chunkLength());
        if (bytes.capacity() != found.chunkLength()) {
            bytes = MemoryShortage.allocateTo("receive", found.chunkLength());
            chunk = new UnsafeBuffer(bytes);
        }
        chain.restart();
        chain.add(SnapshotHead.checksum(record));
        return true;
    }

    /** Accepts the chunk in the buffer if it is the expected one. */
    private boolean takeChunk(final SnapshotHead known) {
        if (ChunkLayout.faultOf(chunk, wantedPart, known, shape, checksum) != null) {
            return false;
        }
        chain.add(ChunkLayout.checksum(chunk));
        return true;
    }

    private void write(final ByteBuffer part) throws IOException {
        final DiskFile target = opened();
        unforcedLength += part.remaining();
        store.write(target, shape.offset(wantedPart), part);
        wantedPart++;
        if (unforcedLength >= SnapshotWriter.FORCE_LENGTH) {
            target.force();
            unforcedLength = 0;
        }
    }

    /** Frees the buffer of a closed receiver at once. The garbage collector would be too late for thousands of transfers. */
    public void freeBuffer() {
        chunk.wrap(0, 0);
        BufferUtil.free(bytes);
        bytes = ByteBuffer.allocate(0);
    }

    private void forgetParts() {
        head = null;
        CloseHelper.close(incoming);
        incoming = null;
        wantedPart = 0;
        unforcedLength = 0;
    }

    private DiskFile opened() {
        final DiskFile present = file;
        if (present == null) {
            throw new IllegalStateException("no snapshot is being received");
        }
        return present;
    }

    private Path pathOf(final SnapshotId snapshot) {
        return directory.resolve(String.format(
                Locale.ROOT,
                "%s-%016x-%d%s",
                SnapshotNames.name(snapshot.index(), snapshot.term()),
                snapshot.writer(),
                snapshot.length(),
                SnapshotStore.PARTIAL));
    }

    /** Parses the snapshot id from a file name. Returns null if the name does not have the format of {@link #pathOf}. */
    private static @Nullable SnapshotId idOf(final Path path) {
        final Matcher name = PARTIAL_NAME.matcher(SnapshotNames.nameOf(path));
        return name.matches()
                ? new SnapshotId(
                        Long.parseLong(name.group(1)),
                        Long.parseLong(name.group(2)),
                        Long.parseUnsignedLong(name.group(3), 16),
                        Long.parseLong(name.group(4)))
                : null;
    }
}
