package io.balsa.testkit;

import static io.balsa.testkit.ShelfKeys.word;

import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.rocksdb.StateReader;
import io.balsa.rocksdb.TypedRocksStateMachine;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import java.util.List;
import java.util.Map;

/** The service of {@link ShelfKeys} in the database of its host. Tests plant mistakes in the methods that a split calls. */
class RocksShelves extends TypedRocksStateMachine<String, String, String> implements TimedStateMachine {
    /** Sorts before all shelves. Its value is the end of this group's keys, and the next group. */
    private static final byte[] END = {};

    RocksShelves(final SharedDatabase database, final int groupId) {
        super(database, groupId);
    }

    int firstMovedKey(final int first) {
        return first;
    }

    long[] movedTimers(final int first, final Batch batch) {
        return batch.timers().tailMap((long) first).keySet().stream().mapToLong(id -> id).toArray();
    }

    @Override
    public Codecs<String, String, String> codecs() {
        return ShelfKeys.CODECS;
    }

    @Override
    protected String apply(final String command, final CommittedCommand entry, final Batch batch) {
        final int key = word(command, 1);
        final String found = query(String.valueOf(key), batch);
        if (found.startsWith(ShelfKeys.MOVED)) {
            return found;
        }
        if (command.startsWith("split")) {
            batch.split(word(command, 2), row(firstMovedKey(key)), null, List.of(Map.entry(END, Codec.STRING.encode(endOf(batch)))), movedTimers(key, batch));
            batch.put(END, Codec.STRING.encode(key + " " + word(command, 2)));
            return "done";
        }
        batch.put(row(key), Codec.STRING.encode(String.valueOf(Integer.parseInt(found) + 1)));
        batch.schedule(key, entry.timeMs() + word(command, 2));
        return query(String.valueOf(key), batch);
    }

    @Override
    protected String query(final String text, final StateReader state) {
        final int key = Integer.parseInt(text);
        if (key >= word(endOf(state), 0)) {
            return ShelfKeys.MOVED + word(endOf(state), 1);
        }
        final byte[] count = state.get(row(key));
        return count == null ? "0" : Codec.STRING.decode(count);
    }

    @Override
    protected void onTimer(final long timerId, final long expiryMs, final Batch batch) {
        batch.delete(row((int) timerId));
    }

    private static String endOf(final StateReader state) {
        final byte[] end = state.get(END);
        return end == null ? ShelfKeys.COUNT + " 0" : Codec.STRING.decode(end);
    }

    private static byte[] row(final int key) {
        return new byte[] {(byte) key};
    }
}
