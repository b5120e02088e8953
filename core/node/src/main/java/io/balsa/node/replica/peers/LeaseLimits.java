package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.LeaseLimitDecoder;
import io.balsa.consensus.membership.Membership;
import io.balsa.monitoring.Logs;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the leases of this host to the election timeouts of its peers. A voter with a shorter timeout than its leader would otherwise
 * help to elect another leader during a lease.
 *
 * <p>Threading: the first loop. Any thread may call {@link #shortfallNs}, which allocates nothing.
 */
public final class LeaseLimits {
    /** @param isReplaced whether the peer has reported again. Its earlier answers may still support a lease */
    private record Limit(int peerId, long shortfallNs, boolean isReplaced) {}

    private final long ownNs;
    private final int electionTicks;
    /** Empty while all nodes have the same settings. */
    private volatile List<Limit> limits = List.of();

    private int ticksToKeepReplaced;

    /** @param ownNs length of a lease with the settings of this host */
    public LeaseLimits(final long ownNs, final int electionTicks) {
        this.ownNs = ownNs;
        this.electionTicks = electionTicks;
    }

    /** Passes a message on. Returns its fault, or null. */
    static @Nullable String onMessage(
            final AnnouncementHandler handler, final int from, final DirectBuffer buffer, final int block) {
        final long leaseNs = new LeaseLimitDecoder()
                .wrap(buffer, block, LeaseLimitDecoder.BLOCK_LENGTH, 0)
                .leaseNs();
        if (leaseNs < 0) {
            return "number out of range";
        }
        handler.onLeaseLimit(from, leaseNs);
        return null;
    }

    /** Records the longest lease that a peer respects. */
    public void onReport(final int peerId, final long leaseNs) {
        final Limit reported = new Limit(peerId, ownNs - leaseNs, false);
        if (leaseNs < ownNs && !limits.contains(reported)) {
            Logs.named("io.balsa.node")
                    .log(
                            System.Logger.Level.WARNING,
                            "a peer has a shorter election timeout, so leases end earlier, and leadership listeners may get none: peerId="
                                    + peerId + ", leaseMs=" + leaseNs / 1_000_000 + ", ownLeaseMs=" + ownNs / 1_000_000
                                    + "; give all nodes the same tick.ms and election.ticks");
        }
        if (leaseNs < ownNs || !limits.isEmpty()) {
            limits = Stream.concat(
                            limits.stream()
                                    .map(old -> old.peerId == peerId ? new Limit(peerId, old.shortfallNs, true) : old),
                            Stream.of(reported))
                    .filter(limit -> limit.shortfallNs > 0)
                    .distinct()
                    .toList();
            ticksToKeepReplaced = electionTicks;
        }
    }

    /** Forgets the replaced limits after an election timeout. */
    public void tick() {
        if (ticksToKeepReplaced > 0 && --ticksToKeepReplaced == 0) {
            limits = limits.stream().filter(limit -> !limit.isReplaced).toList();
        }
    }

    /** Returns how much earlier a lease ends with the voters of a membership. */
    public long shortfallNs(final Membership members) {
        final List<Limit> current = limits;
        long mostNs = 0;
        for (int i = 0; i < current.size(); i++) {
            final Limit limit = current.get(i);
            mostNs = members.isVoter(limit.peerId) ? Math.max(mostNs, limit.shortfallNs) : mostNs;
        }
        return mostNs;
    }
}
