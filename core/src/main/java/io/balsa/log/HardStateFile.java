package io.balsa.log;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.HardStateEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file with the current term and vote, which a node must never forget (figure 2 of the Raft paper, persistent state).
 *
 * <p>Each sync writes the state to both slots of a {@link TwoSlotFile}. After a crash, the file holds either the new state or the previous
 * one. The node does not act on the new state until the sync has returned. If both slots are damaged or the file is missing, the node does
 * not start: without its vote, it could vote twice in a term.
 *
 * <p>Threading: the consensus thread stores and reads; other threads may sync meanwhile, one at a time. Errors: {@link StorageException}.
 * After a failed write or sync, the file rejects all further work.
 */
public final class HardStateFile implements AutoCloseable {
    private final StorageIdentity identity;
    private final TwoSlotFile file;
    private final StoredRecord record = new StoredRecord();
    private final HardStateEncoder encoder = new HardStateEncoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();

    /** Guards the next three fields. */
    private final Object lock = new Object();

    private long sequence;
    private long term;
    private int votedFor;

    private volatile long forcedSequence;
    private volatile @Nullable StorageException failure;

    private HardStateFile(final StorageIdentity identity, final TwoSlotFile file) {
        this.identity = identity;
        this.file = file;
    }

    /** Creates the file of a new node with term 0 and no vote. Replaces an existing file. */
    static void create(final Disk disk, final Path path, final StorageIdentity identity) {
        try {
            try (HardStateFile made = new HardStateFile(identity, TwoSlotFile.create(disk, path))) {
                made.store(0, 0);
                made.force();
            }
        } catch (final IOException e) {
            throw StorageException.of("hard state cannot be created", path, e);
        }
    }

    /**
     * Opens the file and makes both slots equal.
     *
     * @throws StorageException if the file is missing, damaged or belongs to another node
     */
    static HardStateFile open(final Disk disk, final Path path, final StorageIdentity identity) {
        HardStateFile opened = null;
        boolean done = false;
        try {
            opened = new HardStateFile(identity, TwoSlotFile.open(disk, path));
            opened.recover();
            done = true;
            return opened;
        } catch (final IOException e) {
            throw StorageException.of("hard state cannot be read", path, e);
        } finally {
            if (!done && opened != null) {
                opened.close();
            }
        }
    }

    private void recover() throws IOException {
        boolean found = false;
        for (int slot = 0; slot < TwoSlotFile.SLOTS; slot++) {
            found |= readSlot(slot);
        }
        if (!found) {
            throw Damage.at(file.path(), 0, "a term and a vote", "wrong checksums in both slots");
        }
        // Write both slots again. This replaces a damaged or older slot. It also makes the state durable: so far, the
        // state may be only in the page cache.
        sequence++;
        force();
    }

    private boolean readSlot(final int slot) throws IOException {
        file.read(slot, record);
        final HardStateSlot found = HardStateSlot.decode(record, file.path(), identity);
        if (found == null) {
            return false;
        }
        if (found.sequence() > sequence) {
            sequence = found.sequence();
            term = found.term();
            votedFor = found.votedFor();
        }
        return true;
    }

    /**
     * Reads both slots without changing them; a damaged slot is null.
     *
     * @throws StorageException if the file is missing, belongs to another node or has another format
     */
    static List<@Nullable HardStateSlot> inspect(final Disk disk, final Path path, final StorageIdentity identity) {
        final List<@Nullable HardStateSlot> slots = new ArrayList<>();
        try (TwoSlotFile file = TwoSlotFile.openToRead(disk, path)) {
            final StoredRecord record = new StoredRecord();
            for (int slot = 0; slot < TwoSlotFile.SLOTS; slot++) {
                file.read(slot, record);
                slots.add(HardStateSlot.decode(record, path, identity));
            }
            return slots;
        } catch (final IOException e) {
            throw StorageException.of("hard state cannot be read", path, e);
        }
    }

    /** Returns the newest stored term, at least 0. */
    public long term() {
        synchronized (lock) {
            return term;
        }
    }

    /** Returns the candidate voted for in {@link #term()}, 0 for none. */
    public int votedFor() {
        synchronized (lock) {
            return votedFor;
        }
    }

    /**
     * Stores a state in memory; {@link #force} makes it durable.
     *
     * @param newTerm the term, not below the stored term
     * @param newVotedFor node id, 0 for none; a vote cannot change within a term
     */
    public void store(final long newTerm, final int newVotedFor) {
        synchronized (lock) {
            if (newTerm < term || newVotedFor < 0 || (newTerm == term && votedFor != 0 && newVotedFor != votedFor)) {
                throw new IllegalArgumentException(
                        "the term must not decrease, and a vote must not change within a term: term=" + newTerm
                                + ", votedFor=" + newVotedFor + ", storedTerm=" + term + ", storedVotedFor="
                                + votedFor);
            }
            if (sequence > 0 && newTerm == term && newVotedFor == votedFor) {
                return;
            }
            term = newTerm;
            votedFor = newVotedFor;
            sequence++;
        }
    }

    /** Returns whether the stored state is durable. */
    boolean isForced() {
        synchronized (lock) {
            return sequence == forcedSequence;
        }
    }

    /** Makes the stored state durable. Blocks until the disk has written the state. Does nothing if the state is already durable. */
    public synchronized void force() {
        final StorageException cause = failure;
        if (cause != null) {
            throw new StorageException("an earlier write of the hard state failed: " + cause.getMessage(), cause);
        }
        final long takenSequence;
        synchronized (lock) {
            if (sequence == forcedSequence) {
                return;
            }
            takenSequence = sequence;
            encode();
        }
        try {
            file.writeBoth(record);
        } catch (final IOException e) {
            throw fail(e);
        }
        forcedSequence = takenSequence;
    }

    private void encode() {
        record.clear();
        encoder.wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, headerEncoder)
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .sequence(sequence)
                .term(term)
                .votedFor(votedFor);
        record.seal(HardStateEncoder.BLOCK_LENGTH);
    }

    private StorageException fail(final IOException e) {
        final StorageException exception = StorageException.of("hard state cannot be written", file.path(), e);
        failure = exception;
        return exception;
    }

    /** Closes the file without a sync. */
    @Override
    public void close() {
        try {
            file.close();
        } catch (final IOException e) {
            throw StorageException.of("hard state cannot be closed", file.path(), e);
        }
    }
}
