package io.balsa.consensus.scenario;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The pending work of a node with asynchronous storage. One thread writes, another one applies. */
final class StorageThreads {
    /**
     * A pending write.
     *
     * @param changes whether the hard state has changed
     * @param snapshots snapshot to install: none or one
     * @param sequence reported once the write is done, 0 for none
     */
    record Write(
            HardState hardState, boolean changes, List<Entry> entries, List<AppliedState> snapshots, long sequence) {

        String describe(final int nodeId) {
            final HardState shown = changes ? hardState : HardState.NONE;
            final StringBuilder out = new StringBuilder();
            out.append(Integer.toHexString(nodeId)).append("->AppendThread MsgStorageAppend Term:");
            out.append(shown.term()).append(" Log:0/0");
            out.append(shown.commit() == 0 ? "" : " Commit:" + shown.commit());
            out.append(shown.vote() == 0 ? "" : " Vote:" + shown.vote());
            out.append(ScriptMessage.list(entries));
            snapshots.forEach(snapshot -> out.append("\n  Snapshot: ").append(snapshot));
            return out.toString();
        }
    }

    private final Deque<Write> writes = new ArrayDeque<>();
    private final Deque<List<Entry>> applies = new ArrayDeque<>();
    private long applyingBytes;

    Deque<Write> writes() {
        return writes;
    }

    Deque<List<Entry>> applies() {
        return applies;
    }

    /** Returns the number of bytes of entries that were passed to the thread but not reported as applied. */
    long applyingBytes() {
        return applyingBytes;
    }

    void addApply(final List<Entry> entries) {
        applies.add(entries);
        applyingBytes += bytesOf(entries);
    }

    void onApplied(final List<Entry> entries) {
        applyingBytes -= bytesOf(entries);
    }

    static String describeApply(final int nodeId, final List<Entry> entries) {
        return Integer.toHexString(nodeId) + "->ApplyThread MsgStorageApply Term:0 Log:0/0"
                + ScriptMessage.list(entries);
    }

    private static long bytesOf(final List<Entry> entries) {
        return entries.stream().mapToLong(entry -> entry.payload().sizeBytes()).sum();
    }
}
