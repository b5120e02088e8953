package io.balsa.apply.timer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.balsa.apply.timer.TimerQueue.Step;
import io.balsa.statemachine.Timers;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The queue behaves like a sorted set of timers, after any sequence of operations. */
class TimerQueueTest {
    private static final int SEEDS = 200;
    private static final int STEPS = 400;
    private static final int MANY = 40 * TimerQueue.SLICE;
    private static final long TODAY_MS = 1_800_000_000_000L;

    @Slow
    @Test
    void shouldExpireTimersInTheOrderOfExpiryAndId() {
        Seeds.forEach(TimerQueueTest.class, SEEDS, seed -> new Run(seed).run());
    }

    @Test
    void shouldReportTheExactExpiryWhenNoTimerWasMovedOrRemoved() {
        final TimerQueue queue = new TimerQueue();
        tryExpire(queue, TODAY_MS);
        for (int bits = 61; bits >= 0; bits--) {
            queue.put(bits, TODAY_MS + (1L << bits));
        }

        for (int bits = 0; bits <= 61; bits++) {
            final long expiry = TODAY_MS + (1L << bits);
            assertThat(queue.nextExpiry()).isEqualTo(expiry);
            assertThat(tryExpire(queue, expiry - 1)).isFalse();
            assertThat(tryExpire(queue, expiry)).isTrue();
            assertThat(queue.expiredId()).isEqualTo(bits);
            assertThat(tryExpire(queue, expiry)).isFalse();
        }

        assertThat(queue.nextExpiry()).isEqualTo(Timers.NOT_SCHEDULED);
    }

    @Test
    void shouldKeepATimerWithTheLatestPossibleExpiry() {
        final TimerQueue queue = new TimerQueue();
        queue.put(7, Long.MAX_VALUE - 1);

        assertThat(tryExpire(queue, Long.MAX_VALUE - 2)).isFalse();
        assertThat(tryExpire(queue, Long.MAX_VALUE)).isTrue();
        assertThat(queue.expiredAt()).isEqualTo(Long.MAX_VALUE - 1);
        assertThat(tryExpire(queue, Long.MAX_VALUE)).isFalse();
    }

    @Test
    void shouldSortInSlicesWhenManyTimersExpireTogether() {
        final long[] ids = new Random(1).longs(MANY).toArray();
        final TimerQueue queue = new TimerQueue();
        Arrays.stream(ids).forEach(id -> queue.put(id, 1));

        // One pass copies the ids. Each of their bytes needs two more.
        assertThat(slicesBefore(Step.EXPIRED, queue, 1)).isEqualTo((1 + 2 * Long.BYTES) * MANY / TimerQueue.SLICE);

        final LongStream.Builder expired = LongStream.builder().add(queue.expiredId());
        while (tryExpire(queue, 1)) {
            expired.add(queue.expiredId());
        }
        assertThat(expired.build().toArray())
                .isEqualTo(Arrays.stream(ids).sorted().toArray());
    }

    @Test
    void shouldCascadeInSlicesBeforeAndWhenABucketIsDue() {
        final long start = 3 << 16;
        final TimerQueue queue = new TimerQueue();
        queue.put(-1, start);
        LongStream.range(1, MANY).forEach(id -> queue.put(id, start + 1_000 + id));

        final int early = slicesBefore(Step.DONE, queue, start * 3 / 4);
        final int late = slicesBefore(Step.EXPIRED, queue, start);

        assertThat(early).isEqualTo(MANY * 3 / 4 / TimerQueue.SLICE);
        assertThat(late).isEqualTo(MANY / 4 / TimerQueue.SLICE);
    }

    @Test
    void shouldSkipCancelledTimersInSlices() {
        final TimerQueue queue = new TimerQueue();
        LongStream.rangeClosed(0, MANY).forEach(id -> queue.put(id, 1));
        tryExpire(queue, 1);
        LongStream.rangeClosed(1, MANY).forEach(queue::remove);

        assertThat(slicesBefore(Step.DONE, queue, 1)).isEqualTo(MANY / TimerQueue.SLICE);
    }

    @Test
    void shouldKeepACopyWhileTheQueueChangesAndEnds() {
        final TimerQueue queue = new TimerQueue();
        LongStream.range(0, MANY).forEach(id -> queue.put(id, 1 + id));
        final long hash = queue.hash();

        final TimerBuckets copy = queue.copyOfTimers();
        LongStream.range(0, MANY / 2).forEach(id -> queue.put(id, 7));
        queue.clear();

        queue.load(0, read(copy), MANY);
        assertThat(queue.hash()).isEqualTo(hash);
    }

    @Test
    void shouldUseLessThanAByteOfHeapForATimerAndItsCopy() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final TimerQueue queue = new TimerQueue();
        queue.put(0, 1);
        tryExpire(queue, 1);
        final long before = threads.getCurrentThreadAllocatedBytes();

        for (int id = 0; id < 4 * MANY; id++) {
            queue.put(id, 2);
        }
        queue.copyOfTimers().clear();
        tryExpire(queue, 2);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(4 * MANY);
    }

    private static int slicesBefore(final Step expected, final TimerQueue queue, final long time) {
        for (int count = 0; ; count++) {
            final Step step = queue.advance(time);
            if (step != Step.BUSY) {
                assertThat(step).isEqualTo(expected);
                return count;
            }
        }
    }

    private static boolean tryExpire(final TimerQueue queue, final long time) {
        Step step = Step.BUSY;
        while (step == Step.BUSY) {
            step = queue.advance(time);
        }
        return step == Step.EXPIRED;
    }

    private static PagedArray read(final TimerBuckets copy) {
        final PagedArray timers = new PagedArray();
        long length = 0;
        for (int place = copy.nextOfAll(TimerBuckets.NONE); place != TimerBuckets.NONE; place = copy.nextOfAll(place)) {
            timers.ensureLongs(length + 2);
            timers.putLong(length++, copy.idAt(place));
            timers.putLong(length++, copy.expiryAt(place));
        }
        copy.clear();
        return timers;
    }

    private record Timer(long id, long expiry) {}

    /** One random sequence of operations, on the queue and on a model. */
    private static final class Run {
        private final Random random;
        private final Map<Long, Timer> byId = new HashMap<>();
        private final TreeSet<Timer> sorted =
                new TreeSet<>(Comparator.comparingLong(Timer::expiry).thenComparingLong(Timer::id));
        private final int idCount;
        private final long idStride;
        private final int delayBits;
        /** Expiries are multiples of this, so that many timers have the same. */
        private final long grid;

        private TimerQueue queue = new TimerQueue();
        private long time;

        private Run(final long seed) {
            random = new Random(seed);
            idCount = 1 + random.nextInt(2_000);
            idStride = random.nextBoolean() ? 1 : random.nextLong();
            delayBits = 1 + random.nextInt(random.nextBoolean() ? 20 : 50);
            grid = 1L << (random.nextBoolean() ? 0 : random.nextInt(delayBits));
            time = random.nextBoolean() ? 0 : TODAY_MS;
        }

        private void run() {
            for (int step = 0; step < STEPS; step++) {
                if (random.nextInt(4) == 0) {
                    expireUntil(time + delay() / 4);
                } else {
                    change(1 + random.nextInt(1 << random.nextInt(8)));
                }
            }
            expireUntil(Long.MAX_VALUE / 2);
            queue.clear();
        }

        /** Changes several timers without reading the queue in between. */
        private void change(final int count) {
            for (int i = 0; i < count; i++) {
                final Timer timer = new Timer(randomId(), ((time + delay()) / grid + 1) * grid);
                queue.put(timer.id(), timer.expiry());
                forget(timer.id());
                byId.put(timer.id(), timer);
                sorted.add(timer);
            }
            final long id = randomId();
            switch (random.nextInt(40)) {
                case 0 -> restore();
                case 1, 2, 3, 4 -> assertThat(queue.size()).isEqualTo(byId.size());
                case 5, 6, 7, 8 ->
                    assertThat(queue.expiryOf(id))
                            .isEqualTo(byId.getOrDefault(id, new Timer(id, Timers.NOT_SCHEDULED))
                                    .expiry());
                default -> {
                    if (random.nextBoolean()) {
                        assertThat(queue.remove(id)).isEqualTo(forget(id));
                    }
                }
            }
            checkNextExpiry();
        }

        /** Also changes timers between two that expire, as a state machine may. */
        private void expireUntil(final long newTime) {
            time = newTime;
            while (!sorted.isEmpty() && sorted.first().expiry() <= time) {
                assertThat(tryExpire(queue, time)).isTrue();
                assertThat(new Timer(queue.expiredId(), queue.expiredAt())).isEqualTo(sorted.first());
                forget(queue.expiredId());
                checkNextExpiry();
                if (random.nextInt(8) == 0) {
                    change(1);
                }
            }
            assertThat(tryExpire(queue, time)).isFalse();
            assertThat(queue.nextExpiry()).isGreaterThan(time);
            checkNextExpiry();
        }

        private void checkNextExpiry() {
            if (sorted.isEmpty()) {
                assertThat(queue.nextExpiry()).isEqualTo(Timers.NOT_SCHEDULED);
            } else {
                assertThat(queue.nextExpiry())
                        .isLessThanOrEqualTo(sorted.first().expiry());
            }
        }

        /** Continues with a copy, as after a snapshot. */
        private void restore() {
            final long hash = queue.hash();
            final int count = queue.size();
            final PagedArray timers = read(queue.copyOfTimers());
            if (random.nextBoolean()) {
                queue.clear();
                queue = new TimerQueue();
            }
            queue.load(time, timers, count);
            timers.clear();
            assertThat(queue.hash()).isEqualTo(hash).isNotZero();
        }

        private boolean forget(final long id) {
            final Timer timer = byId.remove(id);
            return timer != null && sorted.remove(timer);
        }

        private long randomId() {
            return (random.nextInt(idCount) - idCount / 2) * idStride;
        }

        private long delay() {
            return random.nextLong(1L << (1 + random.nextInt(delayBits)));
        }
    }
}
