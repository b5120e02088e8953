package io.balsa.simulation.groups;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.client.HostSurvey;
import io.balsa.client.SteppedAdmin;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.log.LogRange;
import io.balsa.log.ReplicaLog;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.cluster.SimCluster;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Judges the lives of the groups on hosts without restores. A backup takes the groups of a survey, and is complete if no host is silent. So a
 * group that such a survey leaves out must commit no later command.
 *
 * <p>Threading: one thread.
 */
public final class LifeJudge {
    public static final String ONE_GROUP = "one group for each id";
    public static final String SAVED = "what takes writes is in the backup";

    private static final long LOOK_NS = 200_000_000;

    private final SimCluster cluster;
    private final Map<Integer, Long> origins = new HashMap<>();
    /** The last index of each group at the first survey that has left it out. */
    private final Map<Integer, Long> omittedIndexes = new HashMap<>();

    public LifeJudge(final SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Looks now, and from now on. */
    public void run() {
        cluster.scheduler().after(LOOK_NS, this::run);
        final SortedMap<Integer, SteppedHost> hosts = new TreeMap<>();
        cluster.machines().stream()
                .filter(machine -> machine.host() != null)
                .forEach(machine -> hosts.put(machine.nodeId(), machine.host()));
        // A host may be in the middle of a cycle while an event lets time pass.
        if (hosts.isEmpty() || cluster.scheduler().isPassing()) {
            return;
        }
        final HostSurvey survey = new SteppedAdmin(
                        new TreeSet<>(hosts.keySet()),
                        (id, call) ->
                                Objects.requireNonNull(hosts.get(id)).ask(call).join())
                .survey();
        final Map<Integer, Long> omittedNow = new HashMap<>();
        hosts.forEach((hostId, host) -> {
            for (final int groupId : host.host().groups()) {
                final ReplicaView replica = host.replica(groupId);
                if (replica != null) {
                    check(groupId, hostId, replica);
                    if (!survey.groups().containsKey(groupId)) {
                        omittedNow.merge(groupId, replica.raft().lastIndex(), Math::max);
                    }
                }
            }
        });
        if (hosts.size() == cluster.machines().size()) {
            omittedNow.forEach(omittedIndexes::putIfAbsent);
        }
    }

    private void check(final int groupId, final int hostId, final ReplicaView replica) {
        final long origin = replica.replica().local().origin().committedNumber();
        require(
                origin == 0 || origin == origins.computeIfAbsent(groupId, _ -> origin),
                ONE_GROUP,
                "a second group was founded: group=%d, node=%d",
                groupId,
                hostId);
        final Long omittedIndex = omittedIndexes.get(groupId);
        if (omittedIndex == null) {
            return;
        }
        final ReplicaLog log = replica.replica().local().log();
        final LogRange range = new LogRange();
        for (long index = Math.max(omittedIndex + 1, log.firstIndex()); index <= replica.appliedIndex(); index++) {
            log.map(index, 1, 1, range);
            require(
                    EntryFrame.type(range.buffer(), range.offset()) != EntryType.COMMAND,
                    SAVED,
                    "a complete survey has left out group=%d, which then applies index=%d on node=%d",
                    groupId,
                    index,
                    hostId);
        }
    }
}
