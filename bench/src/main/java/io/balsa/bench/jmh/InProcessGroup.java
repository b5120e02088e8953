package io.balsa.bench.jmh;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import java.util.function.Consumer;

/**
 * A consensus group on one thread. It has real consensus cores, but memory instead of disks, and method calls instead of sockets. A write
 * is durable immediately. A message reaches its receiver while the sender's {@code drain} method runs.
 *
 * <p>Threading: one thread. Nothing is allocated after the first election.
 */
final class InProcessGroup {
    private static final int MAX_ROUNDS = 1_000;

    private final Raft[] cores;
    private final InProcessReplica[] replicas;
    private final Raft leader;
    private final InProcessReplica leaderReplica;

    /**
     * Starts the members and elects the first member as leader.
     *
     * @param payloadBytes size of each entry; 0 to store no bytes
     * @param checked whether the leader adds a checksum to each entry and the followers check it
     */
    InProcessGroup(final int size, final int payloadBytes, final boolean checked) {
        this(size, payloadBytes, checked, config -> {});
    }

    /**
     * Like the constructor above, with other settings.
     *
     * @param settings a function that changes the settings of each member
     */
    InProcessGroup(
            final int size,
            final int payloadBytes,
            final boolean checked,
            final Consumer<RaftConfig.Builder> settings) {
        final int[] ids = new int[size];
        for (int i = 0; i < size; i++) {
            ids[i] = i + 1;
        }
        final Membership membership = Membership.ofVoters(ids);
        cores = new Raft[size];
        replicas = new InProcessReplica[size];
        for (int i = 0; i < size; i++) {
            final RaftConfig.Builder config = RaftConfig.builder(ids[i]);
            settings.accept(config);
            cores[i] = new Raft(config.build(), RecoveredState.empty(membership));
            replicas[i] = new InProcessReplica(ids[i], cores, replicas, payloadBytes, checked);
        }
        leader = cores[0];
        leaderReplica = replicas[0];
        leader.campaign();
        runUntilCommitted(1);
    }

    /**
     * Proposes entries and runs the group until every member has committed them.
     *
     * @return the commit index
     */
    long commit(final int entryCount) {
        final long last = propose(entryCount);
        runUntilCommitted(last);
        return last;
    }

    /**
     * Proposes entries to the leader, without running the group.
     *
     * @return index of the last entry
     */
    long propose(final int entryCount) {
        final long first = leader.propose(entryCount);
        if (first < 0) {
            throw new IllegalStateException("entries refused: " + Refusal.name(first));
        }
        leaderReplica.appendProposed(first, entryCount, leader.term());
        return first + entryCount - 1;
    }

    /**
     * Requests several reads at once, and runs the group until the leader may answer them.
     *
     * @return id of the last read
     */
    long read(final int readCount) {
        long last = 0;
        for (int i = 0; i < readCount; i++) {
            last = leader.requestRead();
        }
        for (int round = 0; round < MAX_ROUNDS; round++) {
            drainAll();
            if (leaderReplica.readyReadId() >= last) {
                return last;
            }
        }
        throw new IllegalStateException("the group does not confirm reads: readId=" + last);
    }

    /**
     * Makes the leader step down and elects it again. Then runs the group until every member has committed the new term's first entry.
     *
     * @return the term
     */
    long elect() {
        leader.stepDown();
        for (final Raft core : cores) {
            // The followers must first forget the leader, as they do after an election timeout. Otherwise they would
            // reject the vote request, because they have just heard from a leader.
            core.forgetLeader();
        }
        leader.campaign();
        for (int round = 0; round < MAX_ROUNDS && !leader.isLeader(); round++) {
            drainAll();
        }
        runUntilCommitted(leader.status().lastIndex());
        return leader.term();
    }

    private void drainAll() {
        for (int i = 0; i < cores.length; i++) {
            cores[i].drain(replicas[i]);
            replicas[i].reportPersisted();
        }
    }

    Raft leader() {
        return leader;
    }

    /** Returns a follower. */
    Raft follower() {
        return cores[1];
    }

    /** Lets one heartbeat interval pass for the leader. The leader sends heartbeats to all followers, and they answer. */
    void exchangeHeartbeats() {
        leader.tick();
        for (int i = 0; i < cores.length; i++) {
            cores[i].drain(replicas[i]);
        }
    }

    /** Runs the group until every member has committed the entries up to an index. */
    void runUntilCommitted(final long index) {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            boolean done = true;
            for (int i = 0; i < cores.length; i++) {
                cores[i].drain(replicas[i]);
                replicas[i].reportPersisted();
                done &= cores[i].commitIndex() >= index;
            }
            if (done) {
                return;
            }
        }
        throw new IllegalStateException("the group does not commit: index=" + index + ", leader's commit index="
                + leader.commitIndex() + ", role=" + leader.role());
    }
}
