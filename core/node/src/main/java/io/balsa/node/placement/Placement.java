package io.balsa.node.placement;

import io.balsa.client.PlacementReport;
import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk.Answer;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.disk.Disk;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.Metric;
import io.balsa.node.replica.peers.PeerRouter;
import io.balsa.node.settings.PlacementConfig;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The placement of one host. It decides whether this host acts, and which calls of the acting host it obeys.
 *
 * <p>Threading: the first loop.
 */
public final class Placement {
    private static final System.Logger LOGGER = Logs.named("io.balsa.node");

    /** What placement uses of its host. */
    public interface Surroundings {
        /** Returns the sorted ids of all hosts with an address, including this one. */
        int[] knownIds();

        /** Any thread may call this. */
        Inventory inventory();

        /** Carries out a call without checking the caller. */
        CompletableFuture<Answer> obey(HostCall call, int maxBytes);
    }

    private final PlacementConfig config;
    private final Surroundings host;
    private final HostWatch watch;
    private final MarkFile marks;
    private final Supplier<ActingHost> newActing;
    private final long lookMs;
    private @Nullable ActingHost acting;
    private String loggedState = "";
    private long lookedAtNs;

    /** The host whose claim this one has accepted last, 0 for none. */
    private int actingId;

    /** Negative when that claim has run out. */
    private long claimLeftMs;

    /** The moves of the times in which this host has acted before. */
    private long earlierMoves;

    private volatile long moveCount;
    private volatile int groupsLeft;
    private volatile int groupsWithoutTarget;
    private volatile boolean isPaused;
    private volatile boolean isAtRest;

    /** @param worker runs the tasks that may take long */
    public Placement(
            final PlacementConfig config,
            final Disk disk,
            final NanoClock clock,
            final PeerRouter router,
            final PeerCalls calls,
            final Surroundings host,
            final Executor loop,
            final Executor worker) {
        this.config = config;
        this.host = host;
        watch = new HostWatch(config.nodeId(), host::knownIds, router::hears, router::isConnected, config.replaceMs());
        marks = new MarkFile(disk, config.dataDirectory(), worker);
        newActing = () -> new ActingHost(config, calls, watch, marks, host::inventory, loop, worker);
        lookMs = config.lookMs();
        lookedAtNs = clock.nanoTime();
        // Time to connect, and to get the claim of a host that already acts.
        claimLeftMs = 2L * ActingHost.surveyElections(config) * config.electionMs();
    }

    public void tick(final long nowNs) {
        final long passedMs = TimeUnit.NANOSECONDS.toMillis(nowNs - lookedAtNs);
        if (passedMs < lookMs) {
            return;
        }
        lookedAtNs = nowNs;
        final long countedMs = Math.min(passedMs, PlacementConfig.LOOKS_PER_ELECTION * lookMs);
        watch.look(countedMs, marks.get());
        claimLeftMs = watch.hasMajority() ? claimLeftMs - countedMs : Math.max(claimLeftMs, 0);
        if (acting != null && actingId != config.nodeId()) {
            acting.stop();
            earlierMoves = moveCount;
            groupsLeft = 0;
            acting = null;
        } else if (acting == null && watch.hasMajority() && isNextToAct()) {
            actingId = config.nodeId();
            acting = newActing.get();
        }
        if (acting != null) {
            acting.look();
            log(acting.activity());
            moveCount = earlierMoves + acting.moves().count();
            groupsLeft = acting.moves().groupsLeft();
        }
        isPaused = marks.get().isSet(PlacementMarks.PAUSE);
        groupsWithoutTarget = acting == null ? 0 : acting.groupsWithoutTarget();
        isAtRest = acting != null && acting.isAtRest();
    }

    /** Any thread may read these metrics. */
    public List<Metric> metrics() {
        return List.of(
                new Metric.Counter(
                        "balsa_placement_moves_total", "Voters and leaders that this host has moved.", () -> moveCount),
                new Metric.Gauge(
                        "balsa_placement_groups_left",
                        "Groups that this host's plan has still to change.",
                        () -> groupsLeft),
                new Metric.Gauge(
                        "balsa_placement_groups_without_target",
                        "Groups with a voter that must be replaced, but that no host can take.",
                        () -> groupsWithoutTarget),
                new Metric.Gauge("balsa_placement_paused", "1 while placement is paused.", () -> isPaused ? 1 : 0),
                new Metric.Gauge(
                        "balsa_placement_at_rest",
                        "1 if this host acts, and its last survey has found every group in its place.",
                        () -> isAtRest ? 1 : 0));
    }

    /** The hosts try one after the other, so that the first claim reaches the others before they begin. */
    private boolean isNextToAct() {
        return claimLeftMs < 0
                && -claimLeftMs
                        > Arrays.binarySearch(watch.heardIds(), config.nodeId())
                                * 2L
                                * PlacementConfig.LOOKS_PER_ELECTION
                                * lookMs;
    }

    /** Logs an activity only if more than its numbers have changed. */
    @SuppressWarnings("ReferenceEquality") // Saves the work for a text that was already seen.
    private void log(final String activity) {
        if (activity != loggedState
                && !activity.replaceAll(";.*|\\d", "").equals(loggedState.replaceAll(";.*|\\d", ""))) {
            LOGGER.log(System.Logger.Level.INFO, "placement on host " + config.nodeId() + " " + activity);
        }
        loggedState = activity;
    }

    /** Answers the call of a host that acts, or wants to. A restless host would begin again and again, and finish nothing. */
    public CompletableFuture<Answer> answer(final int callerId, final HostCall call) {
        if (call instanceof HostCall.Mark claim
                && !watch.isRestless(callerId)
                && (actingId == 0 || callerId <= actingId || claimLeftMs < 0)) {
            actingId = callerId;
            claimLeftMs = claim.actingMs();
        }
        if (callerId != actingId) {
            throw new IllegalStateException("another host acts: host=" + actingId);
        }
        return switch (call) {
            case HostCall.Mark mark -> {
                // A full disk must not stop placement, so the caller does not wait for the file.
                final CompletableFuture<Answer> unused = mark(mark.marks());
                yield CompletableFuture.completedFuture(
                        new Answer(ResponseStatus.OK, marks.get().encode()));
            }
            case HostCall.ListReplicas _ -> host.obey(call, PeerCalls.MAX_ANSWER_BYTES);
            case HostCall.Join _, HostCall.Discard _, HostCall.Lead _, HostCall.Replace _ -> {
                if (marks.get().isSet(PlacementMarks.PAUSE)) {
                    throw new IllegalStateException("placement is paused");
                }
                yield host.obey(call, PeerCalls.MAX_ANSWER_BYTES);
            }
            default -> throw new IllegalArgumentException("not a call of placement: operation=" + call.operation());
        };
    }

    /** Merges marks, and returns all marks when they are durable. */
    public CompletableFuture<Answer> mark(final PlacementMarks news) {
        final CompletableFuture<Void> written = marks.merge(news, watch::knows);
        final Answer merged = new Answer(ResponseStatus.OK, marks.get().encode());
        return news.counters().isEmpty()
                ? CompletableFuture.completedFuture(merged)
                : written.thenApply(none -> merged);
    }

    public boolean isDrained(final int hostId) {
        return marks.get().isSet(hostId);
    }

    public PlacementReport report() {
        if (!watch.hasMajority() && !watch.silentIds().isEmpty()) {
            return new PlacementReport(0, "moves nothing, because half of the hosts are silent: " + watch.silentIds());
        }
        final String own = marks.get().isSet(PlacementMarks.PAUSE)
                ? PlacementPolicy.PAUSED
                : acting == null ? "" : acting.activity();
        return new PlacementReport(
                actingId, acting == null ? own : own + "; " + acting.moves(), watch.missed(marks.get()));
    }
}
