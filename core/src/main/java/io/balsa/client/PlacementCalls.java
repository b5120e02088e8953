package io.balsa.client;

import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.PlacementMarks;
import java.util.List;
import java.util.function.Consumer;

/** The calls with which {@link HostAdmin} steers placement. Threading: the calls block. */
final class PlacementCalls {
    private static final int JOINS_PER_LINE = 100;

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
        mark(PlacementMarks.PAUSE, isPaused);
        if (survey.silentHosts().size() >= survey.hosts().size()) {
            throw new ClientException("half of the hosts do not answer, and may not learn of this in time: "
                    + survey.silentHosts() + "; repeat it when they answer");
        }
    }

    /** Sets or clears a mark on all hosts that answer and have placement. The acting host passes it on to the others. */
    void mark(final int key, final boolean isSet) {
        PlacementMarks marks = PlacementMarks.NONE;
        for (final int hostId : placingIds) {
            marks = marks.merge(
                    PlacementMarks.decode(calls.change(survey, hostId, PlacementMarks.NONE.call(0))), any -> true);
        }
        for (final int hostId : placingIds) {
            calls.change(survey, hostId, marks.with(key, isSet).call(0));
        }
    }

    /** Returns the number of replicas that it has started. */
    int readmit(final int hostId, final Consumer<String> progress) {
        HostCalls.addressOf(survey, hostId);
        mark(hostId, false);
        // Only a leader proves that the group still exists, and knows its members.
        final List<HostCall> joins = calls.survey(0, Integer.MAX_VALUE).groups().values().stream()
                .filter(replicas -> replicas.stream().noneMatch(replica -> replica.hostId() == hostId))
                .map(replicas -> replicas.get(0))
                .filter(first -> first.isLeader() && first.hasMember(hostId))
                .map(HostCall::join)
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
