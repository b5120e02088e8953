package io.balsa.node.replica.leadership;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.call.RunningCall;
import io.balsa.apply.call.ServiceCall;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.monitoring.Callbacks;
import io.balsa.network.Feature;
import io.balsa.node.LeadershipListener;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.replica.peers.Features;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Notifies listeners when this node becomes leader, and when it may lose leadership. The second notification comes before another node can
 * be elected.
 *
 * <p>This class uses the core's leader lease (dissertation, 6.4.1): after a majority has heard from this leader, that majority does not
 * elect another leader for some time. Each duty cycle checks that the lease is valid at least until the next cycle.
 *
 * <p>A voter that runs the first release of Balsa may help to elect another leader during a lease. So while such a voter is connected, no
 * leader has a lease. Queries then cannot use a lease, and no listener is told that its node is leader.
 *
 * <p>Threading: any thread may add listeners. The consensus duty cycle calls all other methods.
 */
public final class LeadershipNotice {
    private static final System.Logger LOGGER = System.getLogger("io.balsa.node.RaftNode");
    /** Ticks by which a lease must outlast the heartbeat interval, because ticks and heartbeats may be late. */
    private static final int SPARE_TICKS = 2;

    private static final long NOT_LEADING = 0;

    private final NodeConfig config;
    private final Raft raft;
    private final ApplyAgent apply;
    private final Features features;
    /** Longest time between two calls of {@link #update}. */
    private final long gapNs;

    private final List<Told> listeners = new CopyOnWriteArrayList<>();

    public LeadershipNotice(
            final NodeConfig config,
            final Raft raft,
            final ApplyAgent apply,
            final Features features,
            final boolean hasGroups) {
        this.config = config;
        this.raft = raft;
        this.apply = apply;
        this.features = features;
        gapNs = tickNs(config) * (hasGroups ? longestGapTicks(config.getInt(NodeSetting.ELECTION_TICKS)) : 1);
        raft.wantLease(false);
    }

    /**
     * Returns how long a leader can be sure that there is no other leader, in nanoseconds. This time starts at the leader's last contact
     * with a majority.
     */
    public static long leaseNs(final NodeConfig config) {
        return RaftConfig.safeLeaseNs(config.get(NodeSetting.ELECTION_TICKS), tickNs(config));
    }

    /**
     * Returns the most ticks between two turns of an awake replica on a busy host. A lease must outlast the wait for a heartbeat, the
     * answers, and the wait for the next turn.
     */
    public static int longestGapTicks(final int electionTicks) {
        return Math.max(1, electionTicks / 3);
    }

    /** Returns the length of a tick in nanoseconds. */
    public static long tickNs(final NodeConfig config) {
        return TimeUnit.MILLISECONDS.toNanos(config.get(NodeSetting.TICK_MS));
    }

    /**
     * Adds a listener. It is notified immediately if this node is the leader.
     *
     * @throws IllegalStateException if the lease would be too short with the settings of this node
     */
    public void add(final LeadershipListener listener) {
        if (leaseNs(config) <= (config.get(NodeSetting.HEARTBEAT_TICKS) + SPARE_TICKS - 1) * tickNs(config) + gapNs) {
            throw new IllegalStateException(
                    "with these settings, the lease of a leader is too short for a leadership listener: election.ticks="
                            + config.get(NodeSetting.ELECTION_TICKS) + ", heartbeat.ticks="
                            + config.get(NodeSetting.HEARTBEAT_TICKS)
                            + "; set election.ticks to several times heartbeat.ticks");
        }
        listeners.add(new Told(listener));
    }

    /** Notifies the listeners of changes. Called before any message is sent that could help to elect another node. */
    public void update(final long nowNs) {
        raft.allowLease(features.isAllowed(Feature.LEASES));
        if (listeners.isEmpty()) {
            return;
        }
        final boolean isLeading = raft.tryLease(nowNs + gapNs) && apply.appliedTerm() == raft.term();
        tell(isLeading ? raft.term() : NOT_LEADING);
        if (raft.status().hasForfeitedLease()) {
            // After a failed leadership transfer, this leader cannot get a lease for the rest of its term. So step
            // down: the leader of the next term can get a lease, even if it is this node again.
            raft.stepDown();
        }
    }

    /** Returns whether {@link #update} has nothing to report up to a time, if no input arrives. */
    public boolean isSteadyUntil(final long timeNs) {
        final long term = raft.isLeader() ? raft.term() : NOT_LEADING;
        for (int i = 0; i < listeners.size(); i++) {
            if (listeners.get(i).term != term) {
                return false;
            }
        }
        return listeners.isEmpty() || !raft.isLeader() || raft.status().holdsLease(timeNs + gapNs);
    }

    /** Returns whether {@link #update} must watch a lease. */
    public boolean needsTurns() {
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
        private final LeadershipListener listener;
        private long term = NOT_LEADING;

        private Told(final LeadershipListener listener) {
            this.listener = listener;
        }

        private void tell(final long newTerm) {
            if (newTerm == term) {
                return;
            }
            if (term != NOT_LEADING) {
                call(listener::onFollowing);
            }
            term = newTerm;
            if (term != NOT_LEADING) {
                call(() -> listener.onLeading(newTerm));
            }
        }

        private void call(final Runnable method) {
            // During a turn, the mark belongs to the apply thread.
            final RunningCall mark =
                    apply.isLent() ? new RunningCall() : apply.state().runningCall();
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
