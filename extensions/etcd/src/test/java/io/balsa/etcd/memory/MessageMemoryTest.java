package io.balsa.etcd.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class MessageMemoryTest {
    private static final long ROOM_BYTES = 4 << 20;
    private static final int STEP_BYTES = 64 << 10;

    private final MessageMemory memory = new MessageMemory(ROOM_BYTES, () -> 0);
    private final List<MessageRoom> rooms =
            List.of(memory.openCalls(), memory.requests(), memory.streamAnswers(), memory.unaryAnswers());

    @Test
    void shouldLimitAllUsesTogetherAndStarveNone() {
        rooms.forEach(MessageMemoryTest::fill);

        assertThat(memory.usedBytes()).isLessThanOrEqualTo(4 * ROOM_BYTES + 2 * STEP_BYTES);
        assertThat(rooms).allMatch(room -> room.isScarce() && room.isFull() && !room.tryAdd(1));
    }

    @Test
    void shouldOfferTheWholeRoomAgainWhenOthersReleaseMemory() {
        rooms.forEach(MessageMemoryTest::fill);

        rooms.subList(0, 3).forEach(room -> room.add(-room.usedBytes()));
        fill(memory.unaryAnswers());

        assertThat(memory.usedBytes()).isEqualTo(2 * ROOM_BYTES);
    }

    private static void fill(final MessageRoom room) {
        while (!room.isOverdrawn()) {
            room.add(STEP_BYTES);
        }
    }
}
