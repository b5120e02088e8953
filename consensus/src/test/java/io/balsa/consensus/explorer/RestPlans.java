package io.balsa.consensus.explorer;

import io.balsa.consensus.explorer.Event.Kind;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Plans for a group that rests. Each begins after the leader has sent its requests to rest. An expired timer is a proposal. */
final class RestPlans {
    private static final List<Event> PROLOGUE = List.of(
            new Event(Kind.ALLOW_REST, 1, 0),
            new Event(Kind.ALLOW_REST, 2, 0),
            new Event(Kind.ALLOW_REST, 3, 0),
            new Event(Kind.BEAT, 1, 0));

    private RestPlans() {}

    static List<Plan> all() {
        return List.of(
                plan("rest-work", false, Map.of(Kind.BEAT, 1, Kind.PROPOSE, 1, Kind.CLOG, 2)),
                plan("rest-reads", false, Map.of(Kind.BEAT, 1, Kind.READ, 1, Kind.FOLLOWER_READ, 1, Kind.CLOG, 1)),
                plan("rest-links", false, Map.of(Kind.BEAT, 2, Kind.CUT, 1, Kind.SILENCE, 2)),
                plan("rest-leaders", false, Map.of(Kind.BEAT, 1, Kind.TRANSFER, 1, Kind.CAMPAIGN, 1)),
                plan("rest-members", false, Map.of(Kind.BEAT, 1, Kind.CHANGE, 1, Kind.STEP_DOWN, 1, Kind.CLOG, 2)),
                plan("rest-loss", false, Map.of(Kind.BEAT, 2, Kind.CRASH, 1, Kind.LOSE_DISK, 1)),
                plan(
                        "rest-early",
                        true,
                        Map.of(Kind.REST_EARLY, 2, Kind.BEAT, 1, Kind.PROPOSE, 1, Kind.LEASE_READ, 1, Kind.CLOG, 1)),
                lease());
    }

    /** The resting leader is cut off without noticing. Its lease runs out while the followers wake up and time out. */
    private static Plan lease() {
        return plan(
                "rest-lease",
                true,
                Map.of(Kind.TICK, 2 * Plan.ELECTION_TICKS, Kind.SILENCE, 2, Kind.LEASE_READ, 1),
                new Event(Kind.DELIVER, 2, 1),
                new Event(Kind.DELIVER, 3, 1),
                new Event(Kind.CLOG, 1, 2),
                new Event(Kind.CLOG, 1, 3),
                new Event(Kind.CLOG, 2, 1),
                new Event(Kind.CLOG, 3, 1));
    }

    private static Plan plan(
            final String name, final boolean leases, final Map<Kind, Integer> budget, final Event... more) {
        final List<Event> prologue =
                Stream.concat(PROLOGUE.stream(), Stream.of(more)).toList();
        final List<MembershipChange> changes =
                List.of(MembershipChange.builder().remove(3).build());
        return new Plan(
                name,
                3,
                Membership.ofVoters(1, 2, 3),
                changes,
                true,
                prologue,
                false,
                false,
                Integer.MAX_VALUE,
                leases,
                leases,
                budget);
    }
}
