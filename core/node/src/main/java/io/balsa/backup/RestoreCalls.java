package io.balsa.backup;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostCalls;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.RestoreCall;
import io.balsa.client.hosts.RestoreCall.Step;
import io.balsa.client.hosts.RestoreMark;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.log.state.Origin;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.agrona.CloseHelper;

/**
 * The {@link RestoreCall}s of one run for one group. The run first claims the group on all hosts. A later run takes the claims over, so an
 * interrupted run blocks nothing, and two runs never both change the group.
 *
 * <p>Threading: one owner, which may share the calls with its workers.
 */
final class RestoreCalls implements AutoCloseable {
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(2);

    final int groupId;

    private final ToolEnvironment tools = ToolEnvironment.current();
    private final long token = tools.nextRandom();
    private final SortedMap<Integer, RestoreMark> marks = new TreeMap<>();
    private final Set<Integer> claimedIds = new TreeSet<>();
    private final HostCalls calls;
    private final Consumer<String> notes;
    private HostSurvey hosts = new HostSurvey(List.of(), List.of());
    private volatile long toldNs = tools.nanoTime();

    RestoreCalls(final ClientConfig config, final int groupId, final Consumer<String> notes) {
        if (groupId < 0) {
            throw new IllegalArgumentException("not a group id: groupId=" + groupId + "; ids begin at 0");
        }
        this.groupId = groupId;
        this.notes = notes;
        calls = new HostCalls(config);
    }

    /** Claims the group on all hosts that answer, and returns a survey that no earlier run can outdate. */
    HostSurvey claim() {
        hosts = survey();
        for (final int hostId : hosts.hosts().keySet()) {
            marks.put(hostId, RestoreMark.decode(send(hostId, call(Step.CLAIM))));
            claimedIds.add(hostId);
        }
        final HostSurvey survey = survey();
        if (!survey.hosts().keySet().equals(claimedIds)) {
            throw new ClientException("a host has started or stopped meanwhile: hosts before=" + claimedIds + ", now="
                    + survey.hosts().keySet() + "; try again");
        }
        return survey;
    }

    /** Fails if another run has claimed any host. Of two runs that have each lost a host, neither may go on. */
    void checkClaims() {
        claimedIds.forEach(hostId -> send(hostId, call(Step.CHECK)));
    }

    /** Returns whether a host proves that its restored replica has got no command. A host of an older release proves nothing. */
    boolean lacksCommands(final int hostId) {
        return send(hostId, call(Step.CHECK, 0, RestoreCall.FOR_COMMANDS, List.of())).length > 0;
    }

    HostSurvey survey() {
        return calls.survey(groupId, groupId, Set.of());
    }

    HostSurvey surveyAll() {
        return calls.survey(0, Integer.MAX_VALUE, Set.of());
    }

    /** Returns what a host had when it was claimed. Fails for a host that does not answer. */
    RestoreMark markOf(final int hostId) {
        HostCalls.addressOf(hosts, hostId);
        return Objects.requireNonNull(marks.get(hostId));
    }

    boolean answers(final int hostId) {
        return claimedIds.contains(hostId);
    }

    /** Describes each host that did not answer, including those that no survey asks any longer. */
    List<String> missingHosts() {
        return hosts.silentHosts();
    }

    Collection<RestoreMark> marks() {
        return marks.values();
    }

    /** Returns the origin of the newest group that has or had the id, or {@link Origin#NONE}. */
    Origin newestOrigin(final List<ReplicaReport> replicas) {
        return LongStream.concat(
                        replicas.stream().mapToLong(ReplicaReport::logOrigin),
                        marks.values().stream().mapToLong(RestoreMark::origin))
                .mapToObj(this::originOf)
                .reduce(Origin.NONE, (newest, other) -> !newest.isKnown() || other.replaces(newest) ? other : newest);
    }

    /** Returns the origin with this number, as far as the marks show it. They lack its index. */
    Origin originOf(final long number) {
        final long term = marks.values().stream()
                .filter(mark -> mark.origin() == number)
                .mapToLong(RestoreMark::originTerm)
                .reduce(0, Math::max);
        return new Origin(number, 0, term);
    }

    Duration timeout() {
        return calls.timeout();
    }

    RestoreCall call(final Step step) {
        return call(step, 0, 0, List.of());
    }

    RestoreCall call(final Step step, final long number, final long position, final List<Integer> memberIds) {
        return new RestoreCall(step, groupId, token, number, position, memberIds, new byte[0]);
    }

    /** Waits until the host has completed a step, and returns its result. */
    byte[] send(final int hostId, final RestoreCall call) {
        return calls.send(
                hosts,
                hostId,
                call.encode(),
                () -> tell(() -> "host " + hostId + " " + call.step().activity() + " ..."));
    }

    /** Reports progress, unless the last report is recent. */
    void tell(final Supplier<String> text) {
        if (tools.nanoTime() - toldNs >= TELL_NS) {
            toldNs = tools.nanoTime();
            notes.accept(text.get());
        }
    }

    @Override
    public void close() {
        try (calls) {
            for (final int hostId : claimedIds) {
                // A host that misses this call deletes the files of the run after some minutes.
                CloseHelper.quietClose(() -> send(hostId, call(Step.RELEASE)));
            }
        }
    }
}
