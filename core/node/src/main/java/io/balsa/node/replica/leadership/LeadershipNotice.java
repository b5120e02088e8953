package io.balsa.node.replica.leadership;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.call.RunningCall;
import io.balsa.apply.call.ServiceCall;
import io.balsa.consensus.Raft;
import io.balsa.monitoring.Callbacks;
import io.balsa.monitoring.Logs;
import io.balsa.node.replica.peers.LeaseLimits;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.settings.Timing;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Notifies listeners when this node becomes leader, and when it may lose leadership. The second notification comes before another node can
 * be elected.
 *
 * <p>This class uses the core's leader lease (dissertation, 6.4.1): after a majority has heard from this leader, that majority does not
 * elect another leader for some time. Each duty cycle checks that the lease is valid at least until the next cycle.
 *
 * <p>Threading: any thread may add listeners. The consensus duty cycle calls all other methods.
 */
public final class LeadershipNotice implements Part {
    private static final System.Logger LOGGER = Logs.named("io.balsa.node.RaftNode");
    /** Ticks by which a lease must outlast the heartbeat interval, because ticks and heartbeats may be late. */
    private static final int SPARE_TICKS = 2;

    private static final long NOT_LEADING = 0;

    private final Timing timing;
    private final Raft raft;
    private final ApplyAgent apply;
    private final LeaseLimits limits;
    private final Schedule schedule;
    /** Longest time between two calls of {@link #beforeDrain} while a lease is about to end. */
    private final long gapNs;

    /** Only grows. Most replicas have no listener, and share the empty list. */
    private volatile List<Told> listeners = List.of();

    public LeadershipNotice(
            final Timing timing,
            final Raft raft,
            final ApplyAgent apply,
            final LeaseLimits limits,
            final long gapNs,
            final Schedule schedule) {
        this.schedule = schedule;
        this.timing = timing;
        this.raft = raft;
        this.apply = apply;
        this.limits = limits;
        this.gapNs = gapNs;
        raft.wantLease(false);
    }

    /**
     * Adds a listener. It is notified immediately if this node is the leader.
     *
     * @throws IllegalStateException if the lease would be too short with the settings of this node
     */
    public void add(final LongConsumer onLeading, final Runnable onFollowing) {
        if (timing.leaseNs() <= (timing.heartbeatTicks() + SPARE_TICKS - 1) * timing.tickNs() + gapNs) {
            throw new IllegalStateException(
                    "with these settings, the lease of a leader is too short for a leadership listener: election.ticks="
                            + timing.electionTicks() + ", heartbeat.ticks="
                            + timing.heartbeatTicks()
                            + "; set election.ticks to several times heartbeat.ticks");
        }
        synchronized (this) {
            listeners = Stream.concat(listeners.stream(), Stream.of(new Told(onLeading, onFollowing)))
                    .toList();
        }
        schedule.wakeUp();
    }

    /** Notifies the listeners of changes. Called before any message is sent that could help to elect another node. */
    @Override
    public int beforeDrain(final long nowNs) {
        if (!listeners.isEmpty()) {
            update(nowNs);
        }
        return 0;
    }

    private void update(final long nowNs) {
        final boolean isLeading =
                raft.tryLease(nowNs + marginNs()) && apply.appliedTerm() == raft.term() && !apply.isQuarantined();
        tell(isLeading ? raft.term() : NOT_LEADING);
        if (raft.status().hasForfeitedLease()) {
            // After a failed leadership transfer, this leader cannot get a lease for the rest of its term. So step
            // down: the leader of the next term can get a lease, even if it is this node again.
            raft.stepDown();
        }
    }

    /** A leader sleeps until its next heartbeat if the lease lasts that long. */
    @Override
    public long quietTicks(final long nowNs) {
        if (listeners.isEmpty()) {
            return IDLE;
        }
        final long ticks = timing.heartbeatTicks() - 1L;
        return !isSteadyUntil(nowNs + ticks * timing.tickNs()) ? 0 : raft.isLeader() ? ticks : IDLE;
    }

    /** Returns whether {@link #update} has nothing to report up to a time, if no input arrives. */
    private boolean isSteadyUntil(final long timeNs) {
        final long term = raft.isLeader() ? raft.term() : NOT_LEADING;
        for (int i = 0; i < listeners.size(); i++) {
            if (listeners.get(i).term != term) {
                return false;
            }
        }
        return !raft.isLeader() || raft.status().holdsLease(timeNs + marginNs());
    }

    private long marginNs() {
        return gapNs + limits.shortfallNs(raft.membership());
    }

    @Override
    public boolean watchesCore() {
        return raft.isLeader() && !listeners.isEmpty();
    }

    /** Notifies the listeners that the node stops. */
    public void close() {
        tell(NOT_LEADING);
    }

    private void tell(final long term) {
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).tell(term);
        }
    }

    /** A listener, and the leadership term that it was last notified of. */
    private final class Told {
        private final LongConsumer onLeading;
        private final Runnable onFollowing;
        private long term = NOT_LEADING;

        private Told(final LongConsumer onLeading, final Runnable onFollowing) {
            this.onLeading = onLeading;
            this.onFollowing = onFollowing;
        }

        private void tell(final long newTerm) {
            if (newTerm == term) {
                return;
            }
            if (term != NOT_LEADING) {
                call(onFollowing);
            }
            term = newTerm;
            if (term != NOT_LEADING) {
                call(() -> onLeading.accept(newTerm));
            }
        }

        private void call(final Runnable method) {
            final RunningCall mark = apply.runningCall();
            mark.begin(ServiceCall.LISTENER);
            try {
                method.run();
            } catch (final Throwable e) {
                Callbacks.report(LOGGER, "a leadership listener", "term=" + term + "; the node continues", e);
            } finally {
                mark.end();
            }
        }
    }
}
