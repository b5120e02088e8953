package io.balsa.node.replica.quarantine;

import io.balsa.apply.StateHashes;
import io.balsa.consensus.membership.Membership;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Keeps the newest hashes of the other members, so that a replica can compare several members at one index. A replica needs this only once
 * it has seen a difference.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only for a new peer.
 */
public final class PeerHashes {
    private static final int KEPT = 64;

    private static final class RecentHashes {
        private final long[] indexes = new long[KEPT];
        private final long[] hashes = new long[KEPT];
        private int newestSlot;

        long at(final long index) {
            for (int slot = 0; slot < KEPT; slot++) {
                if (indexes[slot] == index) {
                    return hashes[slot];
                }
            }
            return StateHashes.NONE;
        }
    }

    private final Int2ObjectHashMap<RecentHashes> byPeerId = new Int2ObjectHashMap<>();
    private final long[] values = new long[Long.SIZE];
    /** All indexes up to this one have a verdict, or will get none. */
    private long judgedIndex;

    /** Adds the hash of a peer with the same log and the same command version. */
    public void add(final int peerId, final long index, final long hash) {
        final RecentHashes recent = byPeerId.computeIfAbsent(peerId, _ -> new RecentHashes());
        if (index > recent.indexes[recent.newestSlot]) {
            recent.newestSlot = (recent.newestSlot + 1) % KEPT;
            recent.indexes[recent.newestSlot] = index;
            recent.hashes[recent.newestSlot] = hash;
        }
    }

    public void forget(final int peerId) {
        byPeerId.remove(peerId);
    }

    /** Passes each new verdict on a hash of this replica to the quarantine, the oldest first. */
    public void judge(final Membership members, final StateHashes own, final Quarantine quarantine) {
        for (long index = own.indexAfter(judgedIndex); index != 0; index = own.indexAfter(index)) {
            final long hash = own.at(index);
            long knownMask = 0;
            for (int slot = 0; slot < members.memberCount(); slot++) {
                final RecentHashes recent = byPeerId.get(members.memberAt(slot));
                values[slot] = recent == null ? StateHashes.NONE : recent.at(index);
                knownMask |= StateHashes.areComparable(hash, values[slot]) ? 1L << slot : 0;
            }
            final Verdict verdict = Verdict.of(members, hash, knownMask, values);
            if (verdict != Verdict.UNDECIDED) {
                judgedIndex = index;
                quarantine.onHash(verdict, index, StateHashes.isWhole(hash));
            }
        }
    }
}
