package io.balsa.ranges.server;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.monitoring.Logs;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftGroup;
import io.balsa.node.RaftHost;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Gives three voters to the groups of a store that began with fewer hosts. Placement keeps the number of voters of a group. It waits for three
 * hosts, because two voters would stop when either fails.
 *
 * <p>Threading: a thread of its own, because a copy may take long. It changes one group at a time, of those that its host leads.
 */
public final class Copies implements Runnable {
    static final int WANTED = 3;

    private static final System.Logger LOG = Logs.named("io.balsa.ranges");
    private static final long PAUSE_MS = 2_000;
    private static final long LONGEST_PAUSE_MS = 60_000;
    private static final long INVITATION_MS = 250;
    private static final int MOST_TRIES = 20;

    private final RaftHost host;
    private final CountDownLatch closing;

    public Copies(final RaftHost host, final CountDownLatch closing) {
        this.closing = closing;
        this.host = host;
    }

    /** Runs until the host closes. An interrupt also ends the wait for a copy. */
    @Override
    public void run() {
        try {
            long pauseMs = PAUSE_MS;
            while (host.failure() == null && !closing.await(pauseMs, TimeUnit.MILLISECONDS)) {
                try {
                    addVoters();
                    pauseMs = PAUSE_MS;
                } catch (final ExecutionException | RuntimeException e) {
                    LOG.log(
                            closing.getCount() == 0 ? Level.DEBUG : Level.WARNING,
                            "a group gets its further copies later: " + e);
                    pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS);
                }
            }
        } catch (final InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void addVoters() throws InterruptedException, ExecutionException {
        if (host.hosts().size() < WANTED) {
            return;
        }
        final int[] lacking = IntStream.of(host.groups())
                .filter(groupId -> lackingMembers(groupId).isPresent())
                .toArray();
        for (final int groupId : lacking) {
            final List<HostStatus> hosts = List.copyOf(
                    HostAdmin.of(ClientConfig.of(host)).survey(groupId).hosts().values());
            final Membership members = lackingMembers(groupId).orElse(null);
            if (members != null && !tryAddVoters(groupId, members, hosts)) {
                return;
            }
        }
    }

    private Optional<Membership> lackingMembers(final int groupId) {
        return Machines.statusOf(host, groupId)
                .filter(status -> status.role() == Role.LEADER)
                .map(NodeStatus::membership)
                .filter(members -> members.voters().length < WANTED && !members.isJoint());
    }

    /** Returns false if too few hosts answer and have room. */
    private boolean tryAddVoters(final int groupId, final Membership members, final List<HostStatus> hosts)
            throws InterruptedException, ExecutionException {
        final int count = WANTED - members.voters().length;
        // A learner is left from an earlier try. Placement spreads the groups afterwards.
        final List<Integer> added = hosts.stream()
                .filter(other -> other.takesGroups() && !members.isVoter(other.hostId()))
                .map(HostStatus::hostId)
                .sorted(Comparator.comparing(hostId -> !members.isLearner(hostId)))
                .limit(count)
                .toList();
        if (added.size() < count) {
            return false;
        }
        final RaftGroup group = host.group(groupId);
        final MembershipChange.Builder change = MembershipChange.builder();
        for (final int hostId : added) {
            if (!members.isLearner(hostId)) {
                group.changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, hostId))
                        .get();
            }
            change.addVoter(hostId);
        }
        // The leader invites a learner after a moment. Until its replica runs, it cannot become a voter.
        for (int tries = 1; ; tries++) {
            TimeUnit.MILLISECONDS.sleep(INVITATION_MS);
            try {
                group.changeMembership(change.build()).get();
                return true;
            } catch (final ExecutionException e) {
                if (tries == MOST_TRIES) {
                    throw e;
                }
            }
        }
    }
}
