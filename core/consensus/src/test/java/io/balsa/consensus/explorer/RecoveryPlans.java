package io.balsa.consensus.explorer;

import io.balsa.consensus.explorer.Event.Kind;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Plans for nodes that have lost data, or that run different releases. */
final class RecoveryPlans {
    private static final Membership THREE = Membership.ofVoters(1, 2, 3);

    private RecoveryPlans() {}

    static List<Plan> all() {
        return List.of(
                mixed(),
                report(),
                emptied(),
                snapshot(),
                stamps(),
                origins(),
                transfer(),
                rivals(),
                mark(),
                rejoin(),
                rejoinVoter());
    }

    /** Node 4 becomes a learner, loses its disk, and is promoted again. It needs only two of the three voters to rejoin. */
    private static Plan rejoin() {
        final int demotion = Changes.numberOf(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 4));
        final List<Event> prologue = new ArrayList<>(List.of(new Event(Kind.CHANGE, 1, demotion)));
        // Node 3 misses the change, and still counts on the vote of node 4.
        Plan.addExchange(1, 2, prologue);
        Plan.addExchange(1, 4, prologue);
        return rejoining("rejoin", Membership.ofVoters(1, 2, 3, 4), prologue, Map.of(Kind.CHANGE, 1, Kind.CAMPAIGN, 1));
    }

    /** Node 4 forgets its vote for node 5. With fewer than five voters, a majority without node 4 would be all the others. */
    private static Plan rejoinVoter() {
        final List<Event> prologue = new ArrayList<>(List.of(new Event(Kind.CAMPAIGN, 5, 0)));
        Plan.addExchange(5, 4, prologue);
        return rejoining("rejoin-voter", Membership.ofVoters(1, 2, 3, 4, 5), prologue, Map.of(Kind.PROPOSE, 1));
    }

    /** After the prologue, node 4 loses its disk, and asks node 1 to rejoin. All other voters but one confirm node 1. */
    private static Plan rejoining(
            final String name, final Membership members, final List<Event> prologue, final Map<Kind, Integer> budget) {
        final int nodes = members.memberCount();
        for (int nodeId = 1; nodeId <= nodes; nodeId++) {
            prologue.add(new Event(Kind.ALLOW_REJOIN, nodeId, 0));
        }
        prologue.add(new Event(Kind.LOSE_DISK, 4, 0));
        prologue.add(new Event(Kind.BEAT, 1, 0));
        Plan.addExchange(1, 4, prologue);
        for (int voterId = 2; voterId <= nodes - 2; voterId++) {
            Plan.addExchange(1, voterId, prologue);
        }
        final List<MembershipChange> changes = List.of(MembershipChange.of(MembershipChange.Operation.ADD_VOTER, 4));
        return new Plan(name, nodes, members, changes, true, prologue, false, false, 1, false, false, budget);
    }

    /** The cluster was started twice, and node 3 is empty. */
    private static Plan origins() {
        return cold(
                "origins",
                THREE,
                Map.of(Kind.CAMPAIGN, 2, Kind.TIMEOUT, 1),
                restore(1, OldDisk.COMMITTED),
                restore(2, OldDisk.SECOND_START),
                restore(3, OldDisk.EMPTY));
    }

    /** Like {@link #origins}, but a leader hands over to any node. */
    private static Plan transfer() {
        return cold(
                "transfer",
                THREE,
                Map.of(Kind.CAMPAIGN, 1, Kind.TRANSFER_WITHOUT_TAIL, 1),
                origins().prologue().toArray(Event[]::new));
    }

    /** Nodes 1 and 2 both lead term 2, with different origins. Node 3 has elected both, and was emptied in between. */
    private static Plan rivals() {
        final List<Event> prologue =
                new ArrayList<>(List.of(restore(1, OldDisk.FIRST_TERM), restore(2, OldDisk.OTHER_FIRST_TERM)));
        for (int leaderId = 1; leaderId <= 2; leaderId++) {
            prologue.add(restore(3, OldDisk.EMPTY));
            prologue.add(new Event(Kind.CAMPAIGN, leaderId, 0));
            Plan.addExchange(leaderId, 3, prologue);
        }
        return cold(
                "rivals",
                THREE,
                Map.of(Kind.TIMEOUT, 1, Kind.TRANSFER_WITHOUT_TAIL, 1),
                prologue.toArray(Event[]::new));
    }

    /** Node 1 marks a membership. Its log then goes back to a copy with an entry that was never committed. */
    private static Plan mark() {
        final List<Event> prologue = new ArrayList<>(Plan.DIVIDED);
        prologue.add(new Event(Kind.COPY_LOG, 1, 0));
        final List<MembershipChange> changes = List.of(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 2));
        final Map<Kind, Integer> budget =
                Map.of(Kind.CHANGE, 1, Kind.TIMEOUT, 1, Kind.CRASH, 1, Kind.REVERT_LOG, 1, Kind.REPAIR_LOG, 1);
        return new Plan("mark", 3, THREE, changes, true, prologue, false, false, 1, false, false, budget);
    }

    /** Nodes 1 and 2 have both led term 2, because node 3 has forgotten its vote. */
    private static Plan stamps() {
        return cold(
                "stamps",
                THREE,
                Map.of(Kind.CAMPAIGN, 2),
                restore(1, OldDisk.FIRST_LEADER),
                restore(2, OldDisk.SECOND_LEADER),
                restore(3, OldDisk.FIRST_TERM));
    }

    /** Like {@link #origins}, but a snapshot of the first log arrives at any time. */
    private static Plan snapshot() {
        return cold(
                "snapshot",
                THREE,
                Map.of(Kind.CAMPAIGN, 2, Kind.INSTALL, 1),
                origins().prologue().toArray(Event[]::new));
    }

    /** The initial members have lost their disks. Node 3 has joined later, and has the log. It reaches only node 1, a candidate. */
    private static Plan emptied() {
        final OldDisk kept = OldDisk.COMMITTED;
        return cold(
                "emptied",
                Membership.ofVoters(1, 2),
                Map.of(Kind.CAMPAIGN, 2, Kind.TIMEOUT, 4),
                restore(3, kept),
                new Event(Kind.CAMPAIGN, 1, 0),
                new Event(Kind.MEET, 1, kept.ordinal()));
    }

    /** Nodes 1 and 2 have committed an old entry in a new term. Node 3 has that entry, but does not know the term. */
    private static Plan report() {
        final List<Event> prologue = new ArrayList<>();
        for (int nodeId = 1; nodeId <= 3; nodeId++) {
            prologue.add(restore(nodeId, OldDisk.FIRST_LEADER));
        }
        prologue.add(new Event(Kind.CAMPAIGN, 1, 0));
        // One exchange for the vote, and one for the first entry of the term.
        for (final int sender : new int[] {1, 2, 1, 2}) {
            prologue.add(new Event(Kind.PERSIST, sender, 0));
            prologue.add(new Event(Kind.DELIVER, 3 - sender, sender));
        }
        final Map<Kind, Integer> budget = Map.of(Kind.CAMPAIGN, 1, Kind.PROPOSE, 1, Kind.CRASH, 1);
        return new Plan("report", 3, THREE, List.of(), false, prologue, true, false, 1, false, false, budget);
    }

    /** The followers run a release that does not respect leases. */
    private static Plan mixed() {
        final List<Event> prologue = List.of(
                new Event(Kind.IGNORE_LEASES, 2, 0),
                new Event(Kind.IGNORE_LEASES, 3, 0),
                new Event(Kind.FORBID_LEASE, 1, 0));
        final Map<Kind, Integer> budget = Map.of(Kind.CAMPAIGN, 1, Kind.LEASE_READ, 2);
        return new Plan("mixed", 3, THREE, List.of(), true, prologue, false, false, 1, true, false, budget);
    }

    private static Event restore(final int nodeId, final OldDisk disk) {
        return new Event(Kind.RESTORE, nodeId, disk.ordinal());
    }

    private static Plan cold(
            final String name, final Membership membership, final Map<Kind, Integer> budget, final Event... prologue) {
        return new Plan(
                name, 3, membership, List.of(), false, List.of(prologue), false, false, 1, false, false, budget);
    }
}
