package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.DurableLog;
import io.balsa.log.MemoryLogStore;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.state.ReplicaFiles;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LogSyncAgentTest {
    private static final Path ROOT = Path.of("/data");

    private final SimDisk disk = new SimDisk();
    private final AtomicInteger wakeups = new AtomicInteger();
    private DataDirectory directory;
    private ReplicaFiles hardState;
    private SegmentedLog log;

    @BeforeEach
    void open() {
        directory = DataDirectory.open(disk, ROOT, 7, 1, 1, LogFixture.CONFIG);
        hardState = directory.state();
        log = directory.openLog();
    }

    @AfterEach
    void close() {
        disk.failForceOf(null);
        log.close();
        directory.close();
    }

    private final LogSyncAgent[] agentOf = new LogSyncAgent[1];

    private LogSyncAgent agent(final SyncPolicy policy) {
        return new LogSyncAgent(log, hardState, policy, SystemNanoClock.INSTANCE, wakeups::incrementAndGet);
    }

    /** The header of a segment is synced before its first entry, with every policy. */
    private void forceHeader() {
        append(log, 1, 1, 10);
        log.force();
    }

    @Test
    void shouldReturnTheStartTimeOfARunningSync() {
        final long[] during = new long[2];
        final DurableLog watching = new MemoryLogStore(10, 1000) {
            @Override
            public void force() {
                during[0] = agentOf[0].syncStartNs();
                during[1] = System.nanoTime();
            }
        };
        agentOf[0] = new LogSyncAgent(
                watching, hardState, SyncPolicy.EVERY_BATCH, SystemNanoClock.INSTANCE, wakeups::incrementAndGet);
        final long before = System.nanoTime();
        assertThat(agentOf[0].syncStartNs()).isZero();

        agentOf[0].request(1);
        agentOf[0].doWork();

        assertThat(during[0] - before).isNotNegative();
        assertThat(during[1] - during[0])
                .as("the start is not later than its middle")
                .isGreaterThanOrEqualTo(-1);
        assertThat(agentOf[0].syncStartNs()).as("no sync is running").isZero();
    }

    @Test
    void shouldCountASyncAsSlowWhenItTakesLongerThanTheLimit() {
        final AtomicLong nowNs = new AtomicLong();
        final AtomicLong forceNs = new AtomicLong();
        final DurableLog slow = new MemoryLogStore(10, 1000) {
            @Override
            public void force() {
                nowNs.addAndGet(forceNs.get());
            }
        };
        final LogSyncAgent agent =
                new LogSyncAgent(slow, hardState, SyncPolicy.EVERY_BATCH, nowNs::get, wakeups::incrementAndGet);

        forceNs.set(LogSyncAgent.SLOW_SYNC_NS);
        agent.request(1);
        agent.doWork();
        assertThat(agent.slowSyncCount()).as("exactly at the limit").isZero();

        forceNs.set(LogSyncAgent.SLOW_SYNC_NS + 1);
        agent.request(2);
        agent.doWork();
        agent.request(3);
        agent.doWork();

        assertThat(agent.slowSyncCount()).isEqualTo(2);
        assertThat(agent.slowSyncNs()).isEqualTo(2 * (LogSyncAgent.SLOW_SYNC_NS + 1));
        assertThat(agent.syncCount()).isEqualTo(3);
    }

    @Test
    void shouldDoNothingWhenNothingIsRequested() {
        final LogSyncAgent agent = agent(SyncPolicy.EVERY_BATCH);

        assertThat(agent.doWork()).isZero();

        assertThat(agent.completedSequence()).isZero();
        assertThat(wakeups).hasValue(0);
    }

    @Test
    void shouldSyncTheHardStateBeforeTheLog() {
        final LogSyncAgent agent = agent(SyncPolicy.EVERY_BATCH);
        hardState.store(2, 1);
        append(log, 3, 2, 100);
        agent.request(4);
        final int before = disk.forcedFiles().size();

        assertThat(agent.doWork()).isPositive();

        assertThat(disk.forcedFiles().subList(before, disk.forcedFiles().size()))
                .startsWith("hard-state", "hard-state", "0000000001.log");
        assertThat(agent.completedSequence()).isEqualTo(4);
        assertThat(agent.syncCount()).isEqualTo(1);
        assertThat(wakeups).hasValue(1);
    }

    @Test
    void shouldCompleteSeveralRequestsWithOneSync() {
        final LogSyncAgent agent = agent(SyncPolicy.EVERY_BATCH);
        forceHeader();
        append(log, 1, 1, 100);
        agent.request(1);
        append(log, 1, 1, 100);
        agent.request(2);
        final int before = disk.forcedFiles().size();

        agent.doWork();

        assertThat(agent.completedSequence()).isEqualTo(2);
        assertThat(disk.forcedFiles().subList(before, disk.forcedFiles().size()).stream()
                        .filter("0000000001.log"::equals))
                .hasSize(1);
    }

    @Test
    void shouldSyncOnlyTheHardStateWhenThePolicyIsNever() {
        final LogSyncAgent agent = agent(SyncPolicy.NEVER);
        forceHeader();
        hardState.store(2, 1);
        append(log, 3, 2, 100);
        agent.request(1);
        final int before = disk.forcedFiles().size();

        agent.doWork();

        assertThat(agent.completedSequence()).isEqualTo(1);
        assertThat(disk.forcedFiles().subList(before, before + 2)).containsExactly("hard-state", "hard-state");
        assertThat(disk.forcedFiles().subList(before + 2, disk.forcedFiles().size()))
                .doesNotContain("0000000001.log");
        final SimDisk afterKill = disk.afterPowerCut(Survival.ALL, new Random(1));
        try (DataDirectory found = DataDirectory.open(afterKill, ROOT, 7, 1, 1, LogFixture.CONFIG);
                SegmentedLog foundLog = found.openLog()) {
            assertThat(foundLog.lastIndex()).isEqualTo(4);
        }
    }

    @Test
    void shouldOfferAFewEntriesAsAShortWriteWhenThePolicyIsNever() {
        final LogSyncAgent agent = new LogSyncAgent(log, hardState, SyncPolicy.NEVER, () -> 0, () -> {});
        append(log, 1, 1, 10);
        agent.request(1);
        assertThat(agent.isShort())
                .as("the header of the segment must be synced")
                .isFalse();
        agent.doWork();
        assertThat(agent.isShort()).as("nothing is requested").isFalse();

        append(log, 1, 1, 100);
        agent.request(2);
        assertThat(agent.isShort()).isTrue();

        hardState.store(2, 1);
        assertThat(agent.isShort()).as("the hard state must be synced").isFalse();
    }

    @Test
    void shouldOfferNoShortWriteWhenTheLogMustBeSynced() {
        final LogSyncAgent agent = agent(SyncPolicy.EVERY_BATCH);
        forceHeader();
        append(log, 1, 1, 100);
        agent.request(1);

        assertThat(agent.isShort()).isFalse();
    }

    @Test
    void shouldOfferNoShortWriteAfterASlowOne() {
        final AtomicLong nowNs = new AtomicLong();
        final AtomicLong writeNs = new AtomicLong(1_000_001);
        final DurableLog store = new MemoryLogStore(10, 1000) {
            @Override
            public void flush() {
                nowNs.addAndGet(writeNs.get());
            }

            @Override
            public boolean isFlushShort() {
                return true;
            }
        };
        final LogSyncAgent agent = new LogSyncAgent(store, hardState, SyncPolicy.NEVER, nowNs::get, () -> {});

        agent.request(1);
        agent.doWork();
        agent.request(2);
        assertThat(agent.isShort())
                .as("the last write took longer than a millisecond")
                .isFalse();

        writeNs.set(1_000_000);
        agent.doWork();
        agent.request(3);
        assertThat(agent.isShort()).isTrue();
    }

    @Test
    void shouldCompleteNoRequestAfterAFailedSync() {
        for (final String failing : new String[] {"hard-state", ".log"}) {
            close();
            open();
            wakeups.set(0);
            final LogSyncAgent agent = agent(SyncPolicy.EVERY_BATCH);
            hardState.store(hardState.term() + 1, 1);
            append(log, 1, 9, 100);
            agent.request(1);
            disk.failForceOf(failing);

            assertThat(agent.doWork()).isZero();

            assertThat(agent.failure()).isInstanceOf(StorageException.class).hasMessageContaining("Input/output error");
            assertThat(wakeups).hasValue(1);
            disk.failForceOf(null);
            agent.request(2);
            final long operations = disk.operations();
            assertThat(agent.doWork()).isZero();
            assertThat(agent.completedSequence()).isZero();
            assertThat(disk.operations()).as("no retry").isEqualTo(operations);
        }
    }

    @Test
    void shouldNotSyncTheLogWhenTheHardStateFailed() {
        final LogSyncAgent agent = agent(SyncPolicy.EVERY_BATCH);
        hardState.store(1, 1);
        append(log, 1, 1, 100);
        agent.request(1);
        disk.failForceOf("hard-state");
        final int before = disk.forcedFiles().size();

        agent.doWork();

        assertThat(disk.forcedFiles()).hasSize(before);
    }

    @Test
    void shouldLeaveARequestDuringASyncToTheNextSync() {
        final LogSyncAgent agent = agent(SyncPolicy.EVERY_BATCH);
        forceHeader();
        append(log, 1, 1, 100);
        agent.request(1);
        final int[] workMeanwhile = {-1};
        disk.duringForce(file -> {
            disk.duringForce(null);
            append(log, 1, 1, 100);
            agent.request(2);
            workMeanwhile[0] = agent.doWork();
        });

        agent.doWork();

        assertThat(workMeanwhile[0]).as("only one sync at a time").isZero();
        assertThat(agent.completedSequence()).isEqualTo(1);
        assertThat(agent.doWork()).isPositive();
        assertThat(agent.completedSequence()).isEqualTo(2);
        assertThat(agent.syncCount()).isEqualTo(2);
    }

    /** With the policy NEVER, the requesting thread and the sync thread compete for short writes. */
    @ParameterizedTest
    @EnumSource(SyncPolicy.class)
    void shouldCompleteEveryRequestWhenItRunsOnItsOwnThread(final SyncPolicy policy) throws InterruptedException {
        forceHeader();
        final Semaphore completions = new Semaphore(0);
        final LogSyncAgent agent =
                new LogSyncAgent(log, hardState, policy, SystemNanoClock.INSTANCE, completions::release);
        try (AgentRunner runner = new AgentRunner(agent.idleStrategy(), error -> completions.release(), null, agent)) {
            AgentRunner.startOnThread(runner);
            for (int sequence = 1; sequence <= 20_000; sequence++) {
                // Sometimes the agent is already asleep; most of the time it is about to fall asleep.
                agent.request(sequence);
                if (sequence % 2 == 0 && agent.isShort()) {
                    agent.doWork();
                } else {
                    agent.wake();
                }
                // The next request is made before the previous one completes.
                while (agent.completedSequence() < sequence - 1) {
                    completions.acquire();
                }
            }
            while (agent.completedSequence() < 20_000) {
                completions.acquire();
            }
        }
        assertThat(agent.failure()).isNull();
        assertThat(agent.completedSequence()).isEqualTo(20_000);
    }
}
