package io.balsa.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.link.MemberAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LeaderSearchTest {
    private static final MemberAddress A = new MemberAddress("a", 1);
    private static final MemberAddress B = new MemberAddress("b", 1);
    private static final MemberAddress C = new MemberAddress("c", 1);
    private static final MemberAddress STRANGER = new MemberAddress("d", 1);
    private static final long NOW_NS = 5_000_000_000L;

    private final LeaderSearch search = new LeaderSearch(List.of(A, B, C));

    @Test
    void shouldTryMembersInTurn() {
        assertThat(List.of(search.next(), search.next(), search.next(), search.next()))
                .containsExactly(A, B, C, A);
    }

    @Test
    void shouldAlsoTryTheMembersThatTheLastLeaderNamed() {
        search.onMembers(A, List.of(new MemberAddress("removed", 1)));
        search.onMembers(B, List.of(C, STRANGER));

        assertThat(List.of(search.next(), search.next(), search.next(), search.next(), search.next()))
                .containsExactly(A, B, C, STRANGER, A);
    }

    @Test
    void shouldPauseOnlyAfterEachMemberWasTriedAndThenLongerEachTime() {
        assertThat(pauseAfterRound()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(10));
        assertThat(pauseAfterRound()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(20));
        assertThat(pauseAfterRound()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(40));
        assertThat(pauseAfterRound()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(50));
        assertThat(pauseAfterRound()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(50));

        search.onFound();
        assertThat(pauseAfterRound()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(10));
    }

    @Test
    void shouldFollowAHintWithoutAPause() {
        search.next();

        assertThat(search.onHint(STRANGER, NOW_NS)).isTrue();
        assertThat(search.pauseNs()).isZero();
        assertThat(search.next()).isEqualTo(STRANGER);
        assertThat(search.next()).isEqualTo(B);
    }

    @Test
    void shouldIgnoreAHintToANodeThatJustFailed() {
        search.onFailed(C, NOW_NS);

        assertThat(search.onHint(C, NOW_NS + TimeUnit.MILLISECONDS.toNanos(99))).isFalse();
        assertThat(search.onHint(B, NOW_NS)).isTrue();
        assertThat(search.onHint(C, NOW_NS + TimeUnit.MILLISECONDS.toNanos(100)))
                .isTrue();
    }

    @Test
    void shouldNotFollowHintsInACircle() {
        assertThat(search.onHint(A, NOW_NS)).isTrue();
        assertThat(search.onHint(B, NOW_NS)).isTrue();
        assertThat(search.onHint(A, NOW_NS)).isTrue();
        assertThat(search.onHint(B, NOW_NS)).isFalse();

        search.forgetHints();
        assertThat(search.onHint(B, NOW_NS)).isTrue();
    }

    private long pauseAfterRound() {
        for (int i = 0; i < 3; i++) {
            assertThat(search.pauseNs()).isZero();
            search.next();
        }
        return search.pauseNs();
    }

    @Test
    void shouldGiveNodesMoreTimeWhileNoneWelcomesTheClientInTime() {
        final LeaderSearch far = new LeaderSearch(List.of(MemberAddress.parse("far:1")));
        final long[] limits = new long[10];

        for (int i = 0; i < limits.length; i++) {
            limits[i] = far.connectTimeoutNs(5);
            far.onLate();
        }

        assertThat(limits).containsExactly(5, 5, 5, 10, 10, 10, 20, 20, 20, 20);
        assertThat(far.connectTimeoutNs(Long.MAX_VALUE / 2)).isEqualTo(Long.MAX_VALUE / 2);
        far.onWelcomed();
        assertThat(far.connectTimeoutNs(5)).isEqualTo(5);
    }
}
