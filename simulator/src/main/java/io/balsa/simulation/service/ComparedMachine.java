package io.balsa.simulation.service;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Registers whose states the nodes compare. Only that comparison can see an error of this machine, because its other results are right. Each
 * build computes another hash.
 */
public final class ComparedMachine implements StateMachine {
    private final StateMachine registers;
    private final int build;
    private final long wrongFrom;
    private long lastIndex;

    /** @param wrongFrom index of the first command after which the hash is wrong */
    public ComparedMachine(final StateMachine registers, final int build, final long wrongFrom) {
        this.registers = registers;
        this.build = build;
        this.wrongFrom = wrongFrom;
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
        return registers.stateHash();
    }

    @Override
    public long quickHash() {
        return StateHash.mix(registers.stateHash(), lastIndex >= wrongFrom ? -1 : build);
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
