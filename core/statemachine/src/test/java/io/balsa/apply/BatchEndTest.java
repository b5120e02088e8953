package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.EntryType;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.statemachine.ApplyException;
import org.junit.jupiter.api.Test;

class BatchEndTest {
    private static final int BATCH = 4;

    private final TestLog log = new TestLog();
    private final JournalMachine machine = new JournalMachine();
    private final ApplyAgent agent = new ApplyAgent(
            log.cursor(),
            machine,
            new SessionTable(1024),
            TestLog.NO_MEMBERSHIPS,
            new ReadQueue(4096, 100),
            new EgressRing(4096),
            TestLog.GATEWAY_ID,
            BATCH,
            400);

    @Test
    void shouldCallOnBatchEndOnceForEachBatch() {
        final long session = log.open(8, 8);
        for (int sequence = 1; sequence <= 5; sequence++) {
            log.command(session, sequence, 0, "a");
        }
        agent.onCommit(log.lastIndex());

        while (agent.doWork() > 0) {
            assertThat(machine.batchEnds).last().asString().startsWith(agent.appliedIndex() + " ");
        }

        assertThat(machine.batchEnds).containsExactly("4 after 3", "6 after 5");
    }

    /** The node answers its members between the batches. */
    @Test
    void shouldEndABatchWhenItTakesTooLong() {
        final long[] nowNs = {0};
        final ApplyAgent limited = new ApplyAgent(
                log.cursor(),
                machine,
                new SessionTable(1024),
                TestLog.NO_MEMBERSHIPS,
                new ReadQueue(4096, 100),
                new EgressRing(4096),
                TestLog.GATEWAY_ID,
                1000,
                400);
        limited.limitTime(() -> nowNs[0] += 10, 30);
        for (int i = 0; i < 100; i++) {
            log.append(EntryType.NO_OP);
        }
        limited.onCommit(log.lastIndex());

        assertThat(limited.doWork()).isEqualTo(4);
        assertThat(limited.doWork()).isEqualTo(4);
    }

    @Test
    void shouldEndTheBatchAndContinueAfterACommandThatHasBlocked() {
        final long[] nowNs = {0};
        agent.limitTime(() -> nowNs[0] += 1_000_000_000, 1_000_000);
        final long session = log.open(8, 8);
        log.command(session, 1, 0, "a");
        agent.onCommit(log.command(session, 2, 0, "b"));

        while (agent.appliedIndex() < log.lastIndex()) {
            assertThat(agent.doWork()).isPositive();
        }

        assertThat(machine.batchEnds).last().isEqualTo("3 after 2");
    }

    @Test
    void shouldNotCallOnBatchEndWithoutCommands() {
        log.append(EntryType.NO_OP);
        log.open(8, 8);
        agent.onCommit(log.lastIndex());

        agent.doWork();

        assertThat(machine.batchEnds).isEmpty();
    }

    @Test
    void shouldStopTheNodeWhenOnBatchEndThrows() {
        machine.failsAtBatchEnd = true;
        log.command(log.open(8, 8), 1, 0, "a");
        agent.onCommit(log.lastIndex());

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(agent::doWork)
                    .isInstanceOf(ApplyException.class)
                    .hasMessageContaining("the state machine failed in onBatchEnd: appliedIndex=2")
                    .hasMessageContaining("asked to fail at the end of a batch");
        }
        assertThat(machine.batchEnds).hasSize(1);
    }
}
