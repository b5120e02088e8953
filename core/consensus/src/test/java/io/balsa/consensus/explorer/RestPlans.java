package io.balsa.consensus.explorer;

import io.balsa.consensus.explorer.Event.Kind;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Plans for a group that rests. Each begins after the leader has sent its requests to rest. An expired timer is a proposal.
 *
 * <p>Each plan exists for plain rests and for lasting rests.
 */
enum RestPlans {
    REST,
    LASTING;

    static List<Plan> all() {
        return Stream.of(values()).flatMap(RestPlans::plans).toList();
    }

    private Stream<Plan> plans() {
        return Stream.of(
                plan("work", false, Map.of(Kind.BEAT, 1, Kind.PROPOSE, 1, Kind.CLOG, 2, Kind.ANNOUNCE, 1)),
                plan("reads", false, Map.of(Kind.BEAT, 1, Kind.READ, 1, Kind.FOLLOWER_READ, 1, Kind.CLOG, 1)),
                plan("links", false, Map.of(Kind.BEAT, 2, Kind.CUT, 1, Kind.SILENCE, 2)),
                plan(
                        "commits",
                        false,
                        Map.of(Kind.PROPOSE, 1, Kind.ANNOUNCE, 2, Kind.SILENCE, 2, Kind.LONG_MESSAGE, 1)),
                plan("leaders", false, Map.of(Kind.BEAT, 1, Kind.TRANSFER, 1, Kind.CAMPAIGN, 1)),
                plan("members", false, Map.of(Kind.BEAT, 1, Kind.CHANGE, 1, Kind.STEP_DOWN, 1, Kind.CLOG, 2)),
                plan("loss", false, Map.of(Kind.BEAT, 2, Kind.CRASH, 1, Kind.LOSE_DISK, 1)),
                plan(
                        "early",
                        true,
                        Map.of(Kind.REST_EARLY, 2, Kind.BEAT, 1, Kind.PROPOSE, 1, Kind.LEASE_READ, 1, Kind.CLOG, 1)),
                lease());
    }

    /** The resting leader is cut off without noticing. Its lease runs out while the followers wake up and time out. */
    private Plan lease() {
        return plan(
                "lease",
                true,
                Map.of(Kind.TICK, 2 * Plan.ELECTION_TICKS, Kind.SILENCE, 2, Kind.LEASE_READ, 1),
                new Event(Kind.DELIVER, 2, 1),
                new Event(Kind.DELIVER, 3, 1),
                new Event(Kind.CLOG, 1, 2),
                new Event(Kind.CLOG, 1, 3),
                new Event(Kind.CLOG, 2, 1),
                new Event(Kind.CLOG, 3, 1));
    }

    private Plan plan(final String topic, final boolean leases, final Map<Kind, Integer> budget, final Event... more) {
        final List<Event> prologue = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            prologue.add(new Event(Kind.ALLOW_REST, id, 0));
            for (int peerId = 1; peerId <= 3 && this == LASTING; peerId++) {
                if (peerId != id) {
                    prologue.add(new Event(Kind.ALLOW_LASTING, id, peerId));
                }
            }
        }
        prologue.add(new Event(Kind.BEAT, 1, 0));
        prologue.addAll(List.of(more));
        final List<MembershipChange> changes =
                List.of(MembershipChange.builder().remove(3).build());
        return new Plan(
                name().toLowerCase(Locale.ROOT) + "-" + topic,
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
