package io.balsa.consensus.scenario;

import io.balsa.consensus.Raft;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.Role;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Handles proposals: the layer between a client and the core.
 *
 * <p>The scripts expect a core that forwards proposals from followers, and replaces a rejected membership change with an <em>empty</em>
 * entry. Balsa's core does neither: it returns a {@link Refusal}, and its caller decides. This class forwards proposals and proposes the
 * empty entry, so that the logs can be compared.
 *
 * <p>Balsa rejects some changes for now that the scripts expect to be accepted. These wait here, together with later proposals. Examples
 * are a change before the first commit of the leader's term, and, if the script disables the check, a change during another one.
 */
final class Proposals {
    private static final String DROPPED = "raft proposal dropped";

    private enum Result {
        TAKEN,
        REFUSED,
        WAITS
    }

    private final int nodeId;
    private final Raft raft;
    private final EntryLog log;
    private final PendingOutput effects;
    private final boolean changesUnchecked;
    private final Deque<Payload> waiting = new ArrayDeque<>();
    private long appliedIndex;

    Proposals(
            final int nodeId,
            final Raft raft,
            final EntryLog log,
            final PendingOutput effects,
            final boolean changesUnchecked) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.log = log;
        this.effects = effects;
        this.changesUnchecked = changesUnchecked;
    }

    void onApplied(final long index) {
        appliedIndex = index;
    }

    /** @return an error, or an empty text if the proposal was accepted */
    String propose(final Payload payload) {
        if (raft.isLeader()) {
            final Result result = waiting.isEmpty() ? submit(payload) : Result.WAITS;
            if (result == Result.WAITS) {
                waiting.add(payload);
            }
            return result == Result.REFUSED ? DROPPED : "";
        }
        if (raft.role() != Role.FOLLOWER || raft.leaderId() == 0) {
            return DROPPED;
        }
        effects.send(ScriptMessage.text("MsgProp", nodeId, raft.leaderId(), 0)
                .entries(List.of(new Entry(0, 0, payload)))
                .request(to -> to.propose(payload)));
        return "";
    }

    /** Retries the waiting proposals; returns whether any of them was appended. */
    boolean retry() {
        if (!raft.isLeader()) {
            waiting.clear();
            return false;
        }
        boolean taken = false;
        Result result = Result.REFUSED;
        while (!waiting.isEmpty() && result != Result.WAITS) {
            result = submit(waiting.element());
            if (result != Result.WAITS) {
                waiting.remove();
            }
            taken |= result == Result.TAKEN;
        }
        return taken;
    }

    private Result submit(final Payload payload) {
        final long index = payload.isChange()
                ? raft.proposeMembership(payload.change(), payload.sizeBytes())
                : raft.propose(1, payload.sizeBytes());
        if (index > 0) {
            log.append(raft.term(), payload);
            return Result.TAKEN;
        }
        if (payload.isChange() && mustWait(index)) {
            return Result.WAITS;
        }
        effects.note("refuses " + payload + ": " + Refusal.name(index));
        return payload.isChange() && !isDroppedByAnyCore(index) ? submit(Payload.EMPTY) : Result.REFUSED;
    }

    private static boolean isDroppedByAnyCore(final long refusal) {
        return refusal == Refusal.TRANSFERRING || refusal == Refusal.BACK_PRESSURED || refusal == Refusal.NOT_A_MEMBER;
    }

    private boolean mustWait(final long refusal) {
        if (refusal == Refusal.NO_OWN_TERM_COMMIT) {
            return changesUnchecked || appliedIndex >= lastIndexOfOlderTerms();
        }
        return changesUnchecked && (refusal == Refusal.MEMBERSHIP_PENDING || refusal == Refusal.JOINT);
    }

    private long lastIndexOfOlderTerms() {
        long index = log.lastIndex();
        while (index >= log.firstIndex() && log.termAt(index) == raft.term()) {
            index--;
        }
        return index;
    }
}
