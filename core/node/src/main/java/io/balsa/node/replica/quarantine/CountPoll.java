package io.balsa.node.replica.quarantine;

import io.balsa.apply.call.ThrownExceptions;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.PeerPublisher;
import java.util.HashMap;
import java.util.Map;

/**
 * Asks the other members how many exceptions they had in a range of entries, and keeps their answers. A member that is out of service
 * answers {@link ThrownExceptions#UNKNOWN}.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class CountPoll {
    final long firstIndex;
    final long lastIndex;
    private final Map<Integer, Long> counts = new HashMap<>();

    CountPoll(final long firstIndex, final long lastIndex) {
        this.firstIndex = firstIndex;
        this.lastIndex = lastIndex;
    }

    /** Asks the connected voters that have not answered. */
    void ask(final Membership members, final PeerPublisher peers) {
        for (long rest = awaitedMask(members, peers); rest != 0; rest &= rest - 1) {
            final int peerId = members.memberAt(Long.numberOfTrailingZeros(rest));
            peers.sendExceptionCount(peerId, true, firstIndex, lastIndex, ThrownExceptions.UNKNOWN);
        }
    }

    /** Returns one bit for the slot of each connected voter that has not answered. */
    long awaitedMask(final Membership members, final PeerPublisher peers) {
        long mask = 0;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final int id = members.memberAt(slot);
            mask |= members.isVoter(id) && !counts.containsKey(id) && peers.isConnected(id) ? 1L << slot : 0;
        }
        return mask;
    }

    void onAnswer(final int peerId, final long first, final long last, final long count) {
        if (first == firstIndex && last == lastIndex) {
            counts.put(peerId, count);
        }
    }

    void forget(final int peerId) {
        counts.remove(peerId);
    }

    /** Returns one bit for the slot of each member that has answered with a number, or of each that has answered without one. */
    long answeredMask(final Membership members, final boolean isKnown) {
        long mask = 0;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            final Long count = counts.get(members.memberAt(slot));
            mask |= count != null && (count != ThrownExceptions.UNKNOWN) == isKnown ? 1L << slot : 0;
        }
        return mask;
    }

    Verdict judge(final Membership members, final long ownCount) {
        final long[] values = new long[members.memberCount()];
        for (int slot = 0; slot < values.length; slot++) {
            values[slot] = counts.getOrDefault(members.memberAt(slot), ThrownExceptions.UNKNOWN);
        }
        return Verdict.of(members, ownCount, answeredMask(members, true), values);
    }
}
