package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.call.CallScratch;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.CapturedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which hashes a node takes, with a clock that only the test advances. */
class StateHashesTest {
    private static final long MS = 1_000_000;
    private static final long INTERVAL = 10_000;
    /** Time for the entries of an interval. */
    private static final long INTERVAL_NS = 100 * MS;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.statemachine");

    @Test
    void shouldTakeEachHashWhenItIsFast() {
        assertThat(new Node(number -> 1_000).run(5)).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    /** 10,000 times a millisecond are 100 intervals. */
    @Test
    void shouldTakeASlowHashRarely() {
        assertThat(new Node(number -> MS).run(520))
                .containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 64L, 128L, 256L, 384L, 512L);
    }

    @Test
    void shouldHaveTheIndexesOfASlowerNodeThatStartedLater() {
        final Node slower = new Node(number -> 3 * MS);
        slower.load(1_000, 1_000);
        slower.run(2_000);
        slower.hashed.clear();

        assertThat(new Node(number -> MS).run(5_000)).containsAll(slower.run(5_000));
        assertThat(slower.hashed).hasSizeGreaterThan(3);
    }

    @Test
    void shouldStopSoonAfterAGrowingStateBecomesTooSlow() {
        assertThat(new Node(number -> number * MS).run(100_000)).endsWith(32L, 64L, 128L);
        assertThat(log.linesWith("expectedMs=64, state.compare.pause.ms=50;")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWarnOfTheFirstHashOnlyIfItPausesTheDutyCycle(final boolean isBackInCycle) {
        final Node node = new Node(number -> 1_000);
        final List<Long> warnings = new ArrayList<>();
        node.hashes.beforeFirstStateHash(() -> warnings.add(node.number));
        node.hashes.runInCycle(false);
        node.hashes.runInCycle(isBackInCycle);

        node.run(2);
        node.hashes.runInCycle(true);
        node.run(4);

        assertThat(warnings).isEqualTo(isBackInCycle ? List.of(1L) : List.of());
    }

    @Test
    void shouldIgnoreASingleSlowCall() {
        assertThat(new Node(number -> number % 2 == 1 ? 200 * MS : 1_000).run(5))
                .hasSize(5);
    }

    @Test
    void shouldNotRepeatACallThatTookFarTooLong() {
        assertThat(new Node(number -> 201 * MS).run(5)).containsExactly(1L);
    }

    @Test
    void shouldNotTryTheHashOfALargeSnapshot() {
        final Node small = new Node(number -> 1_000);
        final Node large = new Node(number -> 1_000);

        small.load(0, 5_000_000);
        large.load(0, 5_000_001);

        assertThat(small.run(3)).hasSize(3);
        assertThat(large.run(100)).isEmpty();
        assertThat(log.linesWith("does not compare its state")).hasSize(1);
    }

    @Test
    void shouldNotCallStateHashWhenThePauseIsZero() {
        final Node node = new Node(number -> 0);
        node.hashes.takeEvery(INTERVAL, () -> 0, 0);

        assertThat(node.run(3)).isEmpty();
        assertThat(log.linesWith("does not compare its state")).isEmpty();
    }

    /** The next build of a state machine may add a quick hash. */
    @Test
    void shouldUseOnlyTheQuickHashAndNotCompareItWithTheOtherKind() {
        final Node before = new Node(number -> 0);
        final Node after = new Node(number -> 0);
        after.quickHash = 5;

        before.run(1);

        assertThat(after.run(1)).isEmpty();
        final long quick = after.hashes.at(INTERVAL);
        final long whole = before.hashes.at(INTERVAL);
        assertThat(quick).isEqualTo(5);
        assertThat(StateHashes.areComparable(quick, quick)).isTrue();
        assertThat(StateHashes.areComparable(whole, whole)).isTrue();
        assertThat(StateHashes.areComparable(quick, whole)).isFalse();
    }

    @Test
    void shouldContinueWithoutAHashWhenTheMachineHasNoMemoryForIt() {
        final Node node = new Node(number -> {
            throw new OutOfMemoryError("no room for a copy of the state");
        });

        assertThat(node.run(2)).hasSize(2);
        assertThat(node.hashes.newestIndex()).isZero();
        assertThat(log.linesWith("asked for a hash of its state")).isNotEmpty();
    }

    /** The hashes of a node, and its state machine. */
    private static final class Node implements StateMachine {
        private final StateHashes hashes =
                new StateHashes(this, new MachineCalls(this, new CallScratch(1), new ApplyProgress()));
        /** The intervals after which {@link #stateHash} was called. */
        private final List<Long> hashed = new ArrayList<>();

        private final LongUnaryOperator costNs;
        private long quickHash;
        private long number;
        private long nowNs;

        Node(final LongUnaryOperator costNs) {
            this.costNs = costNs;
            hashes.takeEvery(INTERVAL, () -> nowNs, 50 * MS);
            hashes.restart(0);
        }

        void load(final long atNumber, final long lengthBytes) {
            number = atNumber;
            hashes.onLoading(lengthBytes);
            hashes.restart(number * INTERVAL);
        }

        List<Long> run(final long untilNumber) {
            while (number < untilNumber) {
                nowNs += INTERVAL_NS;
                hashes.onApplied(++number * INTERVAL);
            }
            return hashed;
        }

        @Override
        public long stateHash() {
            hashed.add(number);
            nowNs += costNs.applyAsLong(number);
            return number;
        }

        @Override
        public long quickHash() {
            return quickHash;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            throw new AssertionError("there are no commands");
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            throw new AssertionError("there are no queries");
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
