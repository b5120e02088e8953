package io.balsa.node.restore;

import io.balsa.access.Administrators;
import io.balsa.access.Caller;
import io.balsa.apply.ChildGroup;
import io.balsa.apply.Split;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.SplitVerdict;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a backup from the snapshot and the whole log of a stopped replica, including the entries that it does not know to be committed. The
 * replica itself must never apply these: its majority could still return with others.
 *
 * <p>Threading: one thread, which blocks.
 */
public final class ReplicaReplay {

    /** The stopped replica, and its host. */
    public interface Source {
        /** Opens the newest snapshot. Returns null if there is none. */
        @Nullable
        SnapshotReader openSnapshot();

        /** Returns the index of the last entry that continues from a snapshot, which is 0 and 0 for none. */
        long lastIndexAfter(long index, long term);

        /** Returns the frames of one or more entries from an index on. */
        DirectBuffer entriesFrom(long index);

        /** Closes the state machine of the replica, and returns an empty one. */
        StateMachine newMachine();

        /** Returns whether the part that a split has handed over is stored elsewhere. */
        boolean isHandedOver(int childId, long index);
    }

    private interface Step {
        /** Returns whether the next entry may follow. */
        boolean tryTake(long index, DirectBuffer frames, int at);
    }

    private final RestoreFiles files;
    private final int groupId;
    private final Source source;
    private String whyNoBackup = "";

    public ReplicaReplay(final RestoreFiles files, final int groupId, final Source source) {
        this.files = files;
        this.groupId = groupId;
        this.source = source;
    }

    /**
     * Writes the backup. Returns a warning, for example about the entries that it leaves out, or an empty text.
     *
     * @param caller must be an administrator of the group, as for any backup
     */
    public String run(final Administrators rule, final Caller caller) throws IOException {
        files.disk().createDirectories(files.folder());
        try (SnapshotReader snapshot = source.openSnapshot()) {
            if (snapshot != null) {
                // Without an intact snapshot, the state on disk is the last copy. The new state machine may overwrite
                // that.
                snapshot.verify();
                files.requireRoom(snapshot.packedLength());
            }
            final long lastIndex = snapshot == null
                    ? source.lastIndexAfter(0, 0)
                    : source.lastIndexAfter(
                            snapshot.head().index(), snapshot.head().term());
            final Set<Long> refused =
                    refusalsIn(snapshot == null ? 1 : snapshot.head().index() + 1, lastIndex);
            final long splitIndex = tryWrite(snapshot, lastIndex, refused, rule, caller);
            if (splitIndex == 0) {
                return whyNoBackup;
            }
            tryWrite(snapshot, splitIndex - 1, refused, rule, caller);
            return "the entries " + splitIndex + " to " + lastIndex
                    + " are left out. The first one splits the group, but"
                    + " this host lacks the new group. So the backup still contains the part of that group"
                    + (whyNoBackup.isEmpty() ? "" : "; " + whyNoBackup);
        }
    }

    /** Returns the indexes of the splits that some entries refuse. */
    private Set<Long> refusalsIn(final long firstIndex, final long lastIndex) {
        final Set<Long> refused = new HashSet<>();
        forEach(firstIndex, lastIndex, (index, frames, at) -> {
            if (EntryFrame.type(frames, at) == EntryType.SPLIT_VERDICT) {
                final SplitVerdict verdict =
                        SplitVerdict.decode(frames, at + EntryFrame.HEADER_LENGTH, payloadLength(frames, at));
                if (verdict.isRefused()) {
                    refused.add(verdict.index());
                }
            }
            return true;
        });
        return refused;
    }

    /** Returns 0, or the index of a split whose part would be lost. */
    private long tryWrite(
            final @Nullable SnapshotReader snapshot,
            final long lastIndex,
            final Set<Long> refused,
            final Administrators rule,
            final Caller caller)
            throws IOException {
        final Path folder = files.folder().resolve("replay");
        final StateMachine machine = source.newMachine();
        try (LogReplay replay = new LogReplay(files.disk(), machine, folder)) {
            replay.splits().allow(groupId, refused);
            if (snapshot != null) {
                replay.restore(snapshot);
            }
            if (!forEach(
                    replay.appliedIndex() + 1, lastIndex, (index, frames, at) -> tryApply(replay, index, frames, at))) {
                return replay.appliedIndex();
            }
            final String refusal = replay.whyNoAdministrator(rule, caller);
            if (refusal != null) {
                throw new CommandRejectedException(refusal);
            }
            whyNoBackup = machine.whyNoBackup();
            SnapshotCopy.copy(
                    files.disk(), replay.writeIn(folder, files.owner(), 0).path(), files.backup(), bytes -> {});
            return 0;
        }
    }

    /** Returns whether all entries were taken. */
    private boolean forEach(final long firstIndex, final long lastIndex, final Step step) {
        long index = firstIndex;
        while (index <= lastIndex) {
            final DirectBuffer frames = source.entriesFrom(index);
            for (int at = 0;
                    at < frames.capacity() && index <= lastIndex;
                    at += EntryFrame.align(EntryFrame.length(frames, at))) {
                if (!step.tryTake(index++, frames, at)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static int payloadLength(final DirectBuffer frames, final int at) {
        return EntryFrame.length(frames, at) - EntryFrame.HEADER_LENGTH;
    }

    private boolean tryApply(final LogReplay replay, final long index, final DirectBuffer frames, final int at) {
        replay.onEntry(
                index, EntryFrame.term(frames, at), EntryFrame.type(frames, at), frames, at, payloadLength(frames, at));
        final Split split = replay.splits().awaited();
        if (split != null) {
            if (!source.isHandedOver(split.groupId(), index)) {
                return false;
            }
            replay.endSplit(new ChildGroup(split.groupId(), index, List.of()));
        }
        return true;
    }
}
