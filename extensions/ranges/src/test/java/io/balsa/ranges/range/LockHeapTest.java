package io.balsa.ranges.range;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.protocol.Id;
import org.junit.jupiter.api.Test;

class LockHeapTest {
    private final LockHeap heap = new LockHeap(100);

    private boolean promise(final int groupId, final long bytes, final long nowNs) {
        return heap.tryPromise(groupId, new Id(1, 1), bytes, nowNs);
    }

    @Test
    void shouldCountThePreparesOfAllRangesBeforeTheyAreApplied() {
        assertThat(promise(1, 60, 0)).isTrue();
        assertThat(promise(1, 60, 0)).as("the same prepare again").isTrue();
        assertThat(promise(2, 1_000, 0)).as("one lock may exceed the limit").isTrue();
        assertThat(promise(3, 1, 0)).isFalse();

        heap.onApplied(2, new Id(1, 1));
        assertThat(promise(3, 60, 1)).isTrue();
        assertThat(promise(4, 60, LockHeap.PROMISE_NS - 1)).isFalse();
        assertThat(promise(4, 60, LockHeap.PROMISE_NS)).isTrue();
    }

    @Test
    void shouldLetShortPreparesPassUpToTwiceTheLimit() {
        heap.add(199);
        assertThat(promise(1, 1, 0)).isFalse();
        assertThat(heap.hasRoomForShort()).isTrue();
        heap.add(1);
        assertThat(heap.hasRoomForShort()).isFalse();
    }
}
