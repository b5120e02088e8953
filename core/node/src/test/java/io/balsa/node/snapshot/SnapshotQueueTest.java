package io.balsa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.snapshot.SnapshotId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class SnapshotQueueTest {
    private static final int PART_LENGTH = 1 << 18;
    private static final SnapshotId ID = new SnapshotId(5, 2, 1, 1 << 20);

    private final SnapshotQueue ring = new SnapshotQueue(SnapshotQueue.newPartPool());
    private final List<Long> numbers = new ArrayList<>();
    private final List<Integer> lengths = new ArrayList<>();
    private final SnapshotQueue.Handler handler = (kind, nodeId, id, number, count, buffer, offset, length) -> {
        numbers.add(number);
        lengths.add(length);
        return true;
    };

    @Test
    void shouldKeepTheOrderOfPartsAndOtherMessages() {
        final UnsafeBuffer part = new UnsafeBuffer(new byte[PART_LENGTH]);

        assertThat(ring.offer(SnapshotQueue.Kind.RECEIVE, 1, ID, 1, 0)).isTrue();
        assertThat(ring.offerPart(1, ID, 2, part, 0, PART_LENGTH)).isTrue();
        assertThat(ring.offer(SnapshotQueue.Kind.LEFT, 1, ID, 3, 0)).isTrue();
        assertThat(ring.isEmpty()).isFalse();
        while (ring.poll(handler, 16) > 0) {
            // Repeats until the ring is empty.
        }

        assertThat(numbers).containsExactly(1L, 2L, 3L);
        assertThat(lengths).containsExactly(0, PART_LENGTH, 0);
        assertThat(ring.isEmpty()).isTrue();
    }

    @Test
    void shouldAcceptMessagesWhenTheOtherThreadIsSlow() {
        for (int number = 0; number < 10_000; number++) {
            assertThat(ring.offer(SnapshotQueue.Kind.PULL, 1, ID, number, 1)).isTrue();
        }
        while (ring.poll(handler, 16) > 0) {
            // Repeats until the ring is empty.
        }

        assertThat(numbers)
                .containsExactlyElementsOf(LongStream.range(0, 10_000).boxed().toList());
    }
}
