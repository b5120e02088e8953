package io.balsa.ranges.keeper;

import io.balsa.client.ClientException;
import io.balsa.client.RequestRejectedException;
import io.balsa.monitoring.Logs;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.range.Range;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The keeper of one host. It looks after the ranges that the host leads, and after the register if the host leads that. No safety depends on
 * that leadership: two keepers that do the same chore only waste work.
 *
 * <p>Threading: one thread calls {@link #tick}. Any thread may call {@link #count} and {@link #registerWork}.
 */
public final class Keeper {
    public static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A client or another keeper has this long to complete its own commit or change. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long REMOVAL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long OFFSET_STRIDE = 1_000_003;
    private static final int MAX_ASKED_GROUPS = 50_000;

    /** Splits, merges and sweeps read whole ranges, so only a few run at a time. Each kind has its own places, so none starves. */
    private static final int MAX_RUNNING = 3;

    private static final int MAX_IDENTIFIED = 256;

    private static final System.Logger LOG = Logs.named("io.balsa.ranges");

    /** What a keeper needs from its host. */
    public interface Host {
        /** Returns the ids of the host's groups. */
        int[] groups();

        boolean leads(int groupId);

        /** Returns the command version that is active in a group. */
        int commandVersion(int groupId);

        /** Returns whether the cluster has a host that is no voter of a group. */
        boolean hasHostOutside(int groupId);

        /** Returns the state machine of a range, or null if the host has none. */
        @Nullable
        Range range(int groupId);

        /** Returns the groups that any host has or had, and whose end is not recorded. */
        int[] recordedGroups();

        /** Records the end of a group, and deletes the host's replica. */
        CompletableFuture<?> end(int groupId);
    }

    private final Groups groups;
    private final Host host;
    private final KeeperRules rules;
    private final Chores chores;
    private final SweepBudget budget;
    private final AtomicLongArray counts = new AtomicLongArray(Chore.values().length);
    private final Overdue<Commit> commits = new Overdue<>();
    private final Overdue<Change> changes = new Overdue<>();
    private final List<CompletableFuture<?>> clearings = new ArrayList<>();
    private final List<CompletableFuture<?>> sweeps = new ArrayList<>();
    private final List<CompletableFuture<?>> reshapings = new ArrayList<>();
    private Map<Integer, RangeWatch> watches = Map.of();
    private CompletableFuture<RegisterWork> asking = CompletableFuture.failedFuture(new IllegalStateException());
    private volatile @Nullable RegisterWork registerWork;
    private CompletableFuture<?> identifying = Futures.done();
    private CompletableFuture<?> removal = Futures.done();
    private long removalNs;

    public Keeper(final Groups groups, final Host host, final KeeperRules rules) {
        this.groups = groups;
        this.host = host;
        this.rules = rules;
        chores = new Chores(groups, chore -> counts.incrementAndGet(chore.ordinal()));
        removalNs = groups.nanoTime();
        budget = new SweepBudget(removalNs);
    }

    /** Returns how often this keeper has completed a chore. */
    public long count(final Chore chore) {
        return counts.get(chore.ordinal());
    }

    /** Returns the last answer of the register, or null. The keeper asks only while its host leads the register. */
    public @Nullable RegisterWork registerWork() {
        return registerWork;
    }

    /** Starts the chores that are due. Call it every {@link #TICK_NS}. */
    public void tick() {
        final long nowNs = groups.nanoTime();
        final int[] groupIds = host.groups();
        watchLedRanges(groupIds, nowNs);
        for (final RangeWatch watch : watches.values()) {
            watch.clearLocks(chores, Keeper::reported, nowNs);
            watch.measureLoad(nowNs);
        }
        if (identifying.isDone()) {
            identifyRanges();
        }
        start(clearings, watch -> watch.deleteCleared(chores));
        start(sweeps, watch -> watch.sweep(chores, budget, nowNs));
        // If the host leads other busy ranges, placement can move one of them whole.
        final boolean hasOneBusy =
                watches.values().stream().filter(RangeWatch::isBusy).count() == 1;
        start(reshapings, watch -> watch.reshape(chores, id -> hasOneBusy && host.hasHostOutside(id), nowNs));
        if (asking.isDone() && host.leads(Route.REGISTER_GROUP)) {
            watchRegister(nowNs);
        }
        if (removal.isDone() && groupIds.length > 0 && nowNs - removalNs >= REMOVAL_INTERVAL_NS) {
            removalNs = nowNs;
            removal = reported(removeEnded(groupIds));
        }
    }

    private void watchLedRanges(final int[] groupIds, final long nowNs) {
        final Map<Integer, RangeWatch> led = new LinkedHashMap<>();
        for (final int groupId : groupIds) {
            final Range range = host.range(groupId);
            if (range != null && host.leads(groupId)) {
                final RangeWatch known = watches.get(groupId);
                led.put(
                        groupId,
                        known != null && known.watches(range) ? known : new RangeWatch(groupId, range, rules, nowNs));
            }
        }
        watches = led;
    }

    private void identifyRanges() {
        final List<Integer> groupIds = watches.entrySet().stream()
                .filter(watch -> watch.getValue().needsFormatTwo())
                .map(Map.Entry::getKey)
                .filter(groupId -> host.commandVersion(groupId) >= Format.COMMAND_VERSION)
                .limit(MAX_IDENTIFIED)
                .toList();
        if (!groupIds.isEmpty()) {
            identifying =
                    reported(Futures.all(groupIds.stream().map(chores::identify).toList()));
        }
    }

    /** Begins at a random range, so that none waits for ever. */
    private void start(
            final List<CompletableFuture<?>> running,
            final Function<RangeWatch, @Nullable CompletableFuture<?>> chore) {
        final List<RangeWatch> all = new ArrayList<>(watches.values());
        running.removeIf(CompletableFuture::isDone);
        Collections.rotate(all, (int) groups.random());
        for (int i = 0; i < all.size() && running.size() < MAX_RUNNING; i++) {
            final CompletableFuture<?> work = chore.apply(all.get(i));
            if (work != null) {
                running.add(reported(work));
            }
        }
    }

    private void watchRegister(final long nowNs) {
        long lastVersion = 0;
        if (!asking.isCompletedExceptionally()) {
            final RegisterWork work = asking.join();
            registerWork = work;
            lastVersion = work.version();
            for (final Commit commit : work.commits()) {
                commits.see(commit, nowNs, PATIENCE_NS, () -> reported(chores.finish(commit)));
            }
            for (final Change change : work.changes()) {
                changes.see(change, nowNs, PATIENCE_NS, () -> reported(chores.complete(change)));
            }
            commits.endRound();
            changes.endRound();
        }
        // The same part of a long list must be seen for long enough to become overdue.
        final int offset = Long.hashCode(nowNs / (3 * PATIENCE_NS) * OFFSET_STRIDE) & Integer.MAX_VALUE;
        asking = chores.register()
                .query(Out.of(RegisterOperation.WORK).number(lastVersion).integer(offset))
                .thenApply(in -> RegisterWork.read(in, groups.nanoTime()));
    }

    /**
     * Each host ends its own merged ranges, so this needs no rights on other hosts, and covers a host that was down. The leader of the register
     * also ends those that no running host has.
     */
    private CompletableFuture<?> removeEnded(final int[] groupIds) {
        final int[] otherIds = host.leads(Route.REGISTER_GROUP) ? host.recordedGroups() : new int[0];
        final List<Integer> asked = new ArrayList<>(IntStream.concat(IntStream.of(groupIds), IntStream.of(otherIds))
                .distinct()
                .boxed()
                .toList());
        Collections.rotate(asked, (int) groups.random());
        return chores.register()
                .query(Out.of(RegisterOperation.ENDED)
                        .list(asked.subList(0, Math.min(asked.size(), MAX_ASKED_GROUPS)), Out::integer))
                .thenCompose(in ->
                        Futures.all(in.list(In::integer).stream().map(host::end).toList()));
    }

    /** Each chore is tried again. Faults of the cluster are expected, and the status of the hosts shows them. */
    private static CompletableFuture<?> reported(final CompletableFuture<?> work) {
        return work.whenComplete((result, error) -> {
            if (error != null) {
                final Throwable cause = Futures.causeOf(error);
                final boolean isExpected =
                        cause instanceof ClientException && !(cause instanceof RequestRejectedException);
                LOG.log(isExpected ? Level.DEBUG : Level.WARNING, () -> "a chore of the keeper has failed: " + cause);
            }
        });
    }
}
