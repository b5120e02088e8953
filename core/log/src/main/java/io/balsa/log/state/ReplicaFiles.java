package io.balsa.log.state;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** Keeps the state of a replica in five small files: each {@link StateFile}, the {@link OriginMark} and the {@link PeerIndexFile}. */
public final class ReplicaFiles implements ReplicaState, HardState, AutoCloseable {
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Disk disk;
    private final Path directory;
    private final StorageIdentity identity;
    private final StateFile.Writer catchUp;
    private final StateFile.Writer membership;
    private final StateFile.Writer hardState;
    private final PeerIndexFile peers;

    // The newest commit mark, guarded by this object. Its monitor is never held during a write.
    private long commitIndex;
    private long commitTerm;
    private byte[] termStarts = CommitMark.NONE.termStarts();

    public ReplicaFiles(final Disk disk, final Path directory, final StorageIdentity identity) throws IOException {
        this.disk = disk;
        this.directory = directory;
        this.identity = identity;
        try {
            catchUp = closing(StateFile.CATCH_UP.open(disk, directory, identity));
            membership = closing(StateFile.MEMBERSHIP.open(disk, directory, identity));
            hardState = closing(StateFile.HARD_STATE.open(disk, directory, identity));
            peers = closing(PeerIndexFile.open(disk, PeerIndexFile.pathIn(directory), identity));
        } catch (final IOException | RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private <T extends AutoCloseable> T closing(final T file) {
        opened.add(file);
        return file;
    }

    @Override
    public long term() {
        return hardState.stored().term();
    }

    @Override
    public int votedFor() {
        return (int) hardState.stored().value();
    }

    @Override
    public void store(final long term, final int votedFor) {
        requireLater(term, votedFor);
        hardState.store(term, votedFor);
    }

    @Override
    public boolean isForced() {
        return hardState.isForced();
    }

    @Override
    public void force() {
        hardState.force();
    }

    @Override
    public long mustCatchUpTo() {
        return catchUp.stored().value();
    }

    @Override
    public void writeLoss(final long index) {
        catchUp.store(0, index);
        catchUp.force();
    }

    @Override
    public long membershipIndex() {
        return membership.stored().value();
    }

    @Override
    public long membershipTerm() {
        return membership.stored().term();
    }

    @Override
    public void writeMembership(final long index, final long term) {
        membership.store(term, index);
        membership.force();
    }

    @Override
    public CommitMark readCommit() {
        return peers.readCommit();
    }

    @Override
    public synchronized void storeCommit(final long index, final long term, final byte[] starts) {
        commitIndex = index;
        commitTerm = term;
        termStarts = starts;
    }

    /** Writes the stored commit mark if it is new, after {@link #readCommit}. Any thread. */
    public void writeCommit(final boolean isSynced) throws IOException {
        final long index;
        final long term;
        final byte[] starts;
        synchronized (this) {
            index = commitIndex;
            term = commitTerm;
            starts = termStarts;
        }
        peers.writeCommit(index, term, starts, isSynced);
    }

    @Override
    public OriginMark readOrigin() {
        try {
            return OriginMark.find(disk, OriginMark.pathIn(directory), identity);
        } catch (final IOException e) {
            throw StorageException.of("the origin of the log cannot be read", OriginMark.pathIn(directory), e);
        }
    }

    @Override
    public void writeOrigin(final OriginMark mark) {
        try {
            OriginMark.write(disk, directory, identity, mark);
        } catch (final IOException e) {
            throw StorageException.of("the origin of the log cannot be written", OriginMark.pathIn(directory), e);
        }
    }

    @Override
    public Map<Integer, Long> readPeers(final Consumer<Path> onDamage) {
        return peers.read(onDamage);
    }

    @Override
    public void writePeer(final int peerId, final long index, final boolean isSynced) throws IOException {
        peers.write(peerId, index);
        if (isSynced) {
            peers.sync();
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(opened);
    }
}
