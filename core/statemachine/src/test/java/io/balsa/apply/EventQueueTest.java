package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EventBatch;
import io.balsa.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The queues of several sessions in one store. */
class EventQueueTest {
    private static final int SESSIONS = 5;

    /** Events that are equal, or differ in one byte, go to random sessions. */
    @Test
    void shouldHoldWhatPlainListsHold() {
        Seeds.forEach(EventQueueTest.class, 20, seed -> {
            final Random random = new Random(seed);
            final EventStore store = new EventStore(ReplyPages.UNLIMITED);
            final List<EventQueue> queues = queuesIn(store, SESSIONS);
            final List<List<ByteBuffer>> lists = IntStream.range(0, SESSIONS)
                    .<List<ByteBuffer>>mapToObj(i -> new ArrayList<>())
                    .toList();
            byte[] event = {};
            for (int step = 0; step < 3_000; step++) {
                final int session = random.nextInt(SESSIONS);
                final EventQueue queue = queues.get(session);
                final List<ByteBuffer> list = lists.get(session);
                event = random.nextInt(20) == 0 ? new byte[random.nextInt(200)] : event.clone();
                if (event.length > 0 && random.nextInt(3) == 0) {
                    event[random.nextInt(event.length)] ^= 1;
                }
                list.add(ByteBuffer.wrap(event));
                assertThat(queue.add(new UnsafeBuffer(event), 0, event.length)).isEqualTo(list.size());
                if (random.nextInt(40) == 0) {
                    queue.releaseBefore(random.nextInt(list.size() + 2));
                    final int from = random.nextInt((int) queue.firstNumber() - 1, list.size() + 1);
                    assertThat(read(store, queue, from + 1)).isEqualTo(list.subList(from, list.size()));
                    assertThat(queue.weight())
                            .isEqualTo(list.stream()
                                    .skip(queue.firstNumber() - 1)
                                    .mapToLong(held -> EventBatch.weight(held.capacity()))
                                    .sum());
                }
            }
            queues.forEach(queue -> queue.cutTo(0));
            assertThat(store.usedBytes()).isZero();
        });
    }

    @Test
    void shouldStoreEventsOnceWhenEachSessionGetsAFewInTurn() {
        final EventStore store = new EventStore(ReplyPages.UNLIMITED);
        final List<EventQueue> queues = queuesIn(store, 100);

        for (int round = 0; round < 1_000; round++) {
            for (final EventQueue queue : queues) {
                for (int part = 0; part < 3; part++) {
                    queue.add(numbered(3 * round + part), 0, 1000);
                }
            }
        }

        assertThat(store.usedBytes()).isBetween(3_000L * 1000, 3_000L * 1200);
    }

    @Test
    void shouldGiveTheMemoryOfABurstBackWhenItIsScarce() {
        final ReplyPages pages = new ReplyPages(8 << 20, 1 << 20, null);
        final EventStore store = new EventStore(pages);
        final EventQueue queue = new EventQueue(store, 1, 1);
        IntStream.rangeClosed(1, 5_000).forEach(number -> queue.add(numbered(number), 0, 1000));
        queue.releaseBefore(4_999);

        store.shrinkIfSparse();

        assertThat(pages.freeBytes()).isGreaterThan(7 << 20);
        queue.add(numbered(5_001), 0, 1000);
        assertThat(read(store, queue, 4_999))
                .map(bytes -> new UnsafeBuffer(bytes).getInt(0))
                .containsExactly(4_999, 5_000, 5_001);
    }

    private static UnsafeBuffer numbered(final int number) {
        final UnsafeBuffer event = new UnsafeBuffer(new byte[1000]);
        event.putInt(0, number);
        return event;
    }

    private static List<EventQueue> queuesIn(final EventStore store, final int count) {
        return IntStream.range(0, count)
                .mapToObj(id -> new EventQueue(store, id, 1))
                .toList();
    }

    private static List<ByteBuffer> read(final EventStore store, final EventQueue queue, final long fromNumber) {
        final List<ByteBuffer> found = new ArrayList<>();
        queue.visit(fromNumber, (number, run, slot) -> {
            assertThat(number).isEqualTo(fromNumber + found.size());
            final byte[] bytes = new byte[store.length(run, slot)];
            store.copyTo(run, slot, new UnsafeBuffer(bytes), 0);
            return found.add(ByteBuffer.wrap(bytes));
        });
        return found;
    }
}
