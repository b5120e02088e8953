package io.balsa.simulation.service;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.util.function.LongUnaryOperator;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Registers whose states the nodes compare. Only that comparison can see an error of this machine, because its other results are right. Each
 * build computes another hash.
 */
public final class ComparedMachine implements StateMachine {
    private final StateMachine registers;
    private final int build;
    private final LongUnaryOperator error;
    private final boolean hasQuickHash;
    private long lastIndex;

    /** @param wrongFrom index of the first command after which the hash is wrong */
    public ComparedMachine(final StateMachine registers, final int build, final long wrongFrom) {
        this(registers, build, index -> index >= wrongFrom ? 1 : 0, true);
    }

    /**
     * Creates a machine that has only a hash of the whole state.
     *
     * @param error returns the error of that hash after the command at an index, 0 for none
     */
    public ComparedMachine(final StateMachine registers, final LongUnaryOperator error) {
        this(registers, 0, error, false);
    }

    private ComparedMachine(
            final StateMachine registers, final int build, final LongUnaryOperator error, final boolean hasQuickHash) {
        this.registers = registers;
        this.build = build;
        this.error = error;
        this.hasQuickHash = hasQuickHash;
    }

    @Override
    public int commandVersion() {
        return build;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        lastIndex = command.index();
        registers.apply(command, response);
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        registers.onBatchEnd(appliedIndex);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        registers.query(query, offset, length, response);
    }

    @Override
    public long stateHash() {
        return registers.stateHash() + (hasQuickHash ? 0 : error.applyAsLong(lastIndex));
    }

    @Override
    public long quickHash() {
        return hasQuickHash ? StateHash.mix(registers.stateHash(), error.applyAsLong(lastIndex) != 0 ? -1 : build) : 0;
    }

    @Override
    public @Nullable StateSnapshot beginSnapshot() {
        return registers.beginSnapshot();
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        registers.loadSnapshot(source);
    }

    @Override
    public void close() {
        registers.close();
    }
}
