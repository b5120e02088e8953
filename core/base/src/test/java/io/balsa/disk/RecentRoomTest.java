package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecentRoomTest {
    private final AtomicLong nowNs = new AtomicLong(-5);
    private final AtomicLong left = new AtomicLong(100);

    @Test
    void shouldReadTheFreeSpaceAgainOnlyAfterSomeTime() {
        final RecentRoom room = new RecentRoom(left::getAndDecrement, nowNs::get);
        assertThat(room.getAsLong()).isEqualTo(100);

        nowNs.addAndGet(RecentRoom.GOOD_NS - 1);
        assertThat(room.getAsLong()).isEqualTo(100);

        nowNs.incrementAndGet();
        assertThat(room.getAsLong()).isEqualTo(99);
    }
}
