package io.balsa.simulation.safety;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.simulation.SimViolation;
import io.balsa.simulation.safety.Operation.Kind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinearizabilityCheckerTest {
    private final List<Operation> history = new ArrayList<>();

    /** Adds an operation; its id is the value it writes. {@code to} may be {@link Operation#NEVER}. */
    private void add(
            final long id, final Kind kind, final long expected, final long result, final long from, final long to) {
        final Operation operation = new Operation(id, 1, kind, 0, expected, from);
        if (to != Operation.NEVER) {
            operation.answer(result, to);
        }
        history.add(operation);
    }

    private void write(final long value, final long from, final long to) {
        add(value, Kind.WRITE, 0, 1, from, to);
    }

    private void read(final long value, final long from, final long to) {
        add(1_000 + history.size(), Kind.READ, 0, value, from, to);
    }

    private void swap(final long value, final long expected, final boolean made, final long from, final long to) {
        add(value, Kind.SWAP, expected, made ? 1 : 0, from, to);
    }

    private void assertLinearizable() {
        assertThatCode(() -> LinearizabilityChecker.check(history)).doesNotThrowAnyException();
    }

    private void assertViolated() {
        assertThatThrownBy(() -> LinearizabilityChecker.check(history))
                .isInstanceOf(SimViolation.class)
                .hasMessageContaining("no order of the operations explains");
    }

    @Test
    void shouldAcceptBothOrdersOfOverlappingWrites() {
        write(1, 0, 10);
        write(2, 5, 15);
        read(1, 20, 25);

        assertLinearizable();
    }

    @Test
    void shouldRejectAStaleRead() {
        write(1, 0, 10);
        write(2, 11, 15);
        read(1, 20, 25);

        assertViolated();
    }

    @Test
    void shouldRejectReadsThatGoBackDuringAWrite() {
        write(1, 0, 10);
        write(2, 11, 50);
        read(2, 20, 25);
        read(1, 30, 35);

        assertViolated();
    }

    @Test
    void shouldRejectAValueThatWasNeverWritten() {
        write(1, 0, 10);
        read(7, 11, 12);

        assertViolated();
    }

    @Test
    void shouldAcceptAnUnansweredWriteAtAnyTimeOrNever() {
        write(1, 0, 10);
        write(2, 11, Operation.NEVER);
        read(1, 20, 25);
        read(2, 30, 35);
        assertLinearizable();

        read(1, 40, 45);
        assertViolated();
    }

    @Test
    void shouldRejectTwoSuccessfulSwapsOfTheSameValue() {
        write(1, 0, 10);
        swap(2, 1, true, 11, 20);
        assertLinearizable();

        swap(3, 1, true, 12, 22);
        assertViolated();
    }

    @Test
    void shouldExplainAFailedSwapWithAnUnansweredWrite() {
        write(1, 0, 10);
        write(9, 11, Operation.NEVER);
        swap(2, 1, false, 12, 20);
        assertLinearizable();

        history.remove(1);
        assertViolated();
    }

    @Test
    void shouldExplainEachFailedSwapWithAnotherUnansweredWrite() {
        write(1, 0, 10);
        write(8, 11, Operation.NEVER);
        swap(2, 1, false, 12, 20);
        write(3, 21, 30);
        swap(4, 3, false, 31, 40);
        assertViolated();

        write(9, 35, Operation.NEVER);
        assertLinearizable();
    }

    @Test
    void shouldExplainAFailedSwapWithAnUnansweredSwapOfTheSameValue() {
        write(1, 0, 10);
        swap(9, 1, true, 11, Operation.NEVER);
        swap(2, 1, false, 12, 20);
        assertLinearizable();

        write(3, 21, 30);
        swap(4, 3, false, 31, 40);
        assertViolated();
    }

    /** There are more orders of these writes than any search could try. */
    @Test
    void shouldJudgeAHistoryWithManyUnansweredWrites() {
        for (int i = 0; i < 500; i++) {
            write(2_000 + i, i, Operation.NEVER);
        }
        write(1, 1_000, 1_010);
        swap(2, 1, false, 1_011, 1_020);
        write(3, 1_021, 1_030);
        read(3, 1_031, 1_040);
        assertLinearizable();

        read(1, 1_041, 1_050);
        assertViolated();
    }

    /** A pause of a group answers all these operations at once. Their subsets are too many to try. */
    @Test
    void shouldJudgeAHistoryWithManyOverlappingWrites() {
        write(1, 0, 10);
        for (int i = 0; i < 60; i++) {
            write(100 + i, 20 + i, 1_000);
        }
        read(1, 500, 1_000);
        read(100, 1_001, 1_010);

        assertLinearizable();
    }

    @Test
    void shouldNameAStaleReadAndNotTheWriteBeforeIt() {
        write(1, 0, 10);
        write(2, 11, 20);
        read(1, 21, 30);

        assertThatThrownBy(() -> LinearizabilityChecker.check(history))
                .hasMessageContaining("explains: " + history.get(2));
    }

    @Test
    void shouldRejectTheLossOfAnAcknowledgedWrite() {
        write(1, 0, 10);
        write(2, 11, 12);
        read(1, 13, 14);
        write(3, 15, 16);

        assertViolated();
    }
}
