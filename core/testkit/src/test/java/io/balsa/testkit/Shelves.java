package io.balsa.testkit;

import static io.balsa.testkit.ShelfKeys.word;

import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.typed.Codecs;
import io.balsa.typed.TypedStateMachine;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The service of {@link ShelfKeys} in memory, with a planted mistake. */
final class Shelves implements TypedStateMachine<String, String, String>, TimedStateMachine {
    enum Mistake {
        NONE,
        PART_LACKS_FIRST_KEY,
        PARENT_KEEPS_PART,
        PARENT_NAMES_NO_CHILD,
        PARENT_NAMES_OTHER_GROUP,
        CHILD_FORGETS_NEXT_GROUP,
        APPLY_SKIPS_CHECK,
        TIMERS_STAY,
        ALL_TIMERS_MOVE,
        TIMERS_ARE_CANCELLED,
        ID_IS_REUSED,
        TIMERS_DIFFER_BY_HOST,
        END_IS_NOT_SAVED,
        SPLIT_IS_REJECTED
    }

    private final TreeMap<Integer, Integer> counts = new TreeMap<>();
    private final Mistake mistake;
    private final int instance;
    private int end = ShelfKeys.COUNT;
    private int nextGroup;
    private Timers timers;

    /** @param instance differs between replicas */
    Shelves(final Mistake mistake, final int instance) {
        this.mistake = mistake;
        this.instance = instance;
    }

    @Override
    public Codecs<String, String, String> codecs() {
        return ShelfKeys.CODECS;
    }

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public String apply(final String command, final CommittedCommand entry) {
        final int key = word(command, 1);
        if (key >= end && mistake != Mistake.APPLY_SKIPS_CHECK) {
            return ShelfKeys.MOVED + nextGroup;
        }
        if (command.startsWith("split")) {
            splitAt(key, word(command, 2), entry);
            return "done";
        }
        timers.schedule(key, entry.timeMs() + word(command, 2));
        counts.merge(key, 1, Integer::sum);
        return query(String.valueOf(key));
    }

    private void splitAt(final int first, final int unusedId, final CommittedCommand entry) {
        if (mistake == Mistake.SPLIT_IS_REJECTED) {
            throw new CommandRejectedException("too small");
        }
        final int childId = mistake == Mistake.ID_IS_REUSED ? 1 + unusedId % 2 : unusedId;
        final Shelves part = new Shelves(mistake, instance);
        part.counts.putAll(counts.tailMap(first, mistake != Mistake.PART_LACKS_FIRST_KEY));
        part.end = mistake == Mistake.CHILD_FORGETS_NEXT_GROUP ? ShelfKeys.COUNT : end;
        part.nextGroup = nextGroup;
        final long[] moved = LongStream.of(timers.ids())
                .filter(id -> mistake == Mistake.ALL_TIMERS_MOVE || (id >= first && mistake != Mistake.TIMERS_STAY))
                .skip(mistake == Mistake.TIMERS_DIFFER_BY_HOST ? instance % 2 : 0)
                .toArray();
        if (mistake == Mistake.TIMERS_ARE_CANCELLED) {
            LongStream.of(moved).forEach(timers::cancel);
        }
        entry.split(childId, part, moved);
        if (mistake != Mistake.PARENT_KEEPS_PART) {
            counts.tailMap(first).clear();
            end = mistake == Mistake.PARENT_NAMES_NO_CHILD ? end : first;
            nextGroup = mistake == Mistake.PARENT_NAMES_OTHER_GROUP ? 99 : childId;
        }
    }

    @Override
    public String query(final String text) {
        final int key = Integer.parseInt(text);
        final long expiryMs = timers.expiryMs(key);
        if (key >= end) {
            return ShelfKeys.MOVED + nextGroup;
        }
        // Only the correct service shows its timers, so that nothing but the check of timers finds their mistakes.
        return counts.getOrDefault(key, 0)
                + (mistake == Mistake.NONE && expiryMs != Timers.NOT_SCHEDULED
                        ? " for " + (expiryMs - timers.timeMs())
                        : "");
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        counts.remove((int) timerId);
    }

    @Override
    public byte[] save() {
        final ByteBuffer state = ByteBuffer.allocate(2 * Integer.BYTES * (1 + counts.size()));
        state.putInt(mistake == Mistake.END_IS_NOT_SAVED ? ShelfKeys.COUNT : end)
                .putInt(nextGroup);
        counts.forEach((key, count) -> state.putInt(key).putInt(count));
        return state.array();
    }

    @Override
    public void load(final byte[] bytes) {
        final ByteBuffer state = ByteBuffer.wrap(bytes);
        end = state.getInt();
        nextGroup = state.getInt();
        counts.clear();
        while (state.hasRemaining()) {
            counts.put(state.getInt(), state.getInt());
        }
    }
}
