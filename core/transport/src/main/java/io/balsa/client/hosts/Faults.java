package io.balsa.client.hosts;

import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.Impairment.Cause;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.Hashing;
import org.agrona.collections.IntIntPredicate;
import org.agrona.collections.LongHashSet;

/** The faults that a plan works around: failed moves, lost replicas, and cut links. */
public final class Faults {
    public static final Faults NONE = new Faults(new HostSurvey(Set.of(), List.of()), Targets.Failures.NONE);

    /** The other causes are no fault of the replica's host. */
    private static final Set<Cause> OWN_CAUSES =
            Set.of(Cause.FAILED, Cause.FULL_DISK, Cause.SLOW_STATE_MACHINE, Cause.STALLED_DISK);

    private final LongHashSet cuts = new LongHashSet();
    private final Set<Integer> avoidedIds;
    private final Map<Targets.Move, Boolean> failedMoves;
    private final IntIntPredicate awaitsLearner;
    private final long lastingMs;

    /** For a plan in which only an operator lets hosts leave. */
    public Faults(final HostSurvey survey, final Targets.Failures failures) {
        this(survey, failures, Set.of(), (groupId, hostId) -> false, Long.MAX_VALUE);
    }

    /**
     * @param missedIds hosts that most others miss. They get no replicas, and their silence is no cut link
     * @param awaitsLearner gets a group and a host; returns whether that host is away, and its learner must stay until it returns
     * @param lastingMs time after which an impaired replica counts as lost, and a silent link as cut
     */
    public Faults(
            final HostSurvey survey,
            final Targets.Failures failures,
            final Set<Integer> missedIds,
            final IntIntPredicate awaitsLearner,
            final long lastingMs) {
        this.awaitsLearner = awaitsLearner;
        this.lastingMs = lastingMs;
        failedMoves = failures.failedMoves();
        avoidedIds = new HashSet<>(missedIds);
        avoidedIds.addAll(failures.avoidedIds());
        survey.hosts().forEach((id, host) -> {
            final PlacementReport report = host.placement();
            final Map<Integer, Long> missedMs = report == null ? null : report.missedMs();
            if (missedMs != null && !missedIds.contains(id)) {
                missedMs.entrySet().stream()
                        .filter(other -> other.getValue() >= lastingMs && !missedIds.contains(other.getKey()))
                        .forEach(other -> cuts.add(link(id, other.getKey())));
            }
        });
    }

    private static long link(final int hostId, final int otherId) {
        return Hashing.compoundKey(Math.min(hostId, otherId), Math.max(hostId, otherId));
    }

    boolean isCut(final int hostId, final int otherId) {
        return !cuts.isEmpty() && cuts.contains(link(hostId, otherId));
    }

    boolean avoids(final int groupId, final int hostId) {
        return (!failedMoves.isEmpty() && failedMoves.getOrDefault(new Targets.Move(groupId, hostId), false));
    }

    boolean avoids(final int hostId) {
        return avoidedIds.contains(hostId);
    }

    boolean awaitsLearner(final int groupId, final int hostId) {
        return awaitsLearner.test(groupId, hostId);
    }

    boolean hasFailed(final int groupId, final int hostId) {
        return failedMoves.containsKey(new Targets.Move(groupId, hostId));
    }

    /** If the leader is impaired too, the cause is probably in the group, and would follow it to another host. */
    boolean isLost(final ReplicaReport replica, final ReplicaReport leader) {
        final Impairment impairment = replica.impairment();
        return impairment != null
                && OWN_CAUSES.contains(impairment.cause())
                && impairment.durationMs() >= lastingMs
                && isFit(leader);
    }

    /** A full state would be just as full on another host. */
    static boolean isFit(final ReplicaReport replica) {
        final Impairment impairment = replica.impairment();
        return impairment == null || impairment.cause() == Cause.FULL_STATE;
    }

    /** Returns whether a replica cannot be deleted now. */
    static boolean hangs(final ReplicaReport replica) {
        final Impairment impairment = replica.impairment();
        return impairment != null
                && (impairment.cause() == Cause.STALLED_DISK || impairment.cause() == Cause.SLOW_STATE_MACHINE);
    }
}
