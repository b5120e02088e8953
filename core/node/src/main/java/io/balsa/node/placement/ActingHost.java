package io.balsa.node.placement;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostPage;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.client.hosts.Targets;
import io.balsa.node.placement.PlacementPolicy.Decision;
import io.balsa.node.settings.PlacementConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The work of the host that acts: it surveys all hosts again and again, and passes each decision to its {@link Moves}.
 *
 * <p>The time between surveys grows with the cluster, but a claim does not, so that another host takes over quickly. So this host also
 * renews its claim between surveys. It stops that while its worker hangs.
 *
 * <p>Threading: the first loop. The worker makes the plans, because that can take long.
 */
final class ActingHost {
    private static final int USUAL_SURVEY_ELECTIONS = 10;
    private static final int LEAST_SURVEYS_PER_REPLACEMENT = 10;

    /** For this number of replicas, the time between surveys grows by one election timeout. So their cost per second has a limit. */
    private static final int REPLICAS_PER_ELECTION = 1_000;

    /** A claim lasts for this number of the shortest times between surveys, and for one call that gets no answer. */
    private static final int CLAIM_SURVEYS = 3;

    /** A plan that takes this number of times between surveys counts as hanging. */
    private static final int PLAN_SURVEYS = 3;

    private static final String SURVEYS = "surveys the hosts";

    private final PeerCalls calls;
    private final HostWatch watch;
    private final MarkFile marks;
    private final Executor loop;
    private final Executor worker;
    private final PlacementPolicy policy;
    private final Moves moves;
    private final long electionMs;
    private final int leastElections;
    private String activity = SURVEYS;
    private List<Integer> seenSilentIds = List.of();
    private PlacementMarks seenMarks = PlacementMarks.NONE;
    private int surveyElections;
    private int groupsWithoutTarget;
    private int looksLeft;
    private int claimLooksLeft;
    private int planLooksLeft;
    private boolean isSurveying;
    private boolean isPlanning;
    private boolean hasFoundNoWork;

    /** Whether the silent hosts or the marks have changed since the last survey began. */
    private boolean hasNews;

    ActingHost(
            final PlacementConfig config,
            final PeerCalls calls,
            final HostWatch watch,
            final MarkFile marks,
            final Supplier<Inventory> inventory,
            final Executor loop,
            final Executor worker) {
        this.calls = calls;
        this.watch = watch;
        this.marks = marks;
        this.loop = loop;
        this.worker = worker;
        final Targets targets = new Targets();
        policy = new PlacementPolicy(config.replaceMs(), targets, inventory);
        moves = new Moves(calls, targets, config.moves());
        electionMs = config.electionMs();
        leastElections = surveyElections(config);
        surveyElections = leastElections;
    }

    /** Returns the shortest time between two surveys, in election timeouts. */
    static int surveyElections(final PlacementConfig config) {
        final long fitting = config.replaceMs() / LEAST_SURVEYS_PER_REPLACEMENT / config.electionMs();
        return (int) Math.max(1, Math.min(USUAL_SURVEY_ELECTIONS, fitting));
    }

    void look() {
        noteNews();
        if (watch.hasMajority() && !isSurveying && --looksLeft < 0) {
            survey();
        }
        planLooksLeft = Math.max(0, planLooksLeft - 1);
        if (watch.hasMajority() && !hangs() && --claimLooksLeft < 0) {
            final HostCall claim = nextClaim();
            for (final int hostId : watch.knownIds()) {
                // The next survey reports a host that refuses.
                final CompletableFuture<Void> unused = claim(hostId, claim);
            }
        }
        if (!watch.hasMajority() || marks.get().isSet(PlacementMarks.PAUSE)) {
            moves.stop();
        }
        moves.begin();
    }

    /** In a large cluster, the next survey may be far off. Until then, an outdated plan would spread groups during a rolling restart. */
    private void noteNews() {
        final List<Integer> silentIds = watch.silentIds();
        hasNews |= !silentIds.equals(seenSilentIds) || !marks.get().equals(seenMarks);
        seenSilentIds = silentIds;
        seenMarks = marks.get();
        if (hasNews) {
            moves.stopSpreading();
            looksLeft = Math.min(looksLeft, leastElections * PlacementConfig.LOOKS_PER_ELECTION);
        }
    }

    /** Ends the work for good. */
    void stop() {
        isSurveying = false;
        moves.stop();
    }

    private void survey() {
        isSurveying = true;
        hasNews = false;
        moves.onSurveyBegun();
        final int[] hostIds = watch.knownIds();
        final HostCall claim = nextClaim();
        final List<HostStatus> hosts = new ArrayList<>();
        final CompletableFuture<Decision> unused = CompletableFuture.allOf(IntStream.of(hostIds)
                        .mapToObj(hostId -> claim(hostId, claim)
                                .thenCompose(none -> list(hostId, 0, new ArrayList<>()))
                                .thenAccept(hosts::add)
                                .exceptionallyCompose(error -> excuse(hostId, error)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenCompose(none -> plan(hosts, hostIds))
                .whenCompleteAsync(this::onDecided, loop);
    }

    /** A survey goes on without a host in trouble. Any other host that refuses may have placement off, or obey another host. */
    private CompletableFuture<Void> excuse(final int hostId, final Throwable error) {
        return PeerCalls.causeOf(error) instanceof PeerCalls.SilentHost || watch.isRestless(hostId)
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(error);
    }

    private CompletableFuture<Decision> plan(final List<HostStatus> hosts, final int[] hostIds) {
        surveyElections = leastElections
                + hosts.stream().mapToInt(host -> host.replicas().size()).sum() / REPLICAS_PER_ELECTION;
        isPlanning = true;
        planLooksLeft = PLAN_SURVEYS * surveyElections * PlacementConfig.LOOKS_PER_ELECTION;
        final PlacementMarks merged = marks.get();
        final boolean isDone = moves.isDone();
        return CompletableFuture.supplyAsync(
                () -> policy.decide(new HostSurvey(hosts, List.of()), hostIds, merged, isDone), worker);
    }

    /** The renewal comes after the next survey of a small cluster, and before a host that has just started tries to act. */
    private HostCall nextClaim() {
        claimLooksLeft = leastElections * PlacementConfig.LOOKS_PER_ELECTION * 3 / 2;
        return new HostCall.Mark(
                marks.get(), (CLAIM_SURVEYS * leastElections + PeerCalls.TIMEOUT_ELECTIONS) * electionMs);
    }

    private CompletableFuture<Void> claim(final int hostId, final HostCall claim) {
        return calls.call(hostId, claim).thenAccept(body -> {
            final CompletableFuture<Void> unused = marks.merge(PlacementMarks.decode(body), watch::knows);
        });
    }

    private CompletableFuture<HostStatus> list(
            final int hostId, final int firstId, final List<ReplicaReport> replicas) {
        return calls.call(hostId, new HostCall.ListReplicas(firstId, CallFrame.MAX_COUNT))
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
        isPlanning = false;
        hasFoundNoWork = decision != null && decision.isAtRest();
        if (decision == null) {
            activity = "waits, because " + PeerCalls.reasonOf(Objects.requireNonNull(error));
            moves.stop();
        } else {
            activity = decision.activity();
            groupsWithoutTarget = decision.groupsWithoutTarget();
            moves.replace(decision);
        }
        looksLeft = surveyElections * PlacementConfig.LOOKS_PER_ELECTION;
    }

    String activity() {
        return activity.equals(PlacementPolicy.PAUSED) && !marks.get().isSet(PlacementMarks.PAUSE) ? SURVEYS : activity;
    }

    int groupsWithoutTarget() {
        return groupsWithoutTarget;
    }

    boolean isAtRest() {
        return hasFoundNoWork && watch.hasMajority() && !hangs();
    }

    private boolean hangs() {
        return isPlanning && planLooksLeft == 0;
    }

    Moves moves() {
        return moves;
    }
}
