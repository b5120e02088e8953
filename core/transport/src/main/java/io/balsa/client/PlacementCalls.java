package io.balsa.client;

import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.PlacementMarks;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The calls with which {@link HostAdmin} steers placement, and changes the inventory. Threading: the calls block. */
final class PlacementCalls {
    private static final int JOINS_PER_LINE = 100;
    private static final int LOOK_MS = 5;
    private static final int LOOKS_AFTER_MAJORITY = 100;

    private final HostCalls calls;
    private final HostSurvey survey;
    private final List<Integer> placingIds;

    PlacementCalls(final HostCalls calls) {
        this.calls = calls;
        survey = calls.survey(0, 0);
        placingIds = survey.hosts().values().stream()
                .filter(host -> host.placement() != null)
                .map(HostStatus::hostId)
                .toList();
    }

    void pause(final boolean isPaused) {
        if (placingIds.isEmpty()) {
            throw new ClientException("placement is off on all hosts that answer: hosts="
                    + survey.hosts().keySet() + "; to turn it on, set placement=1");
        }
        if (2 * mark(PlacementMarks.PAUSE, isPaused)
                <= placingIds.size() + survey.silentHosts().size()) {
            throw new ClientException("half of the hosts do not answer, and may not learn of this in time: "
                    + survey.silentHosts() + "; repeat it when they answer");
        }
    }

    /**
     * Sets or clears a mark on the hosts that answer and have placement, and returns how many have stored it. A majority of them is enough,
     * because the acting host passes the mark on. So a full or stalled disk does not hold this up.
     */
    int mark(final int key, final boolean isSet) {
        PlacementMarks marks = PlacementMarks.NONE;
        for (final int hostId : placingIds) {
            marks = marks.merge(
                    PlacementMarks.decode(calls.change(survey, hostId, new HostCall.Mark(PlacementMarks.NONE, 0))),
                    any -> true);
        }
        return store(calls, survey, placingIds, new HostCall.Mark(marks.with(key, isSet), 0));
    }

    /** Stores the changes to the inventory of a survey. A majority is enough, because each survey merges all copies. */
    static void record(final HostCalls calls, final HostSurvey survey, final Inventory changed) {
        changed.callsFor(survey.inventory()).forEach(call -> store(calls, survey, survey.keeperIds(), call));
    }

    private static int store(
            final HostCalls calls, final HostSurvey survey, final Collection<Integer> hostIds, final HostCall call) {
        final List<CompletableFuture<byte[]>> writes = hostIds.stream()
                .map(hostId -> calls.beginChange(survey, hostId, call))
                .toList();
        for (int looksLeft = LOOKS_AFTER_MAJORITY;
                looksLeft > 0 && !writes.stream().allMatch(CompletableFuture::isDone); ) {
            HostCalls.pause(LOOK_MS);
            looksLeft -= 2 * storedCount(writes) > writes.size() ? 1 : 0;
        }
        if (2 * storedCount(writes) <= writes.size()) {
            writes.forEach(HostCalls::await);
        }
        return storedCount(writes);
    }

    private static int storedCount(final List<CompletableFuture<byte[]>> writes) {
        return (int) writes.stream()
                .filter(write -> write.isDone() && !write.isCompletedExceptionally())
                .count();
    }

    /** Returns the number of replicas that it has started. */
    int readmit(final int hostId, final Consumer<String> progress) {
        HostCalls.addressOf(survey, hostId);
        mark(hostId, false);
        record(calls, survey, survey.inventory().withDrain(hostId, false));
        // Only a leader proves that the group still exists, and knows its members.
        final List<HostCall.Join> joins = calls.survey(0, Integer.MAX_VALUE).groups().values().stream()
                .filter(replicas -> replicas.stream().noneMatch(replica -> replica.hostId() == hostId))
                .map(replicas -> replicas.get(0))
                .filter(first -> first.isLeader() && first.hasMember(hostId))
                .map(HostCall.Join::of)
                .toList();
        for (int count = 1; count <= joins.size(); count++) {
            calls.change(survey, hostId, joins.get(count - 1));
            if (count % JOINS_PER_LINE == 0) {
                progress.accept("replicas started=" + count + " of " + joins.size());
            }
        }
        return joins.size();
    }
}
