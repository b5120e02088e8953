package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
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
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a range, over any {@link Batch}. It checks the bounds and the horizon of each {@link RangeOperation}, and passes it on.
 *
 * <p>Threading: as for any state machine. A keeper's thread may call {@link #head}, {@link #locks} and {@link #load}.
 */
public final class Range {
    /** The content of a range must fit into one answer, and into one command. */
    public static final int MAX_MERGE_BYTES = 256 << 10;

    /** Less deleted data is not worth a compaction. */
    private static final long LEAST_RECLAIMED_BYTES = 1 << 20;

    private final int groupId;
    private final Runnable onShrunk;
    private final Load load = new Load();
    private volatile Head head = Head.empty(Span.NONE);
    private volatile Locks locks = new Locks();

    /** The largest size since the space was last reclaimed. */
    private long peakBytes;

    /** @param onShrunk called in a command that completes the deletion of a large part of the rows */
    public Range(final int groupId, final Runnable onShrunk) {
        this.onShrunk = onShrunk;
        this.groupId = groupId;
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

    /** Reads the head and the locks, after the rows were replaced or a command has failed. */
    public void reload(final StateReader state) {
        final byte[] stored = state.get(Layout.HEAD);
        head = stored != null
                ? Head.decode(stored, groupId)
                : Head.empty(groupId == Route.FIRST_GROUP ? Span.ALL : Span.NONE);
        locks = Locks.load(state);
        peakBytes = head.bytes();
    }

    public void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        final In in = In.copyOf(command.buffer(), command.offset(), command.length());
        final Out answer =
                switch (RangeOperation.read(in)) {
                    case PREPARE -> prepare(batch, Lock.read(in));
                    case FINISH -> finish(batch, in.id(), in.number(), in.span());
                    case DROP_CLAIM -> dropClaim(batch, in.id(), in.id());
                    case SWEEP -> sweep(batch, in.number());
                    case SPLIT -> store(batch, Reshaping.split(batch, head, locks, Change.read(in)));
                    case FREEZE -> freeze(batch, Change.read(in));
                    case ABSORB -> store(batch, Reshaping.absorb(batch, head, Change.read(in), in.bytes()));
                    default -> throw new CommandRejectedException("a query of the range store was sent as a command");
                };
        answer.copyTo(response);
    }

    private Out prepare(final Batch batch, final Lock lock) {
        final Span hull = lock.footprint().hull();
        if (hull.isEmpty() || !head.serves(hull)) {
            return Out.of(Status.MOVED);
        }
        load.add(hull.from());
        if (lock.id().version() < head.horizon()) {
            return Out.of(Status.TOO_OLD);
        }
        if (!locks.hasRoom()) {
            return Out.of(Status.CONFLICT).key(hull.from()).number(0);
        }
        if (lock.claimMs() > 0) {
            locks.put(batch, Layout.CLAIMS, lock.with(lock.footprint().withoutValues()));
        }
        final List<Key> claimed = locks.claimedBefore(lock);
        final Key conflict = claimed.isEmpty() ? conflictOf(batch, lock) : claimed.get(0);
        if (conflict != null) {
            return Out.of(Status.CONFLICT).key(conflict).number(claimed.size());
        }
        locks.put(batch, Layout.LOCKS, lock);
        return Out.of(Status.OK);
    }

    private @Nullable Key conflictOf(final StateReader state, final Lock lock) {
        final Key locked = locks.conflictOf(lock);
        if (locked != null || head.newestVersion() <= lock.id().version()) {
            return locked;
        }
        for (final Span span : lock.footprint().readSpans()) {
            final Key changed = Versions.changedAfter(state, span, lock.id().version());
            if (changed != null) {
                return changed;
            }
        }
        return null;
    }

    private Out finish(final Batch batch, final Id id, final long version, final Span span) {
        // A part of the lock may be in another range now. The sender must learn that, or it would release the record
        // too early.
        if (!head.serves(span)) {
            return Out.of(Status.MOVED);
        }
        final Lock lock = locks.remove(batch, Layout.LOCKS, id);
        if (lock == null || version == Commit.NONE) {
            return Out.of(Status.OK);
        }
        locks.remove(batch, Layout.CLAIMS, lock.call());
        Head written = head;
        for (final Map.Entry<Key, byte @Nullable []> write :
                lock.footprint().writes().entrySet()) {
            written = Versions.write(batch, written, write.getKey(), write.getValue(), version);
        }
        return store(batch, written);
    }

    private Out dropClaim(final Batch batch, final Id call, final Id attempt) {
        locks.dropClaim(batch, call, attempt);
        return Out.of(Status.OK);
    }

    private Out sweep(final Batch batch, final long horizon) {
        if (head.isFrozen()) {
            return Out.of(Status.MOVED);
        }
        peakBytes = Math.max(peakBytes, head.bytes());
        final Out answer = store(batch, Versions.sweep(batch, head, horizon));
        final boolean hasMore = !head.sweepFrom().equals(Key.FIRST);
        if (!hasMore && peakBytes - head.bytes() > Math.max(LEAST_RECLAIMED_BYTES, peakBytes / 3)) {
            peakBytes = head.bytes();
            onShrunk.run();
        }
        return answer.flag(hasMore);
    }

    private Out freeze(final Batch batch, final Change change) {
        final Out answer = store(batch, Reshaping.freeze(head, locks, change));
        return head.isFrozen() && head.lastChangeId() == change.id()
                ? answer.bytes(Reshaping.contentOf(batch, head))
                : Out.of(Status.REFUSED);
    }

    private Out store(final Batch batch, final Head changed) {
        if (!changed.equals(head)) {
            if (!changed.span().equals(head.span())) {
                peakBytes = changed.bytes();
            }
            batch.put(Layout.HEAD, changed.encode());
            head = changed;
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
            case SIZE ->
                Out.of(Status.OK)
                        .number(now.liveBytes())
                        .number(now.oldBytes())
                        .number(locks.locks().size())
                        .copyTo(response);
            case MIDDLE ->
                later.accept((view, late) -> {
                    final Key key = Versions.middle(view, now);
                    (key == null ? Out.of(Status.REFUSED) : Out.of(Status.OK).key(key)).copyTo(late);
                });
            default -> in.require(false);
        }
    }

    private Out read(final Read read, final StateReader state) {
        if (!head.serves(read.span())) {
            return Out.of(Status.MOVED);
        }
        load.add(read.span().from());
        return read.version() < head.horizon() ? Out.of(Status.TOO_OLD) : PageReader.answer(read, state, locks);
    }

    /** Returns the length of the values that the commit of a prepare copies into old rows. */
    static long copiedBytes(final In command, final StateReader state) {
        long bytes = 0;
        try {
            if (RangeOperation.read(command) == RangeOperation.PREPARE) {
                for (final Key key : Lock.read(command).footprint().writes().keySet()) {
                    final byte[] stamped = state.get(Layout.topRow(key));
                    bytes += stamped == null || Layout.isDeleted(stamped) ? 0 : key.bytes().length + stamped.length;
                }
            }
        } catch (final CommandRejectedException malformed) {
            // Its sender learns the reason when it is applied.
        }
        return bytes;
    }

    /** Returns whether a command needs room on the disk: for new values, or for the copy of a split. */
    boolean addsData(final In command) {
        return switch (RangeOperation.read(command)) {
            case PREPARE ->
                Lock.read(command).footprint().writes().values().stream().anyMatch(Objects::nonNull);
            case SPLIT -> Change.read(command).id() > head.lastChangeId();
            default -> false;
        };
    }
}
