package io.balsa.client.hosts;

import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the size and the load of each group, from one survey to the next. Both are smoothed, so that a short peak moves nothing.
 *
 * <p>Threading: one thread at a time.
 */
public final class GroupWeights {
    /** @param load entries and queries per second, on all replicas together; negative before the second survey of the group */
    record Weight(double bytes, double load) {}

    private static final Weight UNKNOWN = new Weight(0, -1);

    /** The share of the newest measurement in a load. */
    private static final double NEW_LOAD = 0.4;

    /** What remains of a size after a survey. A group shrinks with each snapshot and then grows again, so its peak counts. */
    private static final double KEPT_BYTES = 0.99;

    private static final long BRIEF_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int BRIEFS = 20;

    private Map<Integer, Weight> weights = Map.of();
    private @Nullable HostSurvey last;

    /** Measures for two seconds, or only briefly if all groups are idle. An interrupt shortens the time. */
    public static GroupWeights measure(final Supplier<HostSurvey> surveys) {
        final HostSurvey first = surveys.get();
        ToolEnvironment.current().sleep(BRIEF_NS);
        final GroupWeights brief = new GroupWeights().add(first).add(surveys.get());
        if (brief.weights.values().stream().noneMatch(weight -> weight.load > 0)) {
            return brief;
        }
        for (int i = 1; i < BRIEFS; i++) {
            ToolEnvironment.current().sleep(BRIEF_NS);
        }
        return new GroupWeights().add(first).add(surveys.get());
    }

    /** Takes in the next survey, and returns this object. */
    public GroupWeights add(final HostSurvey survey) {
        final HostSurvey before = last == null ? survey : last;
        final long passedMs = survey.hosts().values().stream()
                .mapToLong(host -> host.uptimeMs()
                        - before.hosts().getOrDefault(host.hostId(), host).uptimeMs())
                .max()
                .orElse(0);
        final Map<Integer, Weight> next = new HashMap<>();
        survey.groups().forEach((id, replicas) -> {
            final Weight old = weights.getOrDefault(id, UNKNOWN);
            final List<ReplicaReport> earlier = before.groups().get(id);
            final double rate =
                    earlier == null || passedMs <= 0 ? old.load : requests(earlier, replicas) * 1e3 / passedMs;
            next.put(
                    id,
                    new Weight(
                            Math.max((double) replicas.get(0).sizeBytes(), old.bytes * KEPT_BYTES),
                            old.load < 0 ? rate : old.load + NEW_LOAD * (rate - old.load)));
        });
        weights = next;
        last = survey;
        return this;
    }

    private static long requests(final List<ReplicaReport> before, final List<ReplicaReport> now) {
        // An empty replica does not know how long the log was.
        final long committed = before.get(0).commitIndex();
        long count = committed == 0 ? 0 : Math.max(0, now.get(0).commitIndex() - committed);
        for (final ReplicaReport replica : now) {
            for (final ReplicaReport earlier : before) {
                count += earlier.hostId() == replica.hostId()
                        ? Math.max(0, replica.queryCount() - earlier.queryCount())
                        : 0;
            }
        }
        return count;
    }

    Weight of(final int groupId) {
        final Weight weight = weights.getOrDefault(groupId, UNKNOWN);
        return new Weight(weight.bytes, Math.max(0, weight.load));
    }
}
