package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.LogInspector;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SegmentAgentTest {
    private static final Path ROOT = Path.of("/data");
    private static final Path NEXT = ROOT.resolve("log/0000000002.log");

    private final SimDisk disk = new SimDisk();
    private final AtomicLong nowNs = new AtomicLong();
    private DataDirectory directory;
    private SegmentedLog log;
    private SegmentAgent agent;

    @BeforeEach
    void open() {
        directory = DataDirectory.open(disk, ROOT, 7, 1, 1, LogFixture.CONFIG);
        log = directory.openLog();
        agent = new SegmentAgent(log, nowNs::get);
    }

    @AfterEach
    void close() {
        disk.failForceOf(null);
        log.close();
        directory.close();
    }

    private void writeHalfASegment() {
        append(log, 8, 1, 1000);
        log.force();
    }

    @Test
    void shouldHaveNothingToDoBeforeEntriesAreWritten() {
        assertThat(log.isStepDue()).isFalse();
        assertThat(agent.doWork()).isZero();
    }

    @Test
    void shouldCreateTheNextSegmentStepByStep() {
        writeHalfASegment();

        while (log.isStepDue()) {
            assertThat(agent.doWork()).isEqualTo(1);
        }

        assertThat(disk.exists(NEXT)).isTrue();
        assertThat(agent.doWork()).isZero();
    }

    /**
     * Entries acknowledged more than a second before a power cut can be distinguished from a torn write, even if no segment is created
     * meanwhile.
     */
    @Test
    void shouldSaveTheLastDurableEntryOnceASecond() {
        writeHalfASegment();
        while (log.isStepDue()) {
            agent.doWork();
        }
        append(log, 3, 1, 100);
        log.force();
        agent.doWork();
        assertThat(durableAfterPowerCut()).as("saved with the new segment").isEqualTo(8);

        nowNs.addAndGet(1_000_000_000);
        agent.doWork();
        assertThat(durableAfterPowerCut()).isEqualTo(11);

        final int before = disk.forcedFiles().size();
        nowNs.addAndGet(1_000_000_000);
        agent.doWork();
        assertThat(disk.forcedFiles()).as("nothing has changed").hasSize(before);
    }

    private long durableAfterPowerCut() {
        final SimDisk found = disk.afterPowerCut(Survival.FORCED_ONLY, new Random(1));
        return LogInspector.inspect(found, ROOT).durableIndex();
    }

    @Test
    void shouldStopWithTheLogWhenAFileCannotBeCreated() {
        writeHalfASegment();
        disk.failForceOf(".log");

        assertThatThrownBy(() -> {
                    while (log.isStepDue()) {
                        agent.doWork();
                    }
                })
                .isInstanceOf(AgentTerminationException.class)
                .cause()
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("Input/output error");
    }

    @Test
    void shouldWorkWhenWokenOnItsOwnThread() throws InterruptedException {
        final CountDownLatch made = new CountDownLatch(1);
        final AtomicReference<Throwable> failure = new AtomicReference<>();
        disk.duringForce(file -> {
            if (file.toString().contains("0000000002")) {
                made.countDown();
            }
        });
        try (AgentRunner runner = new AgentRunner(agent.idleStrategy(), failure::set, null, agent)) {
            AgentRunner.startOnThread(runner);
            writeHalfASegment();
            agent.wake();
            made.await();
        }
        assertThat(failure).hasNullValue();
    }
}
