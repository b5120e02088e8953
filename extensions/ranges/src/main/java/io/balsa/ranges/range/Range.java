package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.RangeSize;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.StateReader;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a range, over any {@link Batch}. It checks the bounds and the horizon of each {@link RangeOperation}, and passes it on.
 *
 * <p>Threading: as for any state machine. A keeper's thread may call {@link #head}, {@link #locks}, {@link #load}, {@link #hasClears} and {@link #horizonForClears}.
 */
public final class Range {
    /** The content of a range must fit into one answer, and into one command. */
    public static final int MAX_MERGE_BYTES = 256 << 10;

    /** Less deleted data is not worth a compaction. */
    private static final long LEAST_RECLAIMED_BYTES = 1 << 20;

    /** Each read passes the list of waiting clears. */
    private static final int MOST_DELAYED_CLEARS = 16;

    private final int groupId;
    private final RecentValues recent;
    private final int stepRows;
    private final Runnable onShrunk;
    private final Load load = new Load();
    private volatile Head head = Head.empty(Span.NONE);
    private volatile Locks locks = new Locks();
    private volatile Versions versions;

    /** The largest size since the space was last reclaimed. */
    private long peakBytes;

    /** Whether the last command had {@link Format#THIRD_COMMAND_VERSION}. */
    private boolean knowsThree;

    /** Whether the last command that this replica has refused as the leader lacked only heap. */
    volatile boolean lacksHeap;

    /**
     * @param stepRows rows in a step of a clear or a check; the same on all replicas. A simulation has few rows, and needs short steps
     * @param onShrunk called in a command that completes the deletion of a large part of the rows
     */
    public Range(final int groupId, final RecentValues recent, final int stepRows, final Runnable onShrunk) {
        this.stepRows = stepRows;
        this.onShrunk = onShrunk;
        this.recent = recent;
        this.groupId = groupId;
        versions = new Versions(recent, stepRows, Clears.NONE, 0);
    }

    public Head head() {
        return head;
    }

    public Locks locks() {
        return locks;
    }

    public Load load() {
        return load;
    }

    /** Returns whether cleared keys wait for a {@link RangeOperation#CLEAR_STEP}. */
    public boolean hasClears() {
        return !versions.clears().list().isEmpty();
    }

    /**
     * Returns the horizon that the steps of the clears should wait for, or 0. Above a clear, they need no row for each deleted key. If no pin is
     * older than the clear, that takes only seconds.
     */
    public long horizonForClears() {
        final List<Clears.Clear> waiting = versions.clears().list();
        return head.hasFormatThree()
                        && !waiting.isEmpty()
                        && waiting.size() <= MOST_DELAYED_CLEARS
                        && waiting.stream().allMatch(clear -> clear.decision().keepBelow() == 0)
                ? waiting.get(0).decision().version()
                : 0;
    }

    /** Reads the head, the locks and the clears, after the rows were replaced or a command has failed. */
    public void reload(final StateReader state) {
        final byte[] stored = state.get(Layout.HEAD);
        head = stored != null
                ? Head.decode(stored, groupId)
                : Head.empty(groupId == Route.FIRST_GROUP ? Span.ALL : Span.NONE);
        locks = Locks.load(state);
        versions = new Versions(recent, stepRows, Clears.load(state), head.deletedUntil());
        peakBytes = head.bytes();
    }

    public void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        final In in = In.copyOf(command.buffer(), command.offset(), command.length());
        final RangeOperation operation = RangeOperation.read(in);
        in.require(operation.compareTo(RangeOperation.IDENTIFY) < 0
                || command.version() >= Format.COMMAND_VERSION
                || head.hasFormatTwo());
        knowsThree = command.version() >= Format.THIRD_COMMAND_VERSION;
        in.require(operation != RangeOperation.RESTORE || knowsThree);
        final Out answer = switch (operation) {
            case PREPARE -> prepare(batch, in);
            case PREPARE_MORE -> head.hasFormatTwo() ? prepare(batch, in) : Out.of(Status.REFUSED);
            case FINISH -> finish(batch, in);
            case DROP_CLAIM -> dropClaim(batch, in.id(), in.id());
            case SWEEP -> sweep(batch, in.number(), head.hasFormatThree() && in.hasMore() && in.flag());
            case CLEAR_STEP -> deleteCleared(batch, knowsThree ? in.numberOr(0) : 0);
            case SPLIT -> store(batch, Reshaping.split(batch, head, versions, locks, Change.read(in)));
            case FREEZE -> freeze(batch, Change.read(in), formatOfLeft(in));
            case ABSORB -> store(batch, Reshaping.absorb(batch, head, versions, Change.read(in), in.bytes()));
            case IDENTIFY -> store(batch, head.identified(in.number()));
            case RESTORE -> markRestore(batch, in.span(), in.flag());
            default -> throw new CommandRejectedException("a query of the range store was sent as a command");
        };
        if (knowsThree && !head.hasFormatThree() && !hasClears() && !head.isFrozen()) {
            versions.onFormatThree(batch);
            store(batch, head.inFormatThree());
        }
        (operation == RangeOperation.IDENTIFY && head.hasFormatThree() ? answer.number(head.format()) : answer)
                .copyTo(response);
    }

    private int formatOfLeft(final In in) {
        return hasMore(in) && in.flag() ? in.hasMore() && in.flag() ? Format.VERSION : 2 : 1;
    }

    private Out markRestore(final Batch batch, final Span span, final boolean isRestoring) {
        if (!head.serves(span)) {
            return Out.of(Status.MOVED);
        }
        return head.hasFormatThree() ? store(batch, head.restoring(isRestoring)) : Out.of(Status.REFUSED);
    }

    private Out deleteCleared(final Batch batch, final long horizon) {
        if (hasClears()) {
            store(batch, versions.deleteCleared(batch, head.swept(horizon, head.sweepFrom()), horizon));
        }
        return reclaimUnless(hasClears());
    }

    /** In format 1, a range ignores the later fields of a command, as its older replicas do. */
    private boolean hasMore(final In in) {
        return head.hasFormatTwo() && in.hasMore();
    }

    private Out prepare(final Batch batch, final In in) {
        final Lock lock = Lock.read(in);
        final boolean leavesScans = hasMore(in);
        if (leavesScans) {
            lock.footprint().readMore(in);
        }
        final List<Span> wanted = hasMore(in) ? in.list(In::span) : List.of();
        final Span hull = lock.footprint().hull();
        if (hull.isEmpty() || !head.serves(hull)) {
            return Out.of(Status.MOVED);
        }
        load.add(hull.from());
        if (lock.id().version() < head.horizon()) {
            return Out.of(Status.TOO_OLD);
        }
        if (!locks.hasRoom()
                || (!lock.footprint().clears().isEmpty()
                        && !locks.hasRoomForClears(versions.clears().list().size()))) {
            return Out.of(Status.CONFLICT).key(hull.from()).number(0);
        }
        if (lock.claimMs() > 0) {
            final Footprint claim = lock.footprint().withoutValues();
            wanted.forEach(span -> claim.reads().add(span.within(head.span())));
            locks.put(batch, Layout.CLAIMS, Held.of(lock.with(claim), head));
        }
        final List<Key> claimed = locks.claimedBefore(lock, head.hasFormatTwo());
        final Key conflict = claimed.isEmpty() ? conflictOf(batch, lock, leavesScans) : claimed.get(0);
        if (conflict != null) {
            return Out.of(Status.CONFLICT).key(conflict).number(claimed.size());
        }
        locks.put(batch, Layout.LOCKS, Held.of(lock, head));
        return leavesScans ? Out.of(Status.OK).flag(mayHaveChanged(lock)) : Out.of(Status.OK);
    }

    private boolean mayHaveChanged(final Lock lock) {
        return head.newestVersion() > lock.id().version();
    }

    /** A scan may have passed any number of rows. A sender of format 2 checks them with queries, while its lock keeps them from changing. */
    private @Nullable Key conflictOf(final StateReader state, final Lock lock, final boolean leavesScans) {
        final Key locked = locks.conflictOf(lock, head.hasFormatTwo());
        if (locked != null || !mayHaveChanged(lock)) {
            return locked;
        }
        for (final Span span : lock.footprint().reads().list()) {
            final Key changed = leavesScans && !span.isPoint()
                    ? null
                    : versions.firstChange(state, head, span, lock.id().version());
            if (changed != null) {
                return changed;
            }
        }
        return null;
    }

    private Out finish(final Batch batch, final In in) {
        final Id id = in.id();
        final long version = in.number();
        final Span span = in.span();
        final Decision decision = new Decision(version, hasMore(in) ? in.number() : Decision.KEEP_ALL);
        // A part of the lock may be in another range now. The sender must learn that, or it would release the record
        // too early.
        if (!head.serves(span)) {
            return Out.of(Status.MOVED);
        }
        final Held held = locks.find(id);
        if (held == null) {
            return Out.of(Status.OK);
        }
        final Head[] written = {head};
        if (decision.isCommit()) {
            locks.remove(batch, Layout.CLAIMS, held.lock().call());
            written[0] = head.hasFormatTwo() ? head.grown(version, head.sizes()) : head;
        }
        locks.finish(
                batch,
                head,
                held,
                decision,
                (lock, commit) -> written[0] = versions.apply(batch, written[0], lock.footprint(), commit));
        return store(batch, written[0]);
    }

    private Out dropClaim(final Batch batch, final Id call, final Id attempt) {
        locks.dropClaim(batch, call, attempt);
        return Out.of(Status.OK);
    }

    private Out sweep(final Batch batch, final long horizon, final boolean separates) {
        if (head.isFrozen()) {
            return Out.of(Status.MOVED);
        }
        store(batch, versions.sweep(batch, head, horizon, separates));
        return reclaimUnless(!head.sweepFrom().equals(Key.FIRST));
    }

    /** Answers a step that deletes rows. After the last one, a range that has lost a third of its size frees that space. */
    private Out reclaimUnless(final boolean hasMore) {
        if (!hasMore && peakBytes - head.bytes() > Math.max(LEAST_RECLAIMED_BYTES, peakBytes / 3)) {
            peakBytes = head.bytes();
            onShrunk.run();
        }
        return Out.of(Status.OK).flag(hasMore);
    }

    private Out freeze(final Batch batch, final Change change, final int formatOfLeft) {
        final boolean isReady = locks.locks().isEmpty() && !hasClears() && head.format() <= formatOfLeft;
        final Out answer = store(batch, Reshaping.freeze(head, isReady, change));
        return head.isFrozen() && head.lastChangeId() == change.id()
                ? answer.bytes(Reshaping.contentOf(batch, head))
                : Out.of(Status.REFUSED);
    }

    private Out store(final Batch batch, final Head changed) {
        if (!changed.equals(head)) {
            // A cleared key or a dropped value leaves the size without a sweep.
            peakBytes = changed.span().equals(head.span()) ? Math.max(peakBytes, head.bytes()) : changed.bytes();
            batch.put(Layout.HEAD, changed.encode());
            head = changed;
        }
        if (head.oldBytes() == 0) {
            versions.onNoOldRows();
        }
        return Out.of(Status.OK);
    }

    /** @param later runs an answer that reads many rows, on a view of this moment */
    public void query(
            final In in,
            final StateReader state,
            final ResponseWriter response,
            final Consumer<BiConsumer<StateReader, ResponseWriter>> later) {
        final Head now = head;
        switch (RangeOperation.read(in)) {
            case READ -> read(Read.read(in), state).copyTo(response);
            case CHECK -> check(in.span(), in.number(), state).copyTo(response);
            case SIZE ->
                new RangeSize(now.liveBytes(), now.oldBytes(), locks.locks().size(), lacksHeap)
                        .writeTo(Out.of(Status.OK))
                        .copyTo(response);
            case MIDDLE ->
                later.accept((view, late) -> {
                    final Key key = Rows.middle(view, now);
                    (key == null ? Out.of(Status.REFUSED) : Out.of(Status.OK).key(key)).copyTo(late);
                });
            default -> in.require(false);
        }
    }

    private Out read(final Read read, final StateReader state) {
        if (!head.serves(read.span())) {
            return Out.of(Status.MOVED);
        }
        if (head.store().isRestoring() && read.version() == Read.NEWEST) {
            // The reader then asks the register for a version, and is refused there.
            return Out.of(Status.LOCKED).list(List.<Id>of(), Out::id);
        }
        load.add(read.span().from());
        return read.version() < head.horizon()
                ? Out.of(Status.TOO_OLD)
                : PageReader.answer(read, state, head, versions, locks);
    }

    private Out check(final Span span, final long version, final StateReader state) {
        if (!head.serves(span)) {
            return Out.of(Status.MOVED);
        }
        if (version < head.horizon()) {
            return Out.of(Status.TOO_OLD);
        }
        final Out[] answer = {Out.of(Status.OK).span(span)};
        if (versions.isKnownUnchanged(head, span, version)) {
            return answer[0];
        }
        final int[] rows = {0};
        versions.scan(state, head, span, false, version, false, top -> {
            if (versions.changedVersion(top) > version) {
                answer[0] = Out.of(Status.CONFLICT).key(top.key()).number(0);
                return false;
            }
            rows[0] += Rows.weightOf(top.stamped());
            if (rows[0] >= stepRows) {
                answer[0] = Out.of(Status.OK).span(span.through(top.key(), false));
            }
            return rows[0] < stepRows;
        });
        return answer[0];
    }

    /** Returns how many bytes a {@link RangeOperation#CLEAR_STEP} would write now. */
    long bytesOfClearStep(final StateReader state, final long horizon) {
        return versions.bytesOfNextStep(state, head, knowsThree || head.hasFormatThree() ? horizon : 0);
    }
}
