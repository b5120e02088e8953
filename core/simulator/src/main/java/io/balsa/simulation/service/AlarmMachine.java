package io.balsa.simulation.service;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Another state machine plus some timers. Each command starts, moves or cancels one. The time must never go back, and each timer must expire
 * once, not early, and in order. In some runs, the timers begin with a new command version.
 */
public final class AlarmMachine implements TimedStateMachine {
    static final String PROPERTY = "timers expire once and in order";

    private static final int TIMERS = 32;
    private static final int LONGEST_MS = 400;
    private static final int HASH_OFFSET = TIMERS * Long.BYTES;
    private static final int TIME_OFFSET = HASH_OFFSET + Long.BYTES;
    private static final int LENGTH = TIME_OFFSET + Long.BYTES;

    private final StateMachine other;
    private final int since;
    /** For each timer the time at which it expires, or 0; then the hash of what has happened, and the last time seen. */
    private final UnsafeBuffer state = new UnsafeBuffer(new byte[LENGTH]);

    private @Nullable Timers timers;
    private long lastExpiryMs;

    /** @param since command version since which there are timers */
    public AlarmMachine(final StateMachine other, final int since) {
        this.other = other;
        this.since = since;
    }

    @Override
    public int timedSince() {
        return since;
    }

    @Override
    public int commandVersion() {
        return other.commandVersion();
    }

    @Override
    public void useTimers(final Timers clock) {
        timers = clock;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        if (command.version() >= since) {
            changeTimer(command);
        }
        other.apply(command, response);
    }

    private void changeTimer(final CommittedCommand command) {
        final long timeMs = command.timeMs();
        require(timeMs > 0, PROPERTY, "a command has no time: index=%d", command.index());
        final int id = (int) (command.index() % TIMERS);
        seeTime(timeMs);
        if (command.index() % 7 == 0) {
            final boolean wasStarted = Objects.requireNonNull(timers).cancel(id);
            require(wasStarted == (expiryOf(id) != 0), PROPERTY, "a timer is not as it was left: id=%d", id);
            state.putLong(id * Long.BYTES, 0);
        } else {
            final long expiryMs = timeMs + 1 + command.index() * 31 % LONGEST_MS;
            // A time in the past counts as the next millisecond.
            Objects.requireNonNull(timers).schedule(id, expiryMs == timeMs + 1 ? timeMs - LONGEST_MS : expiryMs);
            state.putLong(id * Long.BYTES, expiryMs);
        }
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        final long timeMs = Objects.requireNonNull(timers).timeMs();
        require(
                expiryMs == expiryOf((int) timerId) && expiryMs <= timeMs && expiryMs >= lastExpiryMs,
                PROPERTY,
                "id=%d, expiryMs=%d, expected=%d, timeMs=%d, lastExpiryMs=%d",
                timerId,
                expiryMs,
                expiryOf((int) timerId),
                timeMs,
                lastExpiryMs);
        lastExpiryMs = expiryMs;
        seeTime(timeMs);
        state.putLong((int) timerId * Long.BYTES, 0);
        state.putLong(HASH_OFFSET, StateHash.mix(StateHash.mix(state.getLong(HASH_OFFSET), timerId), timeMs));
    }

    private long expiryOf(final int id) {
        return state.getLong(id * Long.BYTES);
    }

    private void seeTime(final long timeMs) {
        final long lastMs = state.getLong(TIME_OFFSET);
        require(timeMs >= lastMs, PROPERTY, "the time goes back: timeMs=%d, lastMs=%d", timeMs, lastMs);
        state.putLong(TIME_OFFSET, timeMs);
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        other.onBatchEnd(appliedIndex);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        other.query(query, offset, length, response);
    }

    @Override
    public long stateHash() {
        return StateHash.mix(other.stateHash(), state.getLong(HASH_OFFSET));
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer copy = new UnsafeBuffer(state.byteArray().clone());
        return new PrefixedSnapshot(copy, Objects.requireNonNull(other.beginSnapshot()));
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        source.read(state, 0, LENGTH);
        lastExpiryMs = 0;
        other.loadSnapshot(source);
    }

    @Override
    public void close() {
        other.close();
    }
}
