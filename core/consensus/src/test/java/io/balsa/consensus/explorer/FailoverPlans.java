package io.balsa.consensus.explorer;

import io.balsa.consensus.explorer.Event.Kind;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Plans in which followers are refused a connection to node 1, their leader. In the plans {@code firewall-*} that leader goes on serving.
 * In the plans {@code kill-*} it is gone, and the other nodes lose no message.
 */
final class FailoverPlans {
    private static final Membership THREE = Membership.ofVoters(1, 2, 3);

    private FailoverPlans() {}

    static List<Plan> all() {
        final Membership withWitness = MembershipChanger.apply(
                Membership.ofVoters(1, 2), MembershipChange.of(MembershipChange.Operation.ADD_WITNESS, 3));
        final List<Event> resting = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            resting.add(new Event(Kind.ALLOW_REST, id, 0));
        }
        resting.add(new Event(Kind.BEAT, 1, 0));
        return List.of(
                firewall("one", Map.of(Kind.REFUSED, 1, Kind.PROPOSE, 1, Kind.DUPLICATE, 1)),
                firewall("all", Map.of(Kind.REFUSED, 2, Kind.LEASE_READ, 2)),
                firewall("expiry", Map.of(Kind.REFUSED, 2, Kind.LEASE_READ, 1, Kind.TICK, 4), takeLease()),
                firewall("restart", Map.of(Kind.REFUSED, 2, Kind.LEASE_READ, 1), lateHeartbeat()),
                kill("backlog", THREE, List.of(new Event(Kind.BACKLOG, 2, 0))),
                kill("witness", withWitness, List.of()),
                kill("rest", THREE, resting));
    }

    /** Node 2 confirms a lease, and node 3 knows nothing of it. */
    private static Event[] takeLease() {
        return new Event[] {
            new Event(Kind.LEASE_READ, 1, 0), new Event(Kind.DELIVER, 2, 1), new Event(Kind.DELIVER, 1, 2)
        };
    }

    /** Node 2 confirms a lease. It then restarts, while a heartbeat from before that lease is still on its way. */
    private static Event[] lateHeartbeat() {
        return new Event[] {
            new Event(Kind.BEAT, 1, 0),
            new Event(Kind.LEASE_READ, 1, 0),
            new Event(Kind.OVERTAKE, 2, 1),
            new Event(Kind.DELIVER, 1, 2),
            new Event(Kind.CRASH, 2, 0)
        };
    }

    private static Plan firewall(final String topic, final Map<Kind, Integer> budget, final Event... more) {
        final List<Event> prologue = allowAll();
        prologue.addAll(List.of(more));
        final boolean reorders = prologue.stream().anyMatch(event -> event.kind() == Kind.OVERTAKE);
        return new Plan(
                "firewall-" + topic, 3, THREE, List.of(), true, prologue, false, reorders, 2, true, true, budget);
    }

    private static Plan kill(final String topic, final Membership members, final List<Event> more) {
        final List<Event> prologue = allowAll();
        prologue.addAll(more);
        final Map<Kind, Integer> budget = Map.of(Kind.KILL, 1, Kind.REFUSED, 2, Kind.PROPOSE, 1);
        // A witness may be ahead of the other voter. The group then needs its last leader.
        return new Plan(
                "kill-" + topic,
                3,
                members,
                List.of(),
                true,
                prologue,
                true,
                false,
                Integer.MAX_VALUE,
                true,
                true,
                members.witnessMask() == 0 ? budget : Map.of(Kind.KILL, 1, Kind.REFUSED, 2));
    }

    private static List<Event> allowAll() {
        return new ArrayList<>(IntStream.rangeClosed(1, 3)
                .mapToObj(id -> new Event(Kind.ALLOW_FAILOVER, id, 0))
                .toList());
    }

    /** Checks the properties that these plans have beyond those of Raft. */
    static void check(final Plan plan, final World world) {
        if (plan.budgetOf(Kind.REFUSED) == 1) {
            for (int id = 1; id <= plan.nodes(); id++) {
                Violation.unless(world.node(id).raft().term() <= 1, "needless election: node %d begins a term", id);
            }
        }
        if (world.spent(Kind.KILL) == 1 && world.spent(Kind.REFUSED) == 2 && world.anyProgress() == null) {
            final ExploredNode winner = world.node(world.node(2).raft().isLeader() ? 2 : 3);
            Violation.unless(
                    winner.raft().isLeader() && winner.raft().term() == 2,
                    "slow failover: the election needs a timeout");
            Violation.unless(
                    !winner.hasBacklog() || world.spent(Kind.PROPOSE) > 0,
                    "slow failover: node %d wins although it still applies its log",
                    winner.id());
        }
    }
}
