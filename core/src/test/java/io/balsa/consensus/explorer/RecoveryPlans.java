package io.balsa.consensus.explorer;

import io.balsa.consensus.explorer.Event.Kind;
import io.balsa.consensus.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Plans for three nodes that have lost data, or that run different releases. */
final class RecoveryPlans {
    private static final Membership THREE = Membership.ofVoters(1, 2, 3);

    private RecoveryPlans() {}

    static List<Plan> all() {
        return List.of(mixed(), report(), emptied(), snapshot(), stamps(), origins());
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

    /** The initial members have lost their disks. Node 3 has joined later, and has the log. */
    private static Plan emptied() {
        final OldDisk kept = OldDisk.COMMITTED;
        return cold(
                "emptied",
                Membership.ofVoters(1, 2),
                Map.of(Kind.CAMPAIGN, 2, Kind.TIMEOUT, 4),
                restore(3, kept),
                new Event(Kind.MEET, 1, kept.ordinal()),
                new Event(Kind.MEET, 2, kept.ordinal()));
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
