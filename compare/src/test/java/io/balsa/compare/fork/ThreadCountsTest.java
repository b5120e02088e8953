package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThreadCountsTest {
    private final ThreadCounts before = new ThreadCounts();
    private final ThreadCounts after = new ThreadCounts();

    @Test
    void shouldCountTheIncreaseOfOldAndNewThreads() {
        before.put(1, 100, 10);
        after.put(1, 150, 11);
        after.put(2, 7, 3);

        assertThat(after.since(before)).containsExactlyInAnyOrder(new long[] {50, 1}, new long[] {7, 3});
    }

    @Test
    void shouldCountNothingWhenAThreadHasEnded() {
        before.put(1, 100, 10);
        before.put(2, 100, 10);
        after.put(2, 0, 0);

        assertThat(after.since(before)).containsExactly(new long[] {0, 0});
    }
}
