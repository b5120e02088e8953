package io.balsa.log.directory;

import io.balsa.disk.StorageIdentity;
import io.balsa.log.ReplicaLog;
import io.balsa.log.SyncPolicy;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.QueuedLog;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ReplicaFiles;
import java.nio.file.Path;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/** The storage of a node with one group: the files of a {@link DataDirectory}, which is format 1. */
public final class NodeStorage implements LoopStorage, ReplicaStorage {
    private final DataDirectory directory;
    private final int[] firstMembers;
    private final ReplicaFiles state;
    private final SegmentedLog files;
    private final LogSyncAgent sync;
    private final QueuedLog log;
    private long reportedSequence;

    /**
     * Recovers the log. The directory is closed with this object.
     *
     * @param onSynced runs on the sync thread after each sync
     */
    public NodeStorage(
            final DataDirectory directory,
            final int[] firstMembers,
            final SyncPolicy policy,
            final NanoClock clock,
            final Runnable onSynced) {
        this.directory = directory;
        this.firstMembers = firstMembers;
        state = directory.state();
        files = directory.openLog();
        sync = new LogSyncAgent(files, state, policy, clock, onSynced);
        log = new QueuedLog(files, sync);
    }

    @Override
    public int groupId() {
        return 0;
    }

    @Override
    public int[] firstMembers() {
        return firstMembers;
    }

    @Override
    public StorageIdentity identity() {
        return directory.identity();
    }

    @Override
    public Path directory() {
        return directory.path();
    }

    @Override
    public ReplicaLog log() {
        return log;
    }

    @Override
    public ReplicaFiles state() {
        return state;
    }

    @Override
    public RecoveredEntries recoveredEntries() {
        return files.recoveredEntries();
    }

    @Override
    public void continueFrom(final NewestSnapshot snapshot) {
        snapshot.join(files, directory.path());
    }

    @Override
    public SegmentedLog files() {
        return files;
    }

    @Override
    public LogSyncAgent sync() {
        return sync;
    }

    @Override
    public boolean isPending() {
        return sync.completedSequence() != reportedSequence || log.isPending();
    }

    @Override
    public int poll(final Listener listener) {
        final long completed = sync.completedSequence();
        if (completed == reportedSequence) {
            return 0;
        }
        reportedSequence = completed;
        listener.onPersisted(groupId(), completed);
        return 1;
    }

    @Override
    public boolean isOutOfRoom() {
        return log.isOutOfRoom();
    }

    @Override
    public int flush() {
        return log.doWork();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(log, files, directory);
    }
}
