package io.balsa.simulation.scale;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.fault.RunResult;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Gives placement bad hosts. The groups have one, two, three and five voters, with and without a learner. Each seed draws from these faults:
 *
 * <ul>
 *   <li>a new host that cannot load snapshots or hangs while it receives one, and disks and heaps that are nearly full
 *   <li>a host that dies, whose syncs stall, or that crashes again and again; and one cut link
 *   <li>a power cut in the middle of a move, and a caller that asks for the deletion of any replica
 * </ul>
 *
 * <p>{@link WorkingCopies} checks each step. While the faults last, each repair that fits must be made. After them, all groups must serve.
 *
 * <p>Threading: one thread.
 */
public final class TroubleRun {
    private static final String REPAIRS = "placement makes each repair that fits";
    private static final String TRIES = "a bad host gets one group at a time";
    private static final String KEEPS = "placement evicts no healthy host";
    private static final String SERVES = "every group serves its acknowledged writes";

    private static final int FIRST_HOSTS = 5;
    private static final int HOSTS = 7;
    private static final int[] VOTERS = {1, 2, 3, 5};
    private static final int GROUPS = 2 * VOTERS.length;
    private static final int SEGMENT_BYTES = 64 << 10;
    private static final int SNAPSHOT_ENTRIES = 10;
    private static final int REPLACE_MS = 1_000;
    private static final int LOOK_MS = 50;
    private static final int STORM_MS = 3_000;
    private static final int PATIENCE_MS = 30_000;
    private static final long CLIENT_TURN_NS = 5_000_000;

    private enum Fault {
        NONE,
        DEATH,
        STALL,
        CRASH_LOOP
    }

    private final SimRandom random;
    private final List<TroubledHost> hosts = new ArrayList<>();
    private final List<WorkingCopies> groups = new ArrayList<>();
    private final int[] stateBytes = new int[GROUPS];
    private final long[] acknowledged = new long[GROUPS];
    private final Set<Integer> disturbedIds = new HashSet<>();
    private final Set<Integer> cutIds = new HashSet<>();
    private final ScaleCluster cluster;
    private Fault fault = Fault.NONE;
    private int victimId;
    private int powerCutsLeft;
    private boolean isStormy;

    public TroubleRun(final long seed) {
        random = SimRandom.of(seed, "trouble", 0);
        IntStream.range(0, GROUPS).forEach(id -> groups.add(new WorkingCopies(id)));
        IntStream.rangeClosed(1, HOSTS)
                .forEach(id ->
                        hosts.add(new TroubledHost(SimRandom.of(seed, "loads", id), host -> afterCycle(id, host))));
        cluster = new ScaleCluster(seed, FIRST_HOSTS, TroubleRun::settings, this::host, CLIENT_TURN_NS);
    }

    private static NodeConfig.Builder settings(final int id, final NodeConfig.Builder settings) {
        return settings.adminUsers("*")
                .set(NodeSetting.PLACEMENT, 1)
                .set(NodeSetting.PLACEMENT_REPLACE_MS, REPLACE_MS)
                .set(NodeSetting.ELECTION_TICKS, 12)
                .set(NodeSetting.HEARTBEAT_TICKS, 3)
                .set(NodeSetting.SYNC_STALL_MS, 300)
                .set(NodeSetting.APPLY_STALL_MS, 1_000)
                .set(NodeSetting.SEGMENT_BYTES, SEGMENT_BYTES)
                .set(NodeSetting.APPEND_BUFFER_BYTES, SEGMENT_BYTES)
                .set(NodeSetting.SNAPSHOT_ENTRIES, SNAPSHOT_ENTRIES)
                .set(NodeSetting.SNAPSHOT_RETAINED, 1)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 0);
    }

    private TroubledHost host(final int id) {
        return hosts.get(id - 1);
    }

    /** Runs to the end, or to the first violation. */
    public RunResult run() {
        return cluster.resultOf(() -> {
            create();
            storm();
            await(REPAIRS, () -> problemOfAny(this::missingRepair));
            calm();
        });
    }

    private void create() {
        pause(true);
        for (int id = 0; id < GROUPS; id++) {
            cluster.create(
                    randomIds(FIRST_HOSTS).limit(VOTERS[id % VOTERS.length]).toArray());
            stateBytes[id] = (int) random.between(Ballast.MAX_BYTES / 4, Ballast.MAX_BYTES);
        }
        cluster.awaitCalls();
        IntStream.range(0, GROUPS * 2 * SNAPSHOT_ENTRIES).forEach(i -> cluster.call(write(i % GROUPS)));
        cluster.awaitCalls();
        cluster.start(FIRST_HOSTS + 1);
        cluster.awaitConnections();
        cluster.awaitLeaders();
        IntStream.range(VOTERS.length, GROUPS).forEach(this::addLearner);
        cluster.awaitCalls();
        await(SERVES, () -> problemOfAny(this::problemOf));
        groups.forEach(WorkingCopies::begin);
    }

    /** Like the command, this waits for a majority. */
    private void pause(final boolean isPaused) {
        final HostCall call = new HostCall.Mark(
                PlacementMarks.NONE.with(PlacementMarks.PAUSE, true).with(PlacementMarks.PAUSE, isPaused), 0);
        IntStream.rangeClosed(1, FIRST_HOSTS).forEach(id -> cluster.ask(id, call));
        cluster.awaitCalls();
    }

    private void addLearner(final int groupId) {
        final Membership members = groups.get(groupId).members();
        final int id = randomIds(FIRST_HOSTS + 1)
                .filter(each -> !members.contains(each))
                .findFirst()
                .orElseThrow();
        cluster.call(cluster.host(id).agents().host().join(groupId, members.voters()));
        cluster.call(cluster.host(cluster.leaderOf(groupId))
                .agents()
                .host()
                .group(groupId)
                .changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, id)));
    }

    private void storm() {
        host(HOSTS).cannotLoad = random.happens(0.4);
        host(HOSTS).hangsInTransfer = !host(HOSTS).cannotLoad && random.happens(0.3);
        cluster.start(HOSTS);
        final double tightShare = random.below(3) / 2.0;
        for (final TroubledHost host : hosts) {
            // Room for a few snapshots, and for a few more groups at most.
            final long bytes = random.between(4, 12) * Ballast.MAX_BYTES;
            if (random.happens(tightShare) && random.happens(0.5)) {
                host.leaveDisk(bytes);
            } else if (random.happens(tightShare)) {
                host.leaveHeap(bytes - 4 * Ballast.MAX_BYTES);
            }
        }
        powerCutsLeft = random.below(3);
        isStormy = true;
        pause(false);
        if (random.happens(0.5)) {
            cluster.later(random.below(STORM_MS), () -> {
                randomIds(HOSTS).limit(2).forEach(cutIds::add);
                cutLink(true);
            });
        }
        cluster.later(random.below(STORM_MS), this::strike);
        for (int ms = 0; ms < STORM_MS; ms += LOOK_MS) {
            final CompletableFuture<?> unused = write(random.below(GROUPS));
            askForDeletion(1 + random.below(HOSTS), random.below(GROUPS));
            look();
        }
        isStormy = false;
    }

    private void strike() {
        fault = Fault.values()[random.below(Fault.values().length)];
        victimId = fault == Fault.NONE ? 0 : 1 + random.below(HOSTS);
        disturbedIds.add(victimId);
        if (fault == Fault.STALL) {
            host(victimId).stallsSyncs = true;
            host(victimId).stallsOtherThreads = random.happens(0.5);
        } else if (fault != Fault.NONE) {
            crash();
        }
    }

    private void crash() {
        if (fault != Fault.NONE && cluster.runningIds().contains(victimId)) {
            cluster.cutPower(victimId);
        }
        if (fault == Fault.CRASH_LOOP) {
            // Like a process that was killed, the host resets its connections.
            cluster.resetConnections(victimId);
            final int downMs = (int) random.between(LOOK_MS, REPLACE_MS / 2);
            cluster.later(downMs, () -> startIfDown(victimId));
            cluster.later(downMs + (int) random.between(2 * LOOK_MS, REPLACE_MS * 3 / 4), this::crash);
        }
    }

    private void startIfDown(final int id) {
        if (!cluster.runningIds().contains(id) && (id != victimId || fault != Fault.DEATH)) {
            cluster.start(id);
        }
    }

    private void cutLink(final boolean begins) {
        cutIds.forEach(id ->
                cutIds.stream().filter(other -> !other.equals(id)).forEach(other -> cluster.deafen(id, other, begins)));
    }

    /** The worst moment for a deletion or a power cut is right after a replica has applied a change of the members. */
    private void afterCycle(final int hostId, final SteppedHost host) {
        for (int groupId = 0; groupId < GROUPS; groupId++) {
            final int id = groupId;
            if (groups.get(id).look(hostId, host) && isStormy) {
                cluster.later(0, () -> askForDeletion(hostId, id));
                final int[] voterIds = groups.get(id).members().voters();
                if (powerCutsLeft > 0 && random.happens(0.1)) {
                    powerCutsLeft--;
                    cluster.later(0, () -> interrupt(voterIds[random.below(voterIds.length)]));
                }
            }
        }
    }

    private void interrupt(final int hostId) {
        if (hostId != victimId && cluster.runningIds().contains(hostId)) {
            disturbedIds.add(hostId);
            cluster.cutPower(hostId);
            cluster.later(random.below(REPLACE_MS), () -> startIfDown(hostId));
        }
    }

    /** The call names no voter, so the host must find them itself. */
    private void askForDeletion(final int hostId, final int groupId) {
        if (cluster.runningIds().contains(hostId)) {
            final CompletableFuture<?> unused =
                    cluster.host(hostId).agents().ask(new HostCall.Discard(groupId, List.of()));
        }
    }

    private CompletableFuture<?> write(final int groupId) {
        return cluster.command(groupId, Ballast.command(stateBytes[groupId]))
                .thenAccept(answer -> acknowledged[groupId] = Math.max(acknowledged[groupId], Ballast.countOf(answer)));
    }

    private void look() {
        cluster.passMs(LOOK_MS);
        final String activity = cluster.activity();
        for (int id = 1; id <= HOSTS; id++) {
            require(disturbedIds.contains(id) || !activity.contains("host " + id + " ("), KEEPS, "%s", activity);
        }
        if (host(HOSTS).cannotLoad && cluster.runningIds().contains(HOSTS)) {
            final long count = groups.stream()
                    .filter(group -> group.members().contains(HOSTS))
                    .count();
            // Each new acting host makes a trial of its own, and a group without a majority keeps its learner.
            require(count <= 2 + 2L * (disturbedIds.size() + cutIds.size()), TRIES, "groups=%d, %s", count, activity);
        }
    }

    /** Returns why a group should have lost its voter on the victim by now, or the empty text. */
    private String missingRepair(final int groupId) {
        final Membership members = groups.get(groupId).members();
        final int targetId = IntStream.rangeClosed(1, HOSTS)
                .filter(id -> id != victimId
                        && !members.isVoter(id)
                        && !host(id).cannotLoad
                        && !host(id).hangsInTransfer
                        && !cutIds.contains(id))
                .filter(id -> host(id).hasAmpleRoom(stateBytes[groupId]))
                .findFirst()
                .orElse(0);
        return members.isVoter(victimId) && targetId != 0 && hasMajority(members)
                ? groups.get(groupId) + ", fault=" + fault + ", victim=" + victimId + ", cut=" + cutIds + ", target="
                        + targetId
                : "";
    }

    /** Returns whether a majority could do without the victim and the cut link. */
    private boolean hasMajority(final Membership members) {
        return IntStream.of(members.voters()).filter(id -> id != victimId).anyMatch(leaderId -> {
            long mask = 0;
            for (int slot = 0; slot < members.memberCount(); slot++) {
                final int id = members.memberAt(slot);
                mask |= id == leaderId || (id != victimId && !cutIds.containsAll(List.of(id, leaderId)))
                        ? 1L << slot
                        : 0;
            }
            return JointQuorum.vote(members, mask, 0) == VoteResult.WON;
        });
    }

    private void calm() {
        fault = Fault.NONE;
        cutLink(false);
        hosts.forEach(host -> {
            host.hangsInTransfer = false;
            host.stallsSyncs = false;
            host.stallsOtherThreads = false;
        });
        if (host(HOSTS).cannotLoad && cluster.runningIds().contains(HOSTS)) {
            disturbedIds.add(HOSTS);
            cluster.cutPower(HOSTS);
        }
        host(HOSTS).cannotLoad = false;
        IntStream.rangeClosed(1, HOSTS).forEach(this::startIfDown);
        await(
                SERVES,
                () -> cluster.activity().startsWith("rests")
                        ? problemOfAny(this::problemOf)
                        : "placement does not rest");
        for (int id = 0; id < GROUPS; id++) {
            final int groupId = id;
            final long before = acknowledged[id];
            cluster.call(cluster.command(id, Ballast.command(stateBytes[id]))
                    .thenAccept(answer ->
                            require(Ballast.countOf(answer) > before, SERVES, "writes are lost: group=%d", groupId)));
        }
        cluster.awaitCalls();
    }

    private String problemOf(final int groupId) {
        final HostSurvey survey = cluster.survey();
        final List<ReplicaReport> replicas = survey.groups().getOrDefault(groupId, List.of());
        if (!survey.problemOf(groupId).isEmpty()) {
            return groups.get(groupId) + ": " + survey.problemOf(groupId);
        }
        final ReplicaReport leader = replicas.get(0);
        final boolean isWhole = leader.voters().size() == VOTERS[groupId % VOTERS.length]
                && replicas.size() == leader.voters().size() + leader.learners().size()
                && replicas.stream().allMatch(replica -> replica.appliedIndex() == leader.commitIndex());
        return isWhole ? "" : "not in place: " + replicas;
    }

    private static String problemOfAny(final IntFunction<String> problem) {
        return IntStream.range(0, GROUPS)
                .mapToObj(problem)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void await(final String property, final Supplier<String> problem) {
        String found = problem.get();
        for (int ms = 0; !found.isEmpty(); ms += LOOK_MS) {
            require(ms < PATIENCE_MS, property, "%s; placement %s", found, cluster.activity());
            look();
            found = problem.get();
        }
    }

    private IntStream randomIds(final int mostId) {
        return IntStream.generate(() -> 1 + random.below(mostId)).distinct();
    }
}
