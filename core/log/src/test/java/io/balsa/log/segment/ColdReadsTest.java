package io.balsa.log.segment;

import static io.balsa.disk.DiskMapping.BLOCK_BYTES;
import static io.balsa.log.segment.LogFixture.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.ColdDisk;
import io.balsa.disk.SimDisk;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.ReplicaLog;
import io.balsa.log.SyncPolicy;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.format.LogConfig;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test steps a duty cycle and a segment thread. The log begins with 6 MB, and only its newest entries are in the append buffer. */
class ColdReadsTest {
    private static final int PEER = 2;
    private static final int ENTRIES = 6000;
    private static final int MESSAGE_BYTES = 256 << 10;
    private static final long LOAD_NS = 4_000_000;

    private final ColdDisk cache = new ColdDisk(new SimDisk());
    private final LogRange range = new LogRange();
    private long nowNs;
    private int wakeCount;

    private final NodeStorage storage = new NodeStorage(
            DataDirectory.open(cache.disk(), Path.of("/data"), 7, 1, 1, new LogConfig(4 << 20, 64 << 10)),
            new int[] {1},
            SyncPolicy.EVERY_BATCH,
            () -> nowNs,
            () -> {});
    private final ReplicaLog log = storage.log();
    private final ColdReads reads = storage.files().coldReads();
    private final SegmentAgent agent = new SegmentAgent(storage.files(), () -> nowNs);

    @BeforeEach
    void fill() {
        agent.serveColdReads(() -> {});
        log.onReadable(() -> wakeCount++);
        write(ENTRIES, 1000);
        reads.beginCycle();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void shouldReadAtOnceWhatIsInMemory() {
        assertThat(send(PEER, 1)).isGreaterThan(200);
        cache.evictAll();

        assertThat(send(PEER, ENTRIES)).isOne();
        agent.doWork();
        assertThat(cache.loadCount()).isZero();
    }

    @Test
    void shouldWakeAReaderOnceAfterItsLoad() {
        cache.evictAll();

        assertThat(send(PEER, 1)).isZero();
        assertThat(send(PEER, 1)).isZero();
        assertThat(log.newCursor().tryNext(1)).isFalse();
        assertThat(reads.isPending()).isFalse();
        assertThat(cache.loadCount()).isZero();

        agent.doWork();
        assertThat(reads.isPending()).isTrue();
        reads.beginCycle();
        assertThat(wakeCount).isOne();
        assertThat(send(PEER, 1)).isPositive();
    }

    @Test
    void shouldNoticeAnEvictionAfterSomeTicks() {
        assertThat(log.isReadable(1)).isTrue();

        evictAndForget();

        assertThat(log.isReadable(1)).isFalse();
    }

    @Slow
    @Test
    void shouldTouchNoColdByteOfEntriesOfAnyLength() {
        final Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            write(1, random.nextInt(1 << random.nextInt(21)));
        }
        final LogCursor cursor = log.newCursor();
        for (int round = 0; round < 300; round++) {
            final long index = log.lastIndex() - random.nextInt(400);
            evictAndForget();
            cursor.seek(index);
            while (round % 2 == 0 ? send(PEER, index) == 0 : !cursor.tryNext(log.lastIndex())) {
                step();
            }
            assertThat(round % 2 == 0 ? EntryFrame.index(range.buffer(), range.offset()) : cursor.index())
                    .isEqualTo(index);
            while (agent.doWork() > 0) {
                reads.beginCycle();
            }
        }
    }

    @Test
    void shouldLoadEachBlockOnceForManyReaders() {
        cache.evictAll();
        final long[] next = IntStream.range(0, 20).mapToLong(i -> 1 + 250L * i).toArray();

        while (next[0] <= ENTRIES) {
            for (int peer = 0; peer < next.length; peer++) {
                next[peer] += next[peer] <= ENTRIES ? send(peer, next[peer]) : 0;
            }
            step();
        }

        assertThat(cache.loadCount()).isEqualTo(ENTRIES * EntryFrame.alignedLength(1000) / BLOCK_BYTES + 1);
        assertThat(agent.loadedBytes()).isEqualTo((long) cache.loadCount() * BLOCK_BYTES);
    }

    @Test
    void shouldGiveEachPeerItsShareOfACycle() {
        assertThat(bytesInThisCycle(PEER)).isBetween(ColdReads.SHARE_BYTES, ColdReads.SHARE_BYTES + MESSAGE_BYTES);
        assertThat(send(PEER, ENTRIES)).as("new entries").isOne();
        assertThat(send(PEER + 1, 1)).isPositive();

        assertThat(reads.isPending()).isTrue();
        reads.beginCycle();
        assertThat(wakeCount).isOne();
        write(600, 1000);
        assertThat(bytesInThisCycle(PEER)).isGreaterThan(ColdReads.SHARE_BYTES + 2 * 600_000);
    }

    @Test
    void shouldWakeOnlyAFewReadersInOneCycle() {
        cache.evictAll();
        for (int i = 0; i < 100; i++) {
            final ColdReads.Waiter waiter = new ColdReads.Waiter();
            waiter.wakeWith(() -> wakeCount++);
            reads.isLoaded(1, waiter);
        }

        step();
        assertThat(wakeCount).isBetween(1, 20);
        while (reads.isPending()) {
            reads.beginCycle();
        }
        assertThat(wakeCount).isEqualTo(100);
    }

    @Test
    void shouldLeaveHalfOfTheDiskToAWriter() {
        beginSlowLoads();

        agent.doWork();
        nowNs += LOAD_NS - 1;
        agent.doWork();
        assertThat(cache.loadCount()).isOne();

        nowNs++;
        agent.doWork();
        assertThat(cache.loadCount()).isEqualTo(2);
    }

    @Test
    void shouldEndAPauseWhenTheWriterWouldOutrunTheReader() {
        beginSlowLoads();
        agent.doWork();

        write(BLOCK_BYTES / 2 / 1000, 1000);
        agent.doWork();

        assertThat(cache.loadCount()).isEqualTo(2);
    }

    @Test
    void shouldNotPauseWithoutAWriter() {
        beginSlowLoads();
        agent.doWork();

        nowNs += 1_000_000_000;
        agent.doWork();

        assertThat(cache.loadCount()).isGreaterThan(3);
    }

    @Test
    void shouldWakeAReaderWhoseEntriesHaveLeftTheLog() {
        cache.evictAll();
        send(PEER, 1);
        log.compactPrefix(ENTRIES);
        while (storage.files().isStepDue()) {
            storage.files().prepare();
        }

        step();

        assertThat(wakeCount).isOne();
        assertThat(cache.loadCount()).isZero();
    }

    private void beginSlowLoads() {
        cache.evictAll();
        cache.beforeLoad(() -> nowNs += LOAD_NS);
        send(PEER, 1);
    }

    private void evictAndForget() {
        reads.beginCycle();
        cache.evictAll();
        IntStream.range(0, ColdReads.TRUSTED_TICKS).forEach(tick -> reads.tick());
    }

    private int bytesInThisCycle(final int peerId) {
        int bytes = 0;
        for (long index = 1; index < ENTRIES && send(peerId, index) > 0; index += range.entryCount()) {
            bytes += range.length();
        }
        return bytes;
    }

    private int send(final int peerId, final long index) {
        return log.tryMap(peerId, index, Integer.MAX_VALUE, MESSAGE_BYTES, range);
    }

    private void write(final int count, final int payloadLength) {
        append(storage.files(), count, 1, payloadLength);
        storage.files().force();
    }

    private void step() {
        agent.doWork();
        reads.beginCycle();
    }
}
