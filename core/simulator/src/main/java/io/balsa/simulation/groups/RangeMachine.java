package io.balsa.simulation.groups;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.apply.JournaledMachine;
import io.balsa.disk.Disk;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The registers of one group. A write also starts the timer of its register, which often expires while the group rests. A split hands half
 * of the registers and their timers to a new group. Each response has the id of the register's group, and then the value.
 */
public final class RangeMachine implements TimedStateMachine, SessionStateMachine {
    /** Observes the commands. */
    @FunctionalInterface
    public interface Listener {
        /** A command was applied. The id is that of its operation, or 0 if it has set no register. */
        void onApplied(long index, long writeId, long hash);

        /** A command is about to be applied. */
        default void beforeCommand() {}

        /** The command at this index has split the group. */
        default void onSplit(final int childId, final long index) {}

        /** The split at this index is refused, even if an earlier state machine has reported it. */
        default void onRefused(final int childId, final long index) {}
    }

    static final String TIMERS = "each timer expires once, in the group of its register";
    static final String REUSE = "a split is refused if its id is used, and leaves nothing";
    public static final int FIRST_GROUPS = 6;
    public static final int REGISTERS_PER_GROUP = 8;
    public static final int REGISTERS = FIRST_GROUPS * REGISTERS_PER_GROUP;

    private static final int LONGEST_TIMER_MS = 2_000;

    // A request consists of a register, the id of the operation or of the new group, and whether it is a split.
    private static final int ID_OFFSET = 8;
    private static final int SPLIT_OFFSET = 16;
    private static final int REQUEST_LENGTH = 17;

    // The sections of the state.
    private static final int OWNERS = 0;
    private static final int VALUES = REGISTERS;
    private static final int EXPIRIES = 2 * REGISTERS;
    private static final int HASH = 3 * REGISTERS;

    private final int groupId;
    private final Disk disk;
    private final Listener listener;
    private final long[] state = new long[HASH + 1];
    private @Nullable Timers timers;
    /** Whether a split has got the id of a first group. The host must discard this state machine. */
    private boolean hasReusedId;

    public RangeMachine(final int groupId, final Disk disk, final Listener listener) {
        this.groupId = groupId;
        this.disk = disk;
        this.listener = listener;
        for (int register = 0; register < REGISTERS; register++) {
            state[OWNERS + register] = register / REGISTERS_PER_GROUP;
        }
    }

    /** Returns a command that sets a register to the id of its operation. As a query, it reads the register. */
    public static byte[] request(final int register, final long operationId, final int paddingBytes) {
        return ByteBuffer.allocate(REQUEST_LENGTH + paddingBytes)
                .order(ByteOrder.nativeOrder())
                .putLong(register)
                .putLong(operationId)
                .array();
    }

    /** Returns a command that splits the group of a register. */
    public static byte[] split(final int register, final int childId) {
        final byte[] command = request(register, childId, 0);
        command[SPLIT_OFFSET] = 1;
        return command;
    }

    /** Every third of the first groups keeps its state on disk, and so do the groups that come from it. */
    static boolean isOnDisk(final int groupId) {
        return groupId % 3 == 1;
    }

    /** Returns the state machine for the host. */
    public StateMachine stored() {
        return isOnDisk(groupId) ? new JournaledMachine<>(this, disk) : this;
    }

    @Override
    public void useTimers(final Timers clock) {
        timers = clock;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        requireNoReuse();
        listener.beforeCommand();
        final int register = (int) command.buffer().getLong(command.offset());
        final long id = command.buffer().getLong(command.offset() + ID_OFFSET);
        state[HASH] = StateHash.mix(state[HASH], command.index());
        final boolean isSplit = command.buffer().getByte(command.offset() + SPLIT_OFFSET) == 1;
        if (isSplit) {
            // The next command reports the hash, because a split may still be refused.
            splitOff((int) id, command);
        } else {
            write(register, id, command);
        }
        answer(register, response);
    }

    private void write(final int register, final long id, final CommittedCommand command) {
        if (owns(register)) {
            state[VALUES + register] = id;
            state[EXPIRIES + register] = command.timeMs() + 1 + id * 131 % LONGEST_TIMER_MS;
            Objects.requireNonNull(timers).schedule(register, state[EXPIRIES + register]);
        }
        listener.onApplied(command.index(), owns(register) ? id : 0, stateHash());
    }

    private void requireNoReuse() {
        require(!hasReusedId, REUSE, "the parent continues after such a split: group=%d", groupId);
    }

    private void splitOff(final int childId, final CommittedCommand command) {
        final int[] owned = IntStream.range(0, REGISTERS).filter(this::owns).toArray();
        final int[] moved = Arrays.copyOf(owned, owned.length / 2);
        if (moved.length == 0) {
            return;
        }
        final long[] part = state.clone();
        Arrays.fill(part, EXPIRIES, HASH, 0);
        for (final int register : moved) {
            part[OWNERS + register] = childId;
            part[EXPIRIES + register] = state[EXPIRIES + register];
        }
        final long[] timerIds = IntStream.of(moved).asLongStream().toArray();
        try {
            if (isOnDisk(groupId)) {
                command.splitFiles(childId, JournaledMachine.part(disk, command.index(), bytesOf(part)), timerIds);
            } else {
                command.split(childId, new RegisterMachine.Image(new UnsafeBuffer(bytesOf(part))), timerIds);
            }
        } catch (final CommandRejectedException e) {
            listener.onRefused(childId, command.index());
            throw e;
        }
        hasReusedId = childId < FIRST_GROUPS;
        for (final int register : moved) {
            state[OWNERS + register] = childId;
            state[EXPIRIES + register] = 0;
        }
        listener.onSplit(childId, command.index());
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        final int slot = EXPIRIES + (int) timerId;
        require(
                state[slot] == expiryMs,
                TIMERS,
                "group=%d, timer=%d, expiryMs=%d, expected=%d",
                groupId,
                timerId,
                expiryMs,
                state[slot]);
        state[slot] = 0;
    }

    boolean hasTimers() {
        return Arrays.stream(state, EXPIRIES, HASH).anyMatch(expiry -> expiry != 0);
    }

    @Override
    public void onSessionOpened(final long sessionId) {
        state[HASH] = StateHash.mix(state[HASH], -sessionId);
    }

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        state[HASH] = StateHash.mix(state[HASH], sessionId);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        requireNoReuse();
        answer((int) query.getLong(offset), response);
    }

    private void answer(final int register, final ResponseWriter response) {
        response.buffer().putLong(0, state[OWNERS + register]);
        response.buffer().putLong(Long.BYTES, state[VALUES + register]);
        response.length(2 * Long.BYTES);
    }

    private boolean owns(final int register) {
        return state[OWNERS + register] == groupId;
    }

    @Override
    public long stateHash() {
        return LongStream.of(state).reduce(StateHash.SEED, StateHash::mix);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return new RegisterMachine.Image(new UnsafeBuffer(bytesOf(state)));
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final byte[] bytes = new byte[Long.BYTES * state.length];
        source.read(new UnsafeBuffer(bytes), 0, bytes.length);
        ByteBuffer.wrap(bytes).asLongBuffer().get(state);
    }

    @Override
    public void close() {
        // There is nothing to release.
    }

    private static byte[] bytesOf(final long[] values) {
        final ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * values.length);
        bytes.asLongBuffer().put(values);
        return bytes.array();
    }
}
