package io.balsa.ranges.faults;

import static io.balsa.ranges.Texts.bytes;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.ranges.RangeStatus;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.protocol.Route;
import io.balsa.rig.Background;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Gives the store reasons to split and merge the ranges in use, moves their replicas, and counts what it sees of that. Large values come and
 * go between the accounts and the lists, and one host after the other is emptied.
 *
 * <p>Threading: the thread of the run. The large values and the moves have a thread each.
 */
final class Reshaper {
    static final int SPLIT_BYTES = 32 << 10;

    private static final int FILLERS = 3;
    private static final long FILL_PAUSE_MS = 1_000;
    private static final long MOVE_PAUSE_MS = 5_000;
    private static final long MS_PER_CALL = 50;

    private final RangeStore store;
    private final Journal journal;
    private final HostAdmin admin = HostAdmin.of(ClientConfig.of(HostMachine.ADDRESSES));
    private final Deque<byte[]> fillers = new ArrayDeque<>();
    private final Set<Integer> seenRanges = new HashSet<>();
    private final Map<Integer, List<Integer>> voters = new HashMap<>();
    private final List<CompletableFuture<Void>> threads = new ArrayList<>();
    private volatile boolean isStopped;
    private int ranges;
    private int moves;
    private int drainedId;

    Reshaper(final RangeStore store, final Journal journal) {
        this.journal = journal;
        this.store = store;
    }

    void start(final long seed, final long originNs) {
        final SimRandom places = SimRandom.of(seed, "fillers", 0);
        final SimRandom hosts = SimRandom.of(seed, "moves", 0);
        repeat(
                FILL_PAUSE_MS,
                () -> fill(
                        places.happens(0.5)
                                ? BankWork.keyOf(places.below(BankWork.ACCOUNTS))
                                : ListWork.keyOf(
                                        ListWork.firstActive(originNs) + places.below(2 * ListWork.ACTIVE_LISTS))));
        repeat(MOVE_PAUSE_MS, () -> drain(1 + hosts.below(HostMachine.COUNT)));
    }

    private void repeat(final long pauseMs, final Runnable step) {
        threads.add(Background.run(() -> {
            while (!isStopped) {
                try {
                    step.run();
                } catch (final ClientException expectedDuringFaults) {
                    // The run fails if too few steps succeed.
                }
                // On a slow machine, the steps must leave processor time for the clients.
                final long enoughCalls = journal.succeeded() + pauseMs / MS_PER_CALL;
                Shell.letPass(pauseMs);
                while (!isStopped && journal.succeeded() < enoughCalls) {
                    Shell.letPass(MS_PER_CALL);
                }
            }
        }));
    }

    /** Empties a host, or ends the drain before. Placement then gives that host its share again. */
    private void drain(final int hostId) {
        if (drainedId == 0) {
            drainedId = hostId;
            admin.drain(hostId, line -> {});
        } else {
            admin.readmit(drainedId, line -> {});
            drainedId = 0;
        }
    }

    private void fill(final String neighbour) {
        final byte[] key = bytes(neighbour + "/filler");
        fillers.add(key);
        final byte[] oldest = fillers.size() > FILLERS ? fillers.remove() : key;
        store.run(tx -> {
            tx.delete(oldest);
            tx.put(key, new byte[SPLIT_BYTES]);
            return null;
        });
        ranges();
    }

    void stop() {
        isStopped = true;
    }

    void awaitStop() {
        threads.forEach(CompletableFuture::join);
    }

    /** Returns the ranges of the directory, and counts the changes since the last call. */
    private List<RangeStatus> ranges() {
        final List<RangeStatus> now = store.ranges();
        synchronized (this) {
            now.forEach(range -> seenRanges.add(range.groupId()));
            ranges = now.size();
        }
        return now;
    }

    /** Asks all hosts, and counts the moves since the last call. A restart would hide a replica that has stopped, so it fails the run. */
    HostSurvey survey() {
        final HostSurvey survey = admin.survey();
        survey.groups().forEach((groupId, replicas) -> {
            for (final ReplicaReport replica : replicas) {
                SimViolation.require(!replica.problem().startsWith("stopped by"), "crash", "%s", replica);
            }
            final ReplicaReport leader = replicas.get(0);
            if (leader.isLeader() && !leader.isJoint()) {
                final List<Integer> before =
                        Objects.requireNonNullElse(voters.put(groupId, leader.voters()), leader.firstMembers());
                moves += before.containsAll(leader.voters()) ? 0 : 1;
            }
        });
        return survey;
    }

    /** Returns an empty text if each range answers and has no lock, each group is healthy, and no host keeps a merged range. */
    String problem() {
        final Set<Integer> groupIds = new TreeSet<>(Set.of(Route.REGISTER_GROUP));
        for (final RangeStatus range : ranges()) {
            if (!range.problem().isEmpty() || range.locks() > 0) {
                return "range " + range.groupId() + ": locks=" + range.locks() + ", problem=" + range.problem();
            }
            groupIds.add(range.groupId());
        }
        final HostSurvey survey = survey();
        if (!survey.silentHosts().isEmpty() || !survey.groups().keySet().equals(groupIds)) {
            return "silent=" + survey.silentHosts() + ", groups of the hosts="
                    + survey.groups().keySet() + ", of the directory=" + groupIds;
        }
        return groupIds.stream()
                .filter(groupId -> !survey.problemOf(groupId).isEmpty())
                .map(groupId -> "group " + groupId + ": " + survey.problemOf(groupId))
                .collect(Collectors.joining("; "));
    }

    /** Returns lower bounds, because a range can come and go between two looks. */
    synchronized Map<String, Integer> counts() {
        return new TreeMap<>(Map.of(
                "splits", Math.max(0, seenRanges.size() - 1), "merges", seenRanges.size() - ranges, "moves", moves));
    }
}
