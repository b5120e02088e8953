package io.balsa.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.WaitingCaller;
import io.balsa.rig.Background;
import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestQueueTest {
    private static final long LONG_NS = TimeUnit.MINUTES.toNanos(1);

    private final RequestQueue queue = new RequestQueue(1);

    @Test
    void shouldGiveAPlaceToTheWaitingCallerBeforeALaterOne() throws Exception {
        queue.offer(request(1), 0);
        final WaitingCaller<Boolean> waiting = waitWith(2);

        queue.poll();
        final boolean overtakes = queue.offer(request(3), 0);

        assertThat(overtakes).isFalse();
        assertThat(waiting.result()).isTrue();
        assertThat(deadlineOfNext()).isEqualTo(2);
    }

    @Test
    void shouldLetACallerWaitLongerWhenItsWaitIsProlonged() throws Exception {
        queue.offer(request(1), 0);
        queue.prolongWaits(LONG_NS);
        final WaitingCaller<Boolean> waiting = WaitingCaller.start(() -> queue.offer(request(2), 0));

        assertThat(queue.isAwaited()).isTrue();
        queue.poll();

        assertThat(waiting.result()).isTrue();
        assertThat(queue.isAwaited()).isFalse();
    }

    @Test
    void shouldKeepWaitingCallersAheadOfALaterOneThatCannotWait() throws Exception {
        queue.offer(request(1), 0);
        final WaitingCaller<Boolean> waiting = waitWith(2);

        queue.add(request(3));

        assertThat(deadlineOfNext()).isEqualTo(1);
        assertThat(deadlineOfNext()).isEqualTo(2);
        assertThat(deadlineOfNext()).isEqualTo(3);
        assertThat(waiting.result()).isTrue();
    }

    /** The order must not depend on which thread wakes up first. */
    @Test
    void shouldKeepTheOrderOfWaitingCallersWhenSeveralPlacesBecomeFree() throws Exception {
        final RequestQueue wide = new RequestQueue(2);
        wide.add(request(1));
        wide.add(request(2));
        WaitingCaller.start(() -> wide.offer(request(3), LONG_NS));
        WaitingCaller.start(() -> wide.offer(request(4), LONG_NS));

        wide.poll();
        wide.poll();
        wide.add(request(5));

        assertThat(drain(wide)).containsExactly(3L, 4L, 5L);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void shouldDiscardTheRequestOfAnInterruptedCaller(final int interrupted) throws Exception {
        queue.offer(request(1), 0);
        final WaitingCaller<Boolean> caller =
                List.of(waitWith(2), waitWith(3), waitWith(4)).get(interrupted - 2);

        caller.thread().interrupt();

        assertThatThrownBy(caller::result).hasCauseInstanceOf(InterruptedException.class);
        queue.add(request(5));
        assertThat(drain(queue)).hasSize(4).isSorted().doesNotContain((long) interrupted);
        assertThat(queue.offerAtOnce(request(6))).isTrue();
        assertThat(queue.offerAtOnce(request(7))).isFalse();
    }

    @Test
    void shouldPassOnExactlyTheAcceptedRequestsWhenWaitsTimeOut() {
        final List<CompletableFuture<Void>> offering = new ArrayList<>();
        final Set<Long> accepted = ConcurrentHashMap.newKeySet();
        for (int caller = 0; caller < 3; caller++) {
            final long first = caller * 5_000L;
            offering.add(Background.run(() -> LongStream.range(first, first + 5_000)
                    .filter(this::offerBriefly)
                    .forEach(accepted::add)));
        }

        final List<Long> taken = new ArrayList<>();
        while (!offering.stream().allMatch(CompletableFuture::isDone)) {
            taken.addAll(drain(queue));
        }
        taken.addAll(drain(queue));

        offering.forEach(Spin::join);
        assertThat(taken.stream().sorted().toList())
                .isEqualTo(accepted.stream().sorted().toList());
        assertThat(queue.offerAtOnce(request(1))).isTrue();
        assertThat(queue.offerAtOnce(request(2))).isFalse();
    }

    @Test
    void shouldAcceptARequestBeyondTheLimitWhenItsCallerCannotWait() throws Exception {
        queue.offer(request(1), 0);

        queue.add(request(2));

        queue.poll();
        assertThat(queue.offer(request(3), 0))
                .as("the queue is still beyond its limit")
                .isFalse();
        assertThat(deadlineOfNext()).isEqualTo(2);
        assertThat(queue.offer(request(4), 0)).isTrue();
    }

    @Test
    void shouldKeepTheOrderOfEachCallerWhenSeveralAddAtOnce() {
        final int callers = 3;
        final int requests = 20_000;
        final List<CompletableFuture<Void>> adding = IntStream.range(0, callers)
                .mapToObj(caller -> Background.run(() ->
                        IntStream.range(0, requests).forEach(i -> queue.add(request((long) i * callers + caller)))))
                .toList();

        final long[] next = new long[callers];
        final Request[] polled = new Request[1];
        for (int taken = 0; taken < callers * requests; taken++) {
            Spin.stepUntil(Thread::onSpinWait, () -> (polled[0] = queue.poll()) != null);
            final Request request = polled[0];
            final int caller = (int) (request.deadlineNs() % callers);
            assertThat(request.deadlineNs() / callers).isEqualTo(next[caller]);
            next[caller]++;
        }

        adding.forEach(Spin::join);
        assertThat(queue.poll()).isNull();
    }

    private WaitingCaller<Boolean> waitWith(final long deadlineNs) {
        return WaitingCaller.start(() -> queue.offer(request(deadlineNs), LONG_NS));
    }

    private boolean offerBriefly(final long deadlineNs) {
        try {
            return queue.offer(request(deadlineNs), deadlineNs % 1_000);
        } catch (final InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Empties a queue, and returns the deadlines of its requests. */
    private static List<Long> drain(final RequestQueue from) {
        final List<Long> deadlinesNs = new ArrayList<>();
        for (Request request = from.poll(); request != null; request = from.poll()) {
            deadlinesNs.add(request.deadlineNs());
        }
        return deadlinesNs;
    }

    private long deadlineOfNext() {
        final Request next = queue.poll();
        return next == null ? 0 : next.deadlineNs();
    }

    private static Request request(final long deadlineNs) {
        return new FutureRequest(null, new byte[0], deadlineNs);
    }
}
