package io.balsa.node.restore;

import io.balsa.access.Administrators;
import io.balsa.access.Caller;
import io.balsa.apply.AppliedSnapshot;
import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ChildGroup;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.apply.Splits;
import io.balsa.apply.call.ResponseBuffer;
import io.balsa.apply.disk.DiskState;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageIdentity;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.log.EntryConsumer;
import io.balsa.log.LogCursor;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.snapshot.SnapshotAgent;
import io.balsa.node.snapshot.SnapshotResult;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Applies log entries to a state machine without a running node. The resulting state is the same as on the nodes.
 *
 * <p>Threading: one owner, which must close this object. Closing it also closes the state machine. Errors: an
 * {@link io.balsa.statemachine.ApplyException} if an entry cannot be applied.
 */
public final class LogReplay implements EntryConsumer, AutoCloseable {
    private final NextEntry entry = new NextEntry();
    private final SessionTable sessions = new SessionTable(0);
    private final ApplyAgent apply;
    private final StateMachine machine;
    private final Disk disk;
    private @Nullable ResponseBuffer response;
    private @Nullable Path workFolder;
    private long timeIndex;

    public LogReplay(final Disk disk, final StateMachine stateMachine) {
        this(disk, stateMachine, Path.of(System.getProperty("java.io.tmpdir"), "balsa-replay-" + UUID.randomUUID()));
    }

    /** @param folder a new folder, which only a state machine on disk uses */
    LogReplay(final Disk disk, final StateMachine stateMachine, final Path folder) {
        this.disk = disk;
        machine = stateMachine;
        apply = new ApplyAgent(
                entry,
                stateMachine,
                sessions,
                // Ignore membership changes: the members of the old cluster are not part of a backup.
                (index, buffer, offset, length) -> {},
                new ReadQueue(ReadQueue.minCapacity(0), 0),
                new EgressRing(ReplicaConfig.DEFAULT_EGRESS_RING_BYTES),
                0,
                1,
                ReplicaConfig.DEFAULT_RESPONSE_BYTES);
        if (stateMachine instanceof DiskStateMachine onDisk) {
            workFolder = folder;
            try {
                // A restored node replays none of these records, so they need not name a real node.
                apply.state()
                        .snapshots()
                        .keepOnDisk(
                                new DiskState(onDisk, disk, folder, new StorageIdentity(1, 1, 1), apply::appliedIndex));
            } catch (final Throwable e) {
                close();
                throw e;
            }
        }
    }

    /** Returns the temporary data directory of a state machine on disk, or null for one in memory. */
    public @Nullable Path workFolder() {
        return workFolder;
    }

    /** Creates a replay that begins with the state in a snapshot. Closes the state machine if the snapshot cannot be loaded. */
    public static LogReplay of(final Disk disk, final Path snapshot, final StateMachine stateMachine) {
        final LogReplay replay = new LogReplay(disk, stateMachine);
        try (SnapshotReader reader = SnapshotReader.open(disk, snapshot)) {
            replay.restore(reader);
            return replay;
        } catch (final Throwable e) {
            replay.close();
            throw e;
        }
    }

    /** Loads a snapshot. The next entry must directly follow the snapshot. */
    public void restore(final SnapshotReader snapshot) {
        apply.state().snapshots().restore(snapshot);
    }

    @Override
    public void onEntry(
            final long index,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        entry.set(index, term, type, buffer, frameOffset + EntryFrame.HEADER_LENGTH, payloadLength);
        timeIndex = type == EntryType.TIME ? index : timeIndex;
        apply.onCommit(index);
        while (apply.appliedIndex() < index) {
            apply.doWork();
        }
    }

    /** Returns the index of the last applied entry, or 0 if none is applied yet. */
    public long appliedIndex() {
        return apply.appliedIndex();
    }

    /** Returns the term of the last applied entry, or 0 if none is applied yet. */
    public long appliedTerm() {
        return apply.appliedTerm();
    }

    /** Returns the index of the last entry that has set the clock, 0 if none was replayed. */
    public long timeIndex() {
        return timeIndex;
    }

    public SessionTable sessions() {
        return sessions;
    }

    /** Returns the time of the cluster in milliseconds since 1970, 0 if the state machine has not used the clock. */
    public long timeMs() {
        return apply.state().timeMs();
    }

    Splits splits() {
        return apply.state().splits();
    }

    /** Returns why a caller without credentials may not copy this state, or null. */
    @Nullable
    String whyNoAdministrator(final Administrators rule, final Caller caller) {
        return apply.state().whyNoAdministrator(rule, caller, new byte[0]);
    }

    /** Discards the part that the last entry has handed to a new group. */
    void endSplit(final ChildGroup child) {
        splits().onAccepted();
        splits().onSettled(child);
        while (splits().isUnderWay()) {
            apply.doWork();
        }
    }

    /** Answers a query. An exception of the state machine is passed on. */
    public byte[] query(final byte[] query) {
        final ResponseBuffer answer = response == null ? new ResponseBuffer(1) : response;
        response = answer;
        answer.open(SessionTable.MAX_RESPONSE_BYTES);
        machine.query("", new UnsafeBuffer(query), 0, query.length, answer);
        if (answer.status() != ResponseStatus.OK) {
            throw new IllegalArgumentException(
                    "the response is too long: maxBytes=" + answer.capacity() + "; ask for less");
        }
        final byte[] bytes = new byte[answer.sendLength()];
        answer.bytes().getBytes(0, bytes);
        return bytes;
    }

    /**
     * Writes the state as a snapshot into a data directory, which must be the {@link #workFolder} if there is one.
     *
     * @param skippedEntries is added to the index of the snapshot
     */
    public SnapshotFile writeIn(final Path folder, final StorageIdentity writer, final long skippedEntries)
            throws IOException {
        final SnapshotStore store =
                SnapshotStore.open(disk, folder, writer, SnapshotConfig.defaults(), SnapshotStore.NO_LOG);
        // A restored cluster gets new members, so the backup lists only one member: the node that the state comes from.
        final AppliedSnapshot state = apply.state()
                .snapshots()
                .beginSnapshot(store.nextHead(appliedIndex(), appliedTerm(), Membership.ofVoters(writer.nodeId())));
        if (state == null) {
            throw new IllegalArgumentException("the state machine does not support snapshots, so it has no backups");
        }
        state.skipEntries(skippedEntries);
        final SnapshotAgent agent = new SnapshotAgent(store, () -> {});
        agent.offer(state);
        SnapshotResult result = agent.poll();
        while (result == null) {
            agent.doWork();
            result = agent.poll();
        }
        if (result.file() == null) {
            throw new IOException("the state could not be written: cause=" + result.error(), result.error());
        }
        return result.file();
    }

    private void deleteState() throws IOException {
        final DiskState state = apply.diskState();
        if (state != null) {
            state.delete();
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(splits()::discard, this::deleteState, apply::onClose, () -> {
            if (workFolder != null) {
                Folders.delete(disk, workFolder);
            }
        });
    }

    /** A cursor that passes one entry at a time to the {@code ApplyAgent}. */
    private static final class NextEntry implements LogCursor {
        private boolean isNew;
        private long index;
        private long term;
        private int type;
        private DirectBuffer buffer = new UnsafeBuffer(0, 0);
        private int payloadOffset;
        private int payloadLength;

        void set(
                final long newIndex,
                final long newTerm,
                final int newType,
                final DirectBuffer newBuffer,
                final int newPayloadOffset,
                final int newPayloadLength) {
            index = newIndex;
            term = newTerm;
            type = newType;
            buffer = newBuffer;
            payloadOffset = newPayloadOffset;
            payloadLength = newPayloadLength;
            isNew = true;
        }

        @Override
        public void seek(final long next) {
            // Nothing to do: the caller supplies the entries in order, and the apply agent checks each index.
        }

        @Override
        public boolean next(final long lastIndex) {
            final boolean isNext = isNew;
            isNew = false;
            return isNext;
        }

        @Override
        public long index() {
            return index;
        }

        @Override
        public long term() {
            return term;
        }

        @Override
        public int type() {
            return type;
        }

        @Override
        public DirectBuffer buffer() {
            return buffer;
        }

        @Override
        public int payloadOffset() {
            return payloadOffset;
        }

        @Override
        public int payloadLength() {
            return payloadLength;
        }
    }
}
