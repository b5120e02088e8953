package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A leader accepts the commands of a connection only without a gap. */
class CommandOrderTest {
    private static final long CONNECTION = 1 << 16;
    private static final long SESSION = 7;
    private static final long TERM = 3;

    private final CommandOrder order = new CommandOrder(connectionId -> true);

    @Test
    void shouldDeferUntilTheClientGoesBack() {
        final CommandOrder deferring = new CommandOrder(id -> true);
        deferring.onTaken(1, 7, 4);
        deferring.onDeferred(1, 7, 5);
        assertThat(deferring.followsDeferred(1, 7, 6)).isTrue();
        deferring.onDeferred(1, 7, 6);

        assertThat(deferring.followsDeferred(1, 7, 5)).isFalse();
        deferring.onDeferred(1, 7, 5);
        assertThat(deferring.followsDeferred(1, 7, 6))
                .as("behind a second deferral")
                .isTrue();
    }

    @Test
    void shouldTakeNoCommandOfAClosedConnectionThatItHasForgotten() {
        final CommandOrder forgetful = new CommandOrder(connectionId -> connectionId != 2);
        for (long connectionId = 1; connectionId < 20; connectionId++) {
            forgetful.onRefused(connectionId, 7, 1);
        }

        assertThat(forgetful.tryFollow(1, 7, 1, 0, 1)).isFalse();
        assertThat(forgetful.tryFollow(1, 7, 2, 1, 1)).isTrue();
        assertThat(forgetful.tryFollow(2, 7, 2, 1, 1)).isFalse();
    }

    @Test
    void shouldDeferLaterCommandsUntilTheOldestOneOfTheClientArrives() {
        take(1, 0, TERM);
        order.onDeferred(CONNECTION, SESSION, 2);

        assertThat(order.tryFollow(CONNECTION, SESSION, 2, 1, TERM)).isTrue();
        assertThat(order.followsDeferred(CONNECTION, SESSION, 3)).isTrue();
        assertThat(order.followsDeferred(CONNECTION, SESSION, 2)).isFalse();
        take(2, 1, TERM);
        assertThat(order.followsDeferred(CONNECTION, SESSION, 3)).isFalse();
    }

    @Test
    void shouldTakeTheFirstCommandOfAConnectionForTheOldestOne() {
        assertThat(order.tryFollow(CONNECTION, SESSION, 40, 0, TERM)).isTrue();

        assertThat(order.ackedSequence(CONNECTION, SESSION)).isEqualTo(39);
    }

    @Test
    void shouldKeepTheHighestAcknowledgementOfAConnection() {
        take(6, 5, TERM);
        take(7, 0, TERM);

        assertThat(order.ackedSequence(CONNECTION, SESSION)).isEqualTo(5);
    }

    @Test
    void shouldAcceptCommandsInOrder() {
        take(1, 0, TERM);
        take(2, 0, TERM);
        take(3, 1, TERM);
    }

    @Test
    void shouldRejectCommandsAfterARejectedOneUntilTheClientKnowsItsResult() {
        take(1, 0, TERM);
        order.onRefused(CONNECTION, SESSION, 2);

        assertThat(order.tryFollow(CONNECTION, SESSION, 2, 1, TERM)).isFalse();
        order.onRefused(CONNECTION, SESSION, 3);

        assertThat(order.tryFollow(CONNECTION, SESSION, 3, 2, TERM)).isFalse();
        assertThat(order.tryFollow(CONNECTION, SESSION, 4, 3, TERM)).isTrue();
    }

    @Test
    void shouldRejectCommandsAfterEntriesOfAnEarlierTerm() {
        take(1, 0, TERM);
        take(2, 0, TERM);

        assertThat(order.tryFollow(CONNECTION, SESSION, 2, 1, TERM + 2)).isFalse();
        assertThat(order.tryFollow(CONNECTION, SESSION, 3, 2, TERM + 2)).isTrue();
    }

    @Test
    void shouldStartAgainForEachConnectionAndSession() {
        order.onRefused(CONNECTION, SESSION, 1);

        assertThat(order.tryFollow(CONNECTION, SESSION, 1, 0, TERM)).isFalse();
        assertThat(order.tryFollow(2 * CONNECTION, SESSION, 1, 0, TERM)).isTrue();
        assertThat(order.tryFollow(2 * CONNECTION, SESSION + 1, 1, 0, TERM)).isTrue();
    }

    @Test
    void shouldTrackManyConnectionsSeparately() {
        for (int slot = 0; slot < 1000; slot++) {
            order.onRefused(CONNECTION + slot, SESSION, slot + 1);
        }

        for (int slot = 0; slot < 1000; slot++) {
            assertThat(order.tryFollow(CONNECTION + slot, SESSION, slot + 1, slot, TERM))
                    .isFalse();
            assertThat(order.tryFollow(CONNECTION + slot, SESSION, slot + 2, slot + 1, TERM))
                    .isTrue();
        }
    }

    private void take(final long sequence, final long ackedSequence, final long term) {
        assertThat(order.tryFollow(CONNECTION, SESSION, sequence, ackedSequence, term))
                .isTrue();
        order.onTaken(CONNECTION, SESSION, sequence);
    }
}
