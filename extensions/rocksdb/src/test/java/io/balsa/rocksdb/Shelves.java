package io.balsa.rocksdb;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.testkit.Sharding;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Counts items on numbered shelves, each of which a timer empties. Its only constructor is the one for production. */
class Shelves extends TypedRocksStateMachine<byte[], Long, Long> implements TimedStateMachine {
    private static final Codecs<byte[], Long, Long> CODECS = new Codecs<>(Codec.BYTES, Codec.LONG, Codec.LONG);
    private static final int COUNT = 20;
    private static final byte ADD = 0;
    private static final byte SPLIT = 1;

    /** Sorts before all shelves. Its value is the first shelf that has moved, and the group that has got it. */
    private static final byte[] END = {};

    /** A command has its kind, its shelf, and a delay or the id of the child. A negative answer names another group. */
    static final class Keys implements Sharding<Byte, byte[], Long, Long> {
        @Override
        public Codecs<byte[], Long, Long> codecs() {
            return CODECS;
        }

        @Override
        public List<Byte> keys() {
            return IntStream.range(0, COUNT).mapToObj(shelf -> (byte) shelf).toList();
        }

        @Override
        public byte[] command(final Byte shelf, final Random random) {
            return new byte[] {ADD, shelf, (byte) (1 + random.nextInt(Byte.MAX_VALUE))};
        }

        @Override
        public Long read(final Byte shelf) {
            return (long) shelf;
        }

        @Override
        public byte[] split(final Byte shelf, final int childId) {
            return new byte[] {SPLIT, shelf, (byte) childId};
        }

        @Override
        public int movedTo(final Long answer) {
            return answer < 0 ? (int) -answer : HERE;
        }

        /** Returns a model that knows nothing of groups. */
        static BiFunction<byte[], Long, Long> model() {
            final long[] counts = new long[COUNT];
            final long[] expiries = new long[COUNT];
            return (command, timeMs) -> {
                final int shelf = command[1];
                counts[shelf] = expiries[shelf] <= timeMs ? 1 : counts[shelf] + 1;
                expiries[shelf] = timeMs + delayMs(command);
                return counts[shelf];
            };
        }
    }

    Shelves(final SharedDatabase database, final int groupId) {
        super(database, groupId);
    }

    /** A test plants its mistakes here. */
    byte[] firstMovedKey(final byte shelf) {
        return new byte[] {shelf};
    }

    /** A test plants its mistakes here. */
    long[] movedTimers(final byte shelf, final Batch batch) {
        return batch.timers().tailMap((long) shelf).keySet().stream()
                .mapToLong(id -> id)
                .toArray();
    }

    @Override
    public Codecs<byte[], Long, Long> codecs() {
        return CODECS;
    }

    @Override
    protected Long apply(final byte[] command, final CommittedCommand entry, final Batch batch) {
        final byte shelf = command[1];
        final long found = query((long) shelf, batch);
        if (found < 0) {
            return found;
        }
        if (command[0] == SPLIT) {
            batch.split(
                    command[2],
                    firstMovedKey(shelf),
                    null,
                    List.of(Map.entry(END, endOf(batch))),
                    movedTimers(shelf, batch));
            batch.put(END, new byte[] {shelf, command[2]});
            return 0L;
        }
        batch.put(new byte[] {shelf}, Codec.LONG.encode(found + 1));
        batch.schedule(shelf, entry.timeMs() + delayMs(command));
        return found + 1;
    }

    @Override
    protected Long query(final Long shelf, final StateReader state) {
        final byte[] end = endOf(state);
        if (shelf >= end[0]) {
            return (long) -end[1];
        }
        final byte[] count = state.get(new byte[] {shelf.byteValue()});
        return count == null ? 0 : Codec.LONG.decode(count);
    }

    @Override
    protected void onTimer(final long shelf, final long expiryMs, final Batch batch) {
        batch.delete(new byte[] {(byte) shelf});
    }

    private static long delayMs(final byte[] command) {
        return 4L * command[2];
    }

    private static byte[] endOf(final StateReader state) {
        return Objects.requireNonNullElse(state.get(END), new byte[] {COUNT, 0});
    }
}
