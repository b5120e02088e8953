package ranges;

import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.rocksdb.StateReader;
import io.balsa.rocksdb.TypedRocksStateMachine;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import io.balsa.typed.codecs.JacksonCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The keys and values of one range. A split hands the upper half to a new group, so the first key of a range never changes. A query is a key.
 */
public final class Range extends TypedRocksStateMachine<Range.Command, String, Range.Result> {
    /** The group that starts with all keys, and issues the ids of the other groups. */
    public static final int FIRST_GROUP = 0;

    /** Changes a range. */
    public sealed interface Command {}

    /** Sets a value. The result is the previous one. */
    public record Put(String key, String value) implements Command {}

    /** Sets a value only if the key has the expected one. The result is the previous value. */
    public record Swap(String key, String expected, String value) implements Command {}

    /** Asks the first group for an id that no group has had. */
    public record NewId() implements Command {}

    /** Splits the range if it has more than {@code maxKeys}. The result is {@link Moved} if it did. */
    public record Split(int groupId, int maxKeys) implements Command {}

    /** The answer to a command or a query. */
    public sealed interface Result {}

    /** The value of a key; empty if the key was never set. */
    public record Value(String text) implements Result {}

    /** The answer to {@link NewId}. */
    public record Id(int groupId) implements Result {}

    /** The key belongs to the range that begins at {@code firstKey}, or to one that has split off from it. The request had no effect. */
    public record Moved(String firstKey, int groupId) implements Result {}

    /** The codecs that both the hosts and their clients use. */
    public static final Codecs<Command, String, Result> CODECS =
            new Codecs<>(JacksonCodec.of(Command.class), Codec.STRING, JacksonCodec.of(Result.class));

    // The first byte of a row says what it holds.
    private static final byte[] KEY_COUNT = {'c'};
    private static final byte[] LAST_ID = {'i'};
    private static final byte[] MOVES = {'m'};
    private static final byte[] VALUES = {'v'};
    private static final Codec<Moved[]> MOVED = JacksonCodec.of(Moved[].class);

    private final LongConsumer onResized;

    /** Creates a replica, which reports each new number of its keys. */
    public Range(final SharedDatabase database, final int groupId, final LongConsumer onResized) {
        super(database, groupId);
        this.onResized = onResized;
    }

    @Override
    public Codecs<Command, String, Result> codecs() {
        return CODECS;
    }

    @Override
    protected Result query(final String key, final StateReader state) {
        for (final Moved moved : moves(state)) {
            if (key.compareTo(moved.firstKey()) >= 0) {
                return moved;
            }
        }
        final byte[] value = state.get(rowOf(key));
        return new Value(value == null ? "" : Codec.STRING.decode(value));
    }

    @Override
    protected Result apply(final Command command, final CommittedCommand entry, final Batch batch) {
        if (command instanceof Put put) {
            return setIf(previous -> true, put.key(), put.value(), batch);
        }
        if (command instanceof Swap swap) {
            return setIf(swap.expected()::equals, swap.key(), swap.value(), batch);
        }
        return command instanceof Split split ? split(split, batch) : new Id(add(LAST_ID, 1, batch));
    }

    /** Checks the bounds now, not when the command is sent: a split may be ahead of it in the log. */
    private Result setIf(final Predicate<String> condition, final String key, final String value, final Batch batch) {
        final Result found = query(key, batch);
        if (found instanceof Value previous && condition.test(previous.text())) {
            if (batch.get(rowOf(key)) == null) {
                onResized.accept(add(KEY_COUNT, 1, batch));
            }
            batch.put(rowOf(key), Codec.STRING.encode(value));
        }
        return found;
    }

    private Result split(final Split split, final Batch batch) {
        final int keyCount = add(KEY_COUNT, 0, batch);
        if (keyCount <= Math.max(1, split.maxKeys())) {
            return new Value("");
        }
        final int keptCount = keyCount / 2;
        final byte[] middle =
                batch.scan(VALUES, null, keptCount + 1).get(keptCount).getKey();
        final Moved moved = new Moved(keyOf(middle), split.groupId());
        final Moved[] earlier = moves(batch);
        // The new range ends where this one has ended so far.
        final Moved[] end = Arrays.copyOfRange(earlier, Math.max(0, earlier.length - 1), earlier.length);
        batch.split(
                split.groupId(),
                middle,
                null,
                List.of(
                        Map.entry(KEY_COUNT, Codec.LONG.encode((long) keyCount - keptCount)),
                        Map.entry(MOVES, MOVED.encode(end))));
        batch.put(
                MOVES,
                MOVED.encode(Stream.concat(Stream.of(earlier), Stream.of(moved)).toArray(Moved[]::new)));
        onResized.accept(add(KEY_COUNT, keptCount - keyCount, batch));
        return moved;
    }

    /** Returns the higher ranges that this one knows, highest first. */
    private static Moved[] moves(final StateReader state) {
        final byte[] moves = state.get(MOVES);
        return moves == null ? new Moved[0] : MOVED.decode(moves);
    }

    private static int add(final byte[] row, final int amount, final Batch batch) {
        final byte[] before = batch.get(row);
        final long sum = amount + (before == null ? 0 : Codec.LONG.decode(before));
        batch.put(row, Codec.LONG.encode(sum));
        return Math.toIntExact(sum);
    }

    /** Two bytes per character give the rows the order of {@link String#compareTo}. */
    private static byte[] rowOf(final String key) {
        final ByteBuffer row = ByteBuffer.allocate(1 + 2 * key.length()).put(VALUES);
        row.asCharBuffer().put(key);
        return row.array();
    }

    private static String keyOf(final byte[] row) {
        return ByteBuffer.wrap(row).position(1).asCharBuffer().toString();
    }
}
