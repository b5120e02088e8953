package io.balsa.node.placement;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostPage;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.placement.PlacementPolicy.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The work of the host that acts: it surveys all hosts again and again, and passes each decision to its {@link Moves}.
 *
 * <p>Threading: the first loop. The worker makes the plans, because that can take long.
 */
final class ActingHost {
    private static final int USUAL_SURVEY_ELECTIONS = 10;
    private static final int LEAST_SURVEYS_PER_REPLACEMENT = 10;

    /** For this number of replicas, the time between surveys grows by one election timeout. So their cost per second has a limit. */
    private static final int REPLICAS_PER_ELECTION = 1_000;

    /** A claim lasts for this number of times between surveys, and for one call that gets no answer. */
    private static final int CLAIM_SURVEYS = 3;

    private final PeerCalls calls;
    private final HostWatch watch;
    private final MarkFile marks;
    private final Executor loop;
    private final Executor worker;
    private final PlacementPolicy policy;
    private final Moves moves;
    private final long electionMs;
    private final int leastElections;
    private String activity = "surveys the hosts";
    private int surveyElections;
    private int looksLeft;
    private boolean isSurveying;

    ActingHost(
            final NodeConfig config,
            final PeerCalls calls,
            final HostWatch watch,
            final MarkFile marks,
            final Executor loop,
            final Executor worker) {
        this.calls = calls;
        this.watch = watch;
        this.marks = marks;
        this.loop = loop;
        this.worker = worker;
        policy = new PlacementPolicy(config.get(NodeSetting.PLACEMENT_REPLACE_MS));
        moves = new Moves(calls, config.getInt(NodeSetting.PLACEMENT_MOVES));
        electionMs = electionMs(config);
        leastElections = surveyElections(config);
        surveyElections = leastElections;
    }

    static long electionMs(final NodeConfig config) {
        return config.get(NodeSetting.ELECTION_TICKS) * config.get(NodeSetting.TICK_MS);
    }

    /** Returns the shortest time between two surveys, in election timeouts. */
    static int surveyElections(final NodeConfig config) {
        final long fitting =
                config.get(NodeSetting.PLACEMENT_REPLACE_MS) / LEAST_SURVEYS_PER_REPLACEMENT / electionMs(config);
        return (int) Math.max(1, Math.min(USUAL_SURVEY_ELECTIONS, fitting));
    }

    void look() {
        if (watch.hasMajority() && !isSurveying && --looksLeft < 0) {
            survey();
        }
        if (!watch.hasMajority() || marks.get().isSet(PlacementMarks.PAUSE)) {
            moves.stop();
        }
        moves.begin();
    }

    /** Ends the work for good. */
    void stop() {
        isSurveying = false;
        moves.stop();
    }

    private void survey() {
        isSurveying = true;
        moves.onSurveyBegun();
        final SortedMap<Integer, Long> silentMs = watch.silent();
        final HostCall claim =
                marks.get().call((CLAIM_SURVEYS * surveyElections + PeerCalls.TIMEOUT_ELECTIONS) * electionMs);
        final List<HostStatus> hosts = new ArrayList<>();
        final CompletableFuture<Decision> unused = CompletableFuture.allOf(IntStream.of(watch.heardIds())
                        .mapToObj(hostId -> ask(hostId, claim).thenAccept(hosts::add))
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(none -> {
                    final PlacementMarks merged = marks.get();
                    final boolean isDone = moves.isDone();
                    return CompletableFuture.supplyAsync(
                            () -> policy.decide(new HostSurvey(hosts, List.of()), silentMs, merged, isDone), worker);
                })
                .whenCompleteAsync(this::onDecided, loop);
    }

    private CompletableFuture<HostStatus> ask(final int hostId, final HostCall claim) {
        return calls.call(hostId, claim).thenCompose(body -> {
            final CompletableFuture<Void> unused = marks.merge(PlacementMarks.decode(body), watch::knows);
            return list(hostId, 0, new ArrayList<>());
        });
    }

    private CompletableFuture<HostStatus> list(
            final int hostId, final int firstId, final List<ReplicaReport> replicas) {
        return calls.call(hostId, HostCall.of(HostCall.Operation.LIST, firstId, HostCall.MAX_COUNT, List.of()))
                .thenCompose(body -> {
                    final HostStatus page = HostPage.decode("", body);
                    replicas.addAll(page.replicas());
                    final int lastId = page.replicas().isEmpty()
                            ? Integer.MAX_VALUE
                            : replicas.get(replicas.size() - 1).groupId();
                    return lastId == Integer.MAX_VALUE
                            ? CompletableFuture.completedFuture(page.with("", replicas))
                            : list(hostId, lastId + 1, replicas);
                });
    }

    private void onDecided(final @Nullable Decision decision, final @Nullable Throwable error) {
        if (!isSurveying) {
            return;
        }
        isSurveying = false;
        if (decision == null) {
            activity = "waits, because " + PeerCalls.reasonOf(Objects.requireNonNull(error));
            moves.stop();
        } else {
            activity = decision.activity();
            moves.replace(decision);
            surveyElections = leastElections
                    + decision.survey().hosts().values().stream()
                                    .mapToInt(host -> host.replicas().size())
                                    .sum()
                            / REPLICAS_PER_ELECTION;
        }
        looksLeft = surveyElections * Placement.LOOKS_PER_ELECTION;
    }

    String activity() {
        return activity;
    }

    Moves moves() {
        return moves;
    }
}
