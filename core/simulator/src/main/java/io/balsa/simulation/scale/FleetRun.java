package io.balsa.simulation.scale;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.PlacementCallDecoder;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.RunResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Takes hosts with placement through growth, restarts, a pause, failures and a drain. Checks that placement does its work, and that it does
 * nothing when it must wait.
 *
 * <p>Threading: one thread.
 */
public final class FleetRun {
    /** With fewer hosts, the silence of half of them would leave placement no step that it could wrongly take. */
    public static final int LEAST_HOSTS = 6;

    private static final String PLACES = "placement makes the hosts even and the groups whole";
    private static final String RESTS = "placement leaves a steady cluster alone";
    private static final String WAITS = "placement moves no voter while it must wait";
    private static final String FORGETS = "a drained host stays empty, and is forgotten";

    private static final int VOTERS = 3;
    private static final int GROUPS_PER_HOST = 4;
    private static final int REPLACE_MS = 4_000;
    private static final int LOOK_MS = 100;
    private static final int PATIENCE_MS = 60_000;
    private static final int STORM_FAULTS = 8;

    /** Longer than the surveys with which placement makes sure that it should move anything. */
    private static final int QUIET_MS = 2_500;

    private final int groups;
    private final SimRandom random;
    private final ScaleCluster cluster;
    private final int zones;
    private int hosts;
    private PlacementMarks marks = PlacementMarks.NONE;

    /** @param hosts including the one that is added */
    public FleetRun(final long seed, final int hosts) {
        this.hosts = Math.max(LEAST_HOSTS, hosts) - 1;
        groups = this.hosts * GROUPS_PER_HOST;
        zones = seed % 2 == 0 ? 0 : VOTERS;
        random = SimRandom.of(seed, "fleet", 0);
        cluster = new ScaleCluster(
                seed,
                this.hosts,
                (id, settings) -> settings.adminUsers("*")
                        .set(NodeSetting.ZONE, zoneOf(id))
                        .set(NodeSetting.PLACEMENT, 1)
                        .set(NodeSetting.PLACEMENT_REPLACE_MS, REPLACE_MS));
    }

    private int zoneOf(final int hostId) {
        return zones == 0 ? 0 : 1 + hostId % zones;
    }

    /** Runs to the end, or to the first violation. */
    public RunResult run(final Consumer<String> progress) {
        final Map<String, Runnable> steps = new LinkedHashMap<>();
        steps.put("spread new groups", this::create);
        steps.put("add a host", this::grow);
        steps.put("rest", () -> rest(progress));
        steps.put("restart some hosts in turn", this::restartInTurn);
        steps.put("lose half of the hosts", this::loseHalf);
        steps.put("random faults", this::storm);
        steps.put("pause, restart all hosts, and replace a lost one", this::pauseAndReplace);
        steps.put("drain a host", this::drain);
        return cluster.resultOf(() -> steps.forEach((name, step) -> {
            final long beganNs = cluster.nowNs();
            step.run();
            progress.accept(name + ": simulated ms=" + (cluster.nowNs() - beganNs) / 1_000_000);
        }));
    }

    /** The first hosts get more groups, and the zones do not matter. */
    private void create() {
        for (int id = 0; id < groups; id++) {
            cluster.create(IntStream.generate(() -> 1 + Math.min(random.below(hosts), random.below(hosts)))
                    .distinct()
                    .limit(VOTERS)
                    .toArray());
        }
        cluster.awaitCalls();
        awaitPlaced();
    }

    private void grow() {
        cluster.start(++hosts);
        awaitPlaced();
    }

    private void rest(final Consumer<String> progress) {
        final Map<Integer, Long> before = ofGroups(ReplicaReport::commitIndex);
        final long calls = cluster.sent(PlacementCallDecoder.TEMPLATE_ID);
        final long heartbeats = cluster.sent(HeartbeatDecoder.TEMPLATE_ID);
        cluster.passMs(QUIET_MS);
        SimViolation.require(
                before.equals(ofGroups(ReplicaReport::commitIndex)), RESTS, "a log has grown: %s", cluster.activity());
        SimViolation.require(
                heartbeats == cluster.sent(HeartbeatDecoder.TEMPLATE_ID),
                RESTS,
                "a group was woken: %s",
                cluster.activity());
        progress.accept("messages of placement per second: "
                + (cluster.sent(PlacementCallDecoder.TEMPLATE_ID) - calls) * 1000 / QUIET_MS);
    }

    /** Host 1 has acted so far, so another one must take over. */
    private void restartInTurn() {
        keepsVoters("a rolling restart", () -> {
            for (int id = 1; id <= 2; id++) {
                cluster.cutPower(id);
                cluster.passMs(REPLACE_MS * 3 / 4);
                cluster.start(id);
                cluster.passMs(REPLACE_MS / 10);
            }
        });
        awaitPlaced();
    }

    /** The hosts return one after the other. Their silence so far must not count. */
    private void loseHalf() {
        final List<Integer> lost = shuffledIds().subList(0, (hosts + 1) / 2);
        keepsVoters("the silence of half of the hosts", () -> {
            lost.forEach(cluster::cutPower);
            cluster.passMs(REPLACE_MS + QUIET_MS);
            cluster.start(lost.get(0));
            cluster.passMs(QUIET_MS);
            lost.subList(1, lost.size()).forEach(cluster::start);
        });
        awaitPlaced();
    }

    /** One host loses its disk. Later faults overlap, and some outlast the time for a replacement. */
    private void storm() {
        final int wipedId = shuffledIds().get(0);
        cluster.cutPower(wipedId);
        cluster.startEmpty(wipedId);
        final Queue<Runnable> mends = new ArrayDeque<>();
        for (int i = 0; i < STORM_FAULTS; i++) {
            final List<Integer> ids = shuffledIds();
            final int id = random.happens(0.3) && cluster.runningIds().contains(actingId()) ? actingId() : ids.get(0);
            if (random.happens(0.5)) {
                cluster.cutPower(id);
                mends.add(() -> cluster.start(id));
            } else {
                final List<Integer> others = ids.stream()
                        .filter(other -> other != id)
                        .limit(1 + random.below(hosts))
                        .toList();
                others.forEach(other -> cluster.deafen(id, other, true));
                mends.add(() -> others.forEach(other -> cluster.deafen(id, other, false)));
            }
            for (int left = random.below(REPLACE_MS / LOOK_MS); left > 0; left--) {
                final CompletableFuture<byte[]> unused = cluster.command(random.below(groups), new byte[Long.BYTES]);
                cluster.passMs(LOOK_MS);
            }
            if (mends.size() > 1) {
                mends.remove().run();
            }
        }
        mends.forEach(Runnable::run);
        cluster.stopClient();
        awaitPlaced();
    }

    /** The pause reaches only one host, which does not act. */
    private void pauseAndReplace() {
        final List<Integer> ids = new ArrayList<>(shuffledIds());
        ids.remove((Integer) actingId());
        mark(ids.get(0), PlacementMarks.PAUSE, true);
        cluster.passMs(QUIET_MS);
        cluster.restart();
        keepsVoters("a pause", () -> {
            cluster.cutPower(ids.get(0));
            cluster.passMs(REPLACE_MS + QUIET_MS);
        });
        mark(ids.get(1), PlacementMarks.PAUSE, false);
        awaitPlaced();
    }

    private void drain() {
        final int id = shuffledIds().get(0);
        mark(id, id, true);
        awaitPlaced();
        final int left = cluster.host(id).agents().host().groups().length;
        SimViolation.require(left == 0, FORGETS, "host=%d, replicas=%d", id, left);
        cluster.cutPower(id);
        for (int ms = 0;
                !cluster.activity().startsWith("rests") || cluster.activity().contains("host " + id + " ");
                ms += LOOK_MS) {
            SimViolation.require(ms < PATIENCE_MS, FORGETS, "%s", cluster.activity());
            cluster.passMs(LOOK_MS);
        }
    }

    private void mark(final int hostId, final int key, final boolean isSet) {
        marks = marks.with(key, isSet);
        cluster.ask(hostId, new HostCall.Mark(marks, 0));
        cluster.awaitCalls();
    }

    private void keepsVoters(final String event, final Runnable action) {
        final Map<Integer, List<Integer>> before = ofGroups(ReplicaReport::voters);
        action.run();
        ofGroups(ReplicaReport::voters)
                .forEach((id, voters) -> SimViolation.require(
                        voters.equals(before.getOrDefault(id, voters)),
                        WAITS,
                        "during %s: group=%d, before=%s, now=%s",
                        event,
                        id,
                        before.getOrDefault(id, voters),
                        voters));
    }

    private <T> Map<Integer, T> ofGroups(final Function<ReplicaReport, T> figure) {
        final Map<Integer, T> figures = new TreeMap<>();
        cluster.survey().groups().forEach((id, replicas) -> figures.put(id, figure.apply(replicas.get(0))));
        return figures;
    }

    /** Waits until nothing is wrong, and has not been for a while. */
    private void awaitPlaced() {
        int quietMs = 0;
        for (int ms = 0; quietMs < QUIET_MS / 2; ms += LOOK_MS) {
            cluster.passMs(LOOK_MS);
            final String problem = problem(cluster.survey());
            SimViolation.require(
                    problem.isEmpty() || ms < PATIENCE_MS, PLACES, "%s; placement %s", problem, cluster.activity());
            quietMs = problem.isEmpty() ? quietMs + LOOK_MS : 0;
        }
    }

    private String problem(final HostSurvey survey) {
        final List<HostStatus> used = survey.hosts().values().stream()
                .filter(host -> !marks.isSet(host.hostId()))
                .toList();
        final long usedZones = used.stream().map(HostStatus::zone).distinct().count();
        for (int id = 0; id < groups; id++) {
            if (!survey.problemOf(id).isEmpty()) {
                return "group " + id + ": " + survey.problemOf(id);
            }
            final List<ReplicaReport> replicas = survey.groups().getOrDefault(id, List.of());
            final ReplicaReport leader = replicas.get(0);
            SimViolation.require(
                    leader.voters().size() == VOTERS, PLACES, "the number of voters has changed: %s", leader);
            if (replicas.size() != VOTERS + leader.learners().size()
                    || leader.voters().stream().anyMatch(marks::isSet)
                    || leader.voters().stream().map(this::zoneOf).distinct().count() != usedZones) {
                return "not in place: " + replicas;
            }
        }
        for (final HostStatus host : used) {
            for (final HostStatus other : used) {
                if (host.zone() == other.zone()
                        && voters(host) > voters(other) + 1 + 0.15 * groups * VOTERS / used.size()) {
                    return "uneven: hosts=" + List.of(host.hostId(), other.hostId()) + ", voters="
                            + List.of(voters(host), voters(other));
                }
            }
        }
        return cluster.activity().startsWith("rests") ? "" : "not at rest";
    }

    private static long voters(final HostStatus host) {
        return host.replicas().stream()
                .filter(replica -> replica.voters().contains(host.hostId()))
                .count();
    }

    private int actingId() {
        return cluster.acting().map(PlacementReport::actingHostId).orElse(0);
    }

    private List<Integer> shuffledIds() {
        final List<Integer> ids = new ArrayList<>(cluster.runningIds());
        Collections.shuffle(ids, new Random(random.nextLong()));
        return ids;
    }
}
