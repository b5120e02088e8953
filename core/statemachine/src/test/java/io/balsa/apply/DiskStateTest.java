package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.apply.disk.DiskState;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageIdentity;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.testing.Allocation;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskStateTest {
    private static final Path DATA = Path.of("/data");
    private static final Path JOURNAL = Path.of("/data/state/journal");

    private TestLog log = logOf("a", "b", "c", "d", "e", "f");
    private SimDisk disk = new SimDisk();
    private StorageIdentity identity = new StorageIdentity(7, 1, 1);
    private TallyMachine machine;

    @Slow
    @Test
    void shouldRecoverTheWholeReplicaAtTheIndexOfTheStateWithoutACall() {
        Seeds.forEach(getClass(), 20, seed -> {
            final Random random = new Random(seed);
            log = randomLog(random);
            disk = new SimDisk();
            final ApplyAgent inMemory = log.agent(new TallyMachine(), 3);
            while (inMemory.appliedIndex() < log.lastIndex()) {
                final ApplyAgent onDisk = start();
                assertThat(machine.callCount()).isZero();
                assertThat(onDisk.state().stateHash())
                        .isEqualTo(
                                applyTo(inMemory, onDisk.appliedIndex()).state().stateHash());

                onDisk.onCommit(log.lastIndex());
                for (int cycles = random.nextInt(20); cycles > 0; cycles--) {
                    onDisk.doWork();
                }
                disk = disk.afterPowerCut(Survival.values()[random.nextInt(4)], random);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"shorter log", "other entries", "other directory"})
    void shouldRebuildAStateThatDoesNotMatch(final String change) {
        applyAll(start());
        switch (change) {
            case "shorter log" -> log = logOf("a");
            case "other entries" -> log = logOf("a", "b", "c", "d", "e", "X");
            default -> identity = new StorageIdentity(7, 1, 2);
        }

        assertRebuilds();
    }

    @Test
    void shouldStopOnceAndThenRebuildWhenAnEarlierBatchDoesNotMatch() {
        applyAll(start());
        log = logOf("X", "b", "c", "d", "e", "f");

        assertThatThrownBy(this::start)
                .hasMessageContaining("does not match the log: folder=/data/state, index=1; start the node again");
        assertRebuilds();
    }

    @Test
    void shouldRefuseAndKeepTheStateOfAnotherCluster() {
        applyAll(start());
        final StorageIdentity own = identity;
        identity = new StorageIdentity(8, 1, 2);

        assertThatThrownBy(this::start)
                .hasMessageContaining("folder=/data/state, expected cluster 8, found cluster 7; move the folder");
        identity = own;
        assertThat(start().appliedIndex()).isEqualTo(log.lastIndex());
    }

    @Test
    void shouldRefuseAStateWhoseLogIsGone() {
        applyAll(start());
        identity = new StorageIdentity(7, 1, 2);
        log = new TestLog();

        assertThatThrownBy(this::start).hasMessageContaining("stateIndex=7, lastIndex=0; restore the rest");
    }

    @Test
    void shouldStopAtADiskErrorAndContinueAfterARestart() {
        final ApplyAgent agent = applyTo(start(), 2);
        disk.failWriteIf(JOURNAL::equals);

        assertThatThrownBy(() -> applyAll(agent))
                .isInstanceOf(ApplyException.class)
                .hasMessageContaining(JOURNAL.toString());
        assertThatThrownBy(this::start).hasMessageStartingWith("the state cannot be opened: folder=/data/state");
        disk.heal();
        assertThatThrownBy(agent::doWork).hasMessageStartingWith("the state could not be written");
        assertThat(start().appliedIndex()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStoreAFailedCommandOnlyAfterOtherNodesConfirmIt(final boolean isConfirmed) {
        final ApplyAgent agent = applyAll(start());
        agent.state().exceptions().requireConfirmation();
        final long index = log.command(1, 7, 0, new byte[] {TallyMachine.THROW});

        applyAll(agent);
        if (isConfirmed) {
            agent.state().exceptions().confirm(index);
        }
        agent.doWork();

        assertThat(start().appliedIndex()).isEqualTo(isConfirmed ? index : index - 1);
    }

    @Test
    void shouldRecordWithoutAllocation() throws Exception {
        final DiskState state = new DiskState(new Forgetful(), disk, DATA, identity, () -> 0);
        for (int sequence = 7; sequence < 5_000; sequence++) {
            log.command(1, sequence, sequence - 1, "a");
        }
        final ApplyAgent agent = log.agent(new TallyMachine(), 3);
        agent.state().snapshots().keepOnDisk(state);

        assertThat(Allocation.leastBytesPerRound(() -> applyTo(agent, agent.appliedIndex() + 200)))
                .isZero();
        assertThat(state.recordBytes()).isPositive();
    }

    @Test
    void shouldRefuseASnapshotFromMemoryWithoutAMigration() {
        final DiskState state = new DiskState(new Forgetful(), disk, DATA, identity, () -> 5);

        assertThatThrownBy(() -> state.migrate(StateImage.source(ByteBuffer.allocate(1)), 5))
                .hasMessageEndingWith("implement loadSnapshot to migrate the state, or start the earlier build");
    }

    @Test
    void shouldEmptyAHalfMigratedStateEvenWithoutASnapshot() {
        final Forgetful halfMigrated = new Forgetful();
        halfMigrated.stateIndex = -1;

        final DiskState state = new DiskState(halfMigrated, disk, DATA, identity, () -> 0);

        assertThat(state.recover(log.cursor(), log.lastIndex())).isZero();
        assertThat(halfMigrated.stateIndex).isZero();
    }

    private void assertRebuilds() {
        final ApplyAgent agent = start();
        assertThat(agent.appliedIndex()).isZero();
        assertThat(applyAll(agent).state().stateHash())
                .isEqualTo(applyAll(log.agent(new TallyMachine(), 3)).state().stateHash());
        assertThat(start().appliedIndex()).isEqualTo(log.lastIndex());
    }

    private ApplyAgent start() {
        machine = new TallyMachine();
        final DiskStateMachine onDisk = new JournaledMachine<>(machine, disk);
        final DiskState state = new DiskState(onDisk, disk, DATA, identity, () -> 0);
        state.recover(log.cursor(), log.lastIndex());
        final ApplyAgent agent = log.agent(onDisk, 3);
        agent.state().snapshots().keepOnDisk(state);
        agent.state().snapshots().replay();
        return agent;
    }

    private ApplyAgent applyAll(final ApplyAgent agent) {
        return applyTo(agent, log.lastIndex());
    }

    private static ApplyAgent applyTo(final ApplyAgent agent, final long index) {
        agent.onCommit(index);
        while (agent.appliedIndex() < index) {
            agent.doWork();
        }
        return agent;
    }

    private static TestLog logOf(final String... commands) {
        final TestLog log = new TestLog();
        final long session = log.open(8, 2);
        for (int i = 0; i < commands.length; i++) {
            log.command(session, i + 1, 0, commands[i]);
        }
        return log;
    }

    private static TestLog randomLog(final Random random) {
        final TestLog log = logOf();
        long session = 1;
        long sequence = 1;
        for (int i = 1; i < 150; i++) {
            final int kind = random.nextInt(20);
            if (kind == 0) {
                session = log.open(8, 2);
                sequence = 1;
            } else if (kind < 4) {
                log.time(i * 20_000L);
            } else {
                log.command(session, sequence, Math.max(0, sequence - 6), new byte[] {(byte) (kind % 4)});
                // Some commands are sent twice.
                sequence += random.nextInt(5) == 0 ? 0 : 1;
            }
        }
        return log;
    }

    /** Stores nothing. */
    private static final class Forgetful implements DiskStateMachine {
        private long stateIndex;

        @Override
        public long open(final Path folder) {
            return stateIndex;
        }

        @Override
        public void writeBatch(final long index, final DirectBuffer record, final int offset, final int length) {}

        @Override
        public byte @Nullable [] readRecord(final long index) {
            return null;
        }

        @Override
        public void deleteRecords(final long untilIndexExclusive) {}

        @Override
        public Checkpoint beginCheckpoint(final Path folder) {
            return () -> {};
        }

        @Override
        public long restore(final Path checkpoint) {
            stateIndex = 0;
            return 0;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void close() {}
    }
}
