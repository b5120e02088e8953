package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drives {@link Admission} through its queue, with a simulated store and clock. */
class AdmissionTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1000 * MS;
    private static final long NONE = Long.MAX_VALUE;
    /** The way of an answer to its client. */
    private static final long WAY_NS = 2 * MS;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::number));
    private final StoreQueue queue =
            new StoreQueue(() -> this.nowNs, this::schedule, EtcdError.TOO_MANY_REQUESTS::exception);
    private final List<Call> calls = new ArrayList<>();
    private final Random random = new Random(1);
    private long nowNs;
    private long eventCount;

    /** The store syncs in batches, and then applies one request after the other. */
    private long syncNs = MS;

    private long costNs = MS;
    private long busyUntilNs;

    private record Event(long atNs, long number, Runnable task) {}

    private final class Call extends RecordedCall<Object> {
        final Object connection;
        final long startNs = nowNs;
        final long timeoutNs;
        final StoreQueue.Request request;
        boolean isSent;
        long endNs = -1;
        Runnable onEnd = () -> {};
        boolean hasRoom = true;

        Call(final Object connection, final long timeoutNs) {
            this(connection, timeoutNs, 1, true);
        }

        Call(final Object connection, final long timeoutNs, final int bytes, final boolean begins) {
            this.connection = connection;
            this.timeoutNs = timeoutNs;
            request = new StoreQueue.Request(bytes, begins ? this : null) {
                @Override
                void send() {
                    isSent = true;
                    final long syncedNs = (nowNs / syncNs + 2) * syncNs;
                    busyUntilNs = Math.max(busyUntilNs, syncedNs) + costNs / 2 + random.nextLong(costNs);
                    final var unused =
                            schedule(() -> queue.onAnswer(this, true, 1, () -> new byte[0]), busyUntilNs - nowNs);
                }
            };
            final var unused = request.whenComplete((_, _) -> endNs = nowNs + WAY_NS);
            calls.add(this);
            queue.add(request);
        }

        @Override
        public Object connection() {
            return connection;
        }

        @Override
        public long remainingNs() {
            return timeoutNs == NONE ? NONE : startNs + timeoutNs - nowNs;
        }

        @Override
        public void whenEnded(final Runnable task) {
            onEnd = task;
        }

        @Override
        public boolean hasRoomFor(final int answerBytes) {
            return hasRoom;
        }

        boolean endsInTime() {
            return endNs >= 0 && endNs - startNs <= timeoutNs;
        }

        boolean isAnswered() {
            return endsInTime() && !request.isCompletedExceptionally();
        }
    }

    @ParameterizedTest
    @CsvSource({
        // load in percent, timeout in ms, sync in ms, cost in µs, connections
        "130, 1000, 1, 1000, 1",
        "300, 1000, 1, 1000, 200",
        "300, 100, 1, 200, 10",
        "130, 100, 1, 1000, 1",
        "300, 1000, 1, 10000, 10",
        "300, 200, 1, 10000, 10",
        "300, 1000, 100, 500, 10",
        "130, 5000, 400, 1000, 1"
    })
    void shouldTurnTheCapacityIntoAnswersAndRefuseTheRestWithoutEffect(
            final int percent, final long timeoutMs, final long syncMs, final long costUs, final int connections) {
        syncNs = syncMs * MS;
        costNs = costUs * 1000;
        final long settledNs = 2 * SECOND + 30 * syncNs;

        offer(percent, settledNs + 10 * SECOND, timeoutMs * MS, connections);
        final long stopNs = nowNs;
        pass(60 * SECOND);

        final long answers = calls.stream()
                .filter(call -> call.isAnswered() && call.endNs >= settledNs && call.endNs < stopNs)
                .count();
        assertThat(answers).isGreaterThan(9 * SECOND / costNs);
        assertThat(calls.stream()
                        .filter(call -> call.startNs >= settledNs && call.isSent && !call.isAnswered())
                        .count())
                .isLessThan(answers / 50);
        assertThat(calls.stream().filter(call -> !call.isSent)).isNotEmpty().allMatch(Call::endsInTime);
    }

    @Test
    void shouldAnswerInTimeUnderOverloadAlthoughTheStorePauses() {
        for (int i = 0; i < 20; i++) {
            offer(300, 500 * MS, 200 * MS, 10);
            busyUntilNs += 50 * MS;
        }
        pass(SECOND);

        assertThat(calls.stream()
                        .filter(call -> call.startNs > SECOND && !call.endsInTime())
                        .count())
                .isZero();
    }

    @Test
    void shouldRefuseNothingBelowTheCapacityAlsoAfterAnOverload() {
        offer(300, 3 * SECOND, SECOND, 5);
        pass(SECOND);
        calls.clear();

        offer(90, 5 * SECOND, SECOND, 5);
        pass(SECOND);

        assertThat(calls).allMatch(Call::isAnswered);
    }

    /** Without a time for the queue, the batches of a store with quick round trips would stay at the smallest window. */
    @ParameterizedTest
    @CsvSource({"100, 1, 1000", "500000, 200, 4000"})
    void shouldAnswerABurstWithoutDeadlinesInLargeBatches(final long syncUs, final long costUs, final int leastBatch) {
        syncNs = syncUs * 1000;
        costNs = costUs * 1000;
        repeat(30_000, () -> new Call("only", NONE));
        long mostInStore = 0;

        while (calls.getLast().endNs < 0) {
            pass(10 * syncNs);
            mostInStore = Math.max(
                    mostInStore,
                    calls.stream().filter(call -> call.isSent && call.endNs < 0).count());
        }

        assertThat(calls).allMatch(Call::isAnswered).isSortedAccordingTo(Comparator.comparingLong(call -> call.endNs));
        assertThat(mostInStore).isBetween((long) leastBatch, (long) StoreQueue.MAX_SENT);
    }

    @Test
    void shouldLetOtherConnectionsAndRenewalsPassABurst() {
        repeat(10_000, () -> new Call("bulk", NONE));
        pass(SECOND);

        final Call other = new Call("other", 100 * MS);
        final Call renewal = new Call("bulk", 100 * MS, 1, false);
        pass(SECOND);

        assertThat(List.of(other, renewal)).allMatch(Call::isAnswered);
    }

    @Test
    void shouldNotTrustQuickAnswersOfAnIdleStoreWithManyCalls() {
        costNs = 1000;
        syncNs = 1000;
        repeat(10, () -> {
            new Call("quick", NONE);
            pass(SECOND);
        });
        costNs = 10 * MS;

        repeat(1000, () -> new Call("slow", SECOND));
        pass(60 * SECOND);

        assertThat(calls).allMatch(Call::endsInTime);
    }

    @Test
    void shouldSendAFewCallsAtOnceToAnIdleStoreWithASlowDisk() {
        syncNs = 300 * MS;
        new Call("only", NONE);
        pass(SECOND);

        repeat(10, () -> new Call("only", NONE));

        assertThat(calls).allMatch(call -> call.isSent);
    }

    @Test
    void shouldRefuseALoneCallWhileEachRoundTripIsTooSlow() {
        syncNs = 300 * MS;
        repeat(3, () -> {
            new Call("only", NONE);
            pass(SECOND);
        });

        final Call hasty = new Call("only", 200 * MS);
        pass(200 * MS);
        syncNs = MS;
        pass(2 * SECOND);
        final Call later = new Call("only", 200 * MS);
        pass(SECOND);

        assertThat(hasty).matches(call -> !call.isSent && call.endsInTime());
        assertThat(later).matches(Call::isAnswered);
    }

    @Test
    void shouldLetCallsWaitThroughAnElectionAndRefuseNoneAfterIt() {
        offer(10, SECOND, SECOND, 1);
        busyUntilNs = nowNs + 3 * SECOND;

        offer(10, 3 * SECOND, 5 * SECOND, 1);
        pass(500 * MS);
        offer(10, SECOND, 200 * MS, 1);
        pass(SECOND);

        assertThat(calls).allMatch(Call::isAnswered);
    }

    @Test
    void shouldSendNeitherCancelledCallsNorTooManyBytes() {
        repeat(3, () -> new Call("only", NONE, StoreQueue.MAX_SENT_BYTES, true));

        calls.get(1).onEnd.run();
        assertThat(calls).extracting(call -> call.isSent).containsExactly(true, false, false);
        pass(SECOND);

        assertThat(calls).extracting(call -> call.isSent).containsExactly(true, false, true);
    }

    @Test
    void shouldFailTheWholeBurstWhenTheStoreStopsAnswering() {
        busyUntilNs = 1000 * SECOND;
        repeat(1000, () -> new Call("only", NONE));
        pass(NodeStoreAccess.TIMEOUT.toNanos());
        final Call fresh = new Call("only", NONE);

        queue.onFailure(calls.getFirst().request, EtcdError.TIMEOUT.exception(), true);

        assertThat(calls.subList(Admission.FIRST_WINDOW, 1000)).allMatch(call -> !call.isSent && call.endsInTime());
        assertThat(fresh.isSent).isTrue();
    }

    @Test
    void shouldRepeatAReadWhenItsAnswerHasMemoryAgain() {
        final Call unread = new Call("slow", NONE);
        unread.hasRoom = false;
        pass(SECOND);
        final Call other = new Call("other", NONE);
        pass(SECOND);
        assertThat(List.of(unread, other)).extracting(Call::isAnswered).containsExactly(false, true);

        unread.hasRoom = true;
        pass(SECOND);

        assertThat(unread).matches(Call::isAnswered);
    }

    private void offer(final int percent, final long durationNs, final long timeoutNs, final int connections) {
        for (final long endNs = nowNs + durationNs; nowNs < endNs; ) {
            new Call(random.nextInt(connections), timeoutNs);
            pass((long) (random.nextExponential() * costNs * 100 / percent));
        }
    }

    private static void repeat(final int count, final Runnable task) {
        IntStream.range(0, count).forEach(_ -> task.run());
    }

    private Future<?> schedule(final Runnable task, final long delayNs) {
        final FutureTask<?> future = new FutureTask<>(task, true);
        events.add(new Event(nowNs + delayNs, eventCount++, future));
        return future;
    }

    private void pass(final long durationNs) {
        final long endNs = nowNs + durationNs;
        while (!events.isEmpty() && events.element().atNs <= endNs) {
            final Event event = events.remove();
            nowNs = event.atNs;
            event.task.run();
        }
        nowNs = endNs;
    }
}
