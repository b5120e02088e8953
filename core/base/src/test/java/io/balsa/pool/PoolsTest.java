package io.balsa.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class PoolsTest {
    @Test
    void shouldFitALimitIntoTheMemoryButServeTwoGroups() {
        assertThat(BufferPool.limitFor(16, 4, 1000)).isEqualTo(64);
        assertThat(BufferPool.limitFor(16, 4, 20)).isEqualTo(20);
        assertThat(BufferPool.limitFor(16, 4, 5)).isEqualTo(8);
    }

    @Test
    void shouldGrantPermitsInTheOrderOfRequests() {
        final Permits permits = new Permits(1);
        final List<Integer> woken = new ArrayList<>();
        final List<Permits.Ticket> tickets = IntStream.range(0, 4)
                .mapToObj(i -> permits.newTicket(() -> woken.add(i)))
                .toList();
        assertThat(tickets).map(Permits.Ticket::tryTake).containsExactly(true, false, false, false);

        tickets.get(2).release();
        tickets.get(0).release();
        assertThat(tickets.get(0).tryTake()).isFalse();
        Stream.of(1, 1, 3, 0).forEach(i -> tickets.get(i).release());

        assertThat(woken).containsExactly(1, 3, 0);
        assertThat(tickets).map(Permits.Ticket::tryTake).containsExactly(true, false, false, false);
    }

    @Test
    void shouldLimitLentAndKeptBuffers() {
        final BufferPool pool = new BufferPool(4096);
        final UnsafeBuffer small = pool.take(300);
        assertThat(pool.isExhausted()).isFalse();
        final UnsafeBuffer large = pool.take(5000);
        assertThat(pool.isExhausted()).isTrue();

        pool.release(large);
        pool.release(small);

        assertThat(pool.isExhausted()).isFalse();
        assertThat(pool.keeps(5000)).isFalse();
        assertThat(pool.take(512)).isSameAs(small);
    }
}
