package io.balsa.apply.share;

import static io.balsa.apply.share.PressureModel.MILLI_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.balsa.client.request.WaitReason;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One case for each number of the policy. {@link PressureRulesTest} shows that they work together. */
class CommandSharesTest {
    private static final long QUICK_NS = 1000;

    private final CommandShares shares = new CommandShares(id -> true);
    private long nowNs;
    private long lastIndex;

    @Test
    void shouldStartSmallWhateverTheDelayAndTheHistoryOfOthers() {
        warmUp(1, QUICK_NS, 0);
        assertThat(fill(1)).isGreaterThan(1000);
        nowNs += 60_000 * MILLI_NS;

        assertThat(LongStream.rangeClosed(2, 8).map(this::fill)).containsExactly(8L, 8L, 8L, 8L, 5L, 1L, 1L);
        assertThat(shares.whyWait(2, nowNs)).isEqualTo(WaitReason.BURST);
    }

    @Test
    void shouldGrowFourfoldInEachRoundAndStartAgainAfterAnIdleSecond() {
        assertThat(LongStream.range(0, 4).map(any -> round(1, QUICK_NS, 0))).containsExactly(8L, 32L, 128L, 512L);

        nowNs += 1000 * MILLI_NS;

        assertThat(fill(1)).isEqualTo(8);
    }

    @ParameterizedTest
    @CsvSource({"0, 12", "200, 42"})
    void shouldFillTheBudget(final int commitMs, final int count) {
        warmUp(1, 10 * MILLI_NS, commitMs);

        assertThat(fill(1)).isEqualTo(count);
        assertThat(shares.whyWait(1, nowNs)).isEqualTo(WaitReason.SHARE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLearnFromQuickCommandsButNotFromDuplicates(final boolean areDuplicates) {
        warmUp(1, 10 * MILLI_NS, 0);
        final ApplyTimer timer = new ApplyTimer(shares, 1, 0, () -> nowNs);

        for (int i = 0; i < 1000; i++) {
            append(1);
            timer.onCommit(lastIndex);
            timer.onCommand(1, lastIndex, 1, areDuplicates);
            timer.onEntriesApplied();
            timer.onIdle();
        }

        assertThat(shares.costNs(1)).isCloseTo(areDuplicates ? 10.0 * MILLI_NS : 0, within((double) MILLI_NS));
    }

    @Test
    void shouldNotWidenTheBudgetForASingleSlowCommit() {
        warmUp(1, 10 * MILLI_NS, 0);

        round(1, 10 * MILLI_NS, 1500);

        assertThat(fill(1)).isEqualTo(12);
    }

    @Test
    void shouldLeaveNearlyAllToAGreedySessionBesideManyQuickOnes() {
        LongStream.rangeClosed(2, 50).forEach(id -> round(id, QUICK_NS, 0));
        warmUp(1, MILLI_NS, 0);
        LongStream.rangeClosed(2, 50).forEach(this::append);

        assertThat(fill(1)).isBetween(102L, 108L);
    }

    @Test
    void shouldAdmitTheFirstCommandOfEachSessionUpToTheReserve() {
        warmUp(1, 100 * MILLI_NS, 0);

        assertThat(LongStream.rangeClosed(2, 100).map(this::fill).sum()).isEqualTo(12);
        assertThat(shares.whyWait(101, nowNs)).isEqualTo(WaitReason.SERVICE);
    }

    /** The second service works at the end of each batch, so its pause grows with the batch. */
    @ParameterizedTest
    @CsvSource({"300, 0, 1000, 5000", "0, 5, 100, 150"})
    void shouldTellAFixedPauseFromWork(final int fixedMs, final int eachMs, final long least, final long most) {
        long count = 0;
        for (int batch = 0; batch < 30; batch++) {
            count = round(1, QUICK_NS, 0);
            shares.onPause((fixedMs + count * eachMs) * MILLI_NS);
        }

        assertThat(count).isBetween(least, most);
    }

    @Test
    void shouldRememberARareSlowCommand() {
        for (int number = 0; number <= 120; number++) {
            append(1);
            shares.onCommitted(lastIndex, nowNs);
            shares.onApplied(1, 1, number % 50 == 0 ? 50 * MILLI_NS : 0, nowNs);
        }

        assertThat(shares.neededNs(1, nowNs)).isBetween(MILLI_NS / 2, 2 * MILLI_NS);
    }

    @Test
    void shouldNeedTheWorkAheadWithAMarginAndForgetWhatItCannotMeasure() {
        warmUp(1, 10 * MILLI_NS, 0);
        assertThat(shares.neededNs(1, nowNs + 1000 * MILLI_NS)).isZero();

        fill(1);

        assertThat(shares.neededNs(1, nowNs)).isEqualTo(160 * MILLI_NS);
        assertThat(shares.neededNs(1, nowNs + 2000 * MILLI_NS)).as("in a stall").isGreaterThan(2000 * MILLI_NS);
    }

    @ParameterizedTest
    @CsvSource({
        "false, true, false, 1000, 99, HOLD",
        "false, true, false, 1000, 100, DEFER",
        "false, true, true, 1000, 0, DEFER",
        "false, false, true, 1000, 500, HOLD",
        "true, false, false, 1000, 99, HOLD",
        "true, false, false, 1000, 100, REFUSE",
        "true, true, false, 40, 20, REFUSE",
        "true, false, false, -1, 0, REFUSE"
    })
    void shouldHoldTheRingOnlyBriefly(
            final boolean isLate,
            final boolean isSurplus,
            final boolean isContended,
            final long leftMs,
            final long heldMs,
            final Decision expected) {
        assertThat(Decision.of(isLate, isSurplus, isContended, leftMs * MILLI_NS, heldMs * MILLI_NS))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"10, 0, false", "9, 0, true", "29, 40, true", "60, 5000, false"})
    void shouldDemandTimeToSpareInAStandingQueue(final long leftMs, final long heldMs, final boolean isLate) {
        assertThat(Decision.isLate(leftMs * MILLI_NS, 10 * MILLI_NS, heldMs * MILLI_NS))
                .isEqualTo(isLate);
    }

    private void warmUp(final long sessionId, final long costNs, final int commitMs) {
        for (int i = 0; i < 8; i++) {
            round(sessionId, costNs, commitMs);
        }
    }

    /** Fills the log, and applies it. Returns the number of commands. */
    private long round(final long sessionId, final long costNs, final int commitMs) {
        final long count = fill(sessionId);
        nowNs += commitMs * MILLI_NS;
        shares.onCommitted(lastIndex, nowNs);
        nowNs += count * costNs;
        shares.onApplied(sessionId, (int) count, count * costNs, nowNs);
        return count;
    }

    private long fill(final long sessionId) {
        long count = 0;
        for (; count < 4096 && shares.whyWait(sessionId, nowNs) == null; count++) {
            append(sessionId);
        }
        return count;
    }

    private void append(final long sessionId) {
        shares.onAppended(sessionId, ++lastIndex, nowNs);
    }
}
