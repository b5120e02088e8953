package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.etcd.call.StatusException;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private final Queue<CompletableFuture<String>> queue = new ArrayDeque<>();
    private long nowNs;
    private final Admission admission = new Admission(() -> nowNs);
    private long timeoutNs = TimeUnit.SECONDS.toNanos(10);
    private boolean cancels;
    private int refused;

    @Test
    void shouldKeepOneSecondOfWorkAtTenTimesTheCapacity() {
        run(20_000, 10, 1);

        assertThat(queue).hasSizeBetween(90, 110);
    }

    @Test
    void shouldCountCancelledCallsWhileTheyAreInTheQueue() {
        cancels = true;

        shouldKeepOneSecondOfWorkAtTenTimesTheCapacity();
    }

    @Test
    void shouldLetCallsWithoutADeadlineWait() {
        timeoutNs = Long.MAX_VALUE;

        run(5_000, 10, 1);

        assertThat(refused).isZero();
    }

    @Test
    void shouldAdmitABurstAfterALightLoad() {
        run(5_000, 1, 1);
        run(1_500, 0, 0);

        run(500, 100, 1);

        assertThat(refused).isZero();
    }

    @Test
    void shouldAdmitCallsDuringAndAfterAnElection() {
        run(5_000, 2, 10);

        run(3_000, 2, 0);
        run(3_000, 2, 10);

        assertThat(refused).isZero();
    }

    @Test
    void shouldAdmitCallsAgainWhenTheStoreHasCaughtUp() {
        run(5_000, 10, 1);
        run(100, 0, 1_000);
        refused = 0;

        run(500, 100, 1);

        assertThat(refused).isZero();
    }

    /** Sends and answers some calls every 10 ms. */
    private void run(final int ms, final int calls, final int answers) {
        for (int step = 0; step < ms / 10; step++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(10);
            for (int i = 0; i < calls; i++) {
                send();
            }
            for (int i = 0; i < answers && !queue.isEmpty(); i++) {
                queue.remove().complete("");
            }
        }
    }

    @SuppressWarnings("unchecked")
    private void send() {
        final ApiCall<String> call = (ApiCall<String>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ApiCall.class}, (proxy, method, arguments) -> timeoutNs);
        final CompletableFuture<String> work = new CompletableFuture<>();
        try {
            final CompletableFuture<String> answer = admission
                    .<String, String>before((same, request) -> work)
                    .apply(call, "")
                    .toCompletableFuture();
            queue.add(work);
            if (cancels) {
                answer.cancel(false);
            }
        } catch (final StatusException e) {
            assertThat(e).hasMessageContaining("too many requests");
            refused++;
        }
    }
}
