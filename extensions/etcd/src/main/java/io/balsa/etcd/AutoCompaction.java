package io.balsa.etcd;

import io.balsa.consensus.Role;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.monitoring.Logs;
import io.balsa.node.NodeStatus;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the history at intervals, on the leader. Every node notes when it has reached which revision, so a new leader continues at once.
 *
 * <p>Threading: one thread.
 */
final class AutoCompaction {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    private static final int STEPS = 10;
    private static final int LONGEST_STEP_S = 3600;
    private static final int STEP_WITHOUT_AGE_S = 60;

    private record Sample(long timeS, long revision) {}

    private final int keptS;
    private final int keptRevisions;
    private final int stepS;
    private final Queue<Sample> samples = new ArrayDeque<>();
    private long nextStepS;

    /** With both limits, a change is kept while either limit covers it. 0 turns a limit off. */
    AutoCompaction(final int keptS, final int keptRevisions) {
        this.keptS = keptS;
        this.keptRevisions = keptRevisions;
        stepS = keptS == 0 ? STEP_WITHOUT_AGE_S : Math.min(LONGEST_STEP_S, Math.max(1, keptS / STEPS));
    }

    /** Called once a second. */
    void tick(final NodeStatus node, final KvStateMachine state, final StoreAccess store) {
        final long revision = due(node.uptimeMs() / 1000, state.revision());
        if (revision > Math.max(1, state.compactedRevision()) && node.role() == Role.LEADER) {
            final byte[] token = state.callers().rootToken();
            final byte[] command = KvHistory.compact(revision);
            final CompletionStage<byte[]> sent =
                    store.command(token == null ? command : KvLogins.asUser(token, command));
            sent.thenAccept(KvResponses::revision).exceptionally(AutoCompaction::report);
        }
    }

    private static @Nullable Void report(final Throwable failure) {
        final Status status = EtcdError.statusOf(failure);
        if (!status.equals(EtcdError.COMPACTED.status())) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "an automatic compaction fails: reason=" + status.description()
                            + (status.equals(EtcdError.USER_EMPTY.status())
                                    ? "; run 'etcdctl auth enable' once more, to let the gateway act as root"
                                    : "; the next one will try again"));
        }
        return null;
    }

    /** Returns the revision to compact to, or 0 if no compaction is due. */
    long due(final long uptimeS, final long revision) {
        if ((keptS == 0 && keptRevisions == 0) || uptimeS < nextStepS) {
            return 0;
        }
        nextStepS = uptimeS + stepS;
        samples.add(new Sample(uptimeS, revision));
        long oldEnough = 0;
        while (!samples.isEmpty() && uptimeS - samples.element().timeS >= keptS) {
            oldEnough = samples.remove().revision;
        }
        return Math.max(0, Math.min(oldEnough, revision - keptRevisions));
    }
}
