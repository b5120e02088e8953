package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.etcd.call.Status;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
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
        run(30_000, 10, 1);

        assertThat(queue).hasSizeBetween(90, 110);
    }

    @Slow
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

    @Slow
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

    @Slow
    @Test
    void shouldRefuseWithTheErrorOfEtcd() {
        timeoutNs = TimeUnit.MILLISECONDS.toNanos(100);
        run(5_000, 10, 1);

        final Status status = Spin.join(send().handle((answer, failure) -> EtcdError.statusOf(failure)));

        assertThat(status).isEqualTo(EtcdError.TOO_MANY_REQUESTS.status());
    }

    @Test
    void shouldAdmitAShortDeadlineWhilePatientClientsFillTheQueue() {
        timeoutNs = TimeUnit.SECONDS.toNanos(60);
        run(10, 300, 0);
        run(5_000, 1, 1);
        timeoutNs = TimeUnit.SECONDS.toNanos(5);

        run(200, 1, 1);

        assertThat(refused).isZero();
    }

    @Slow
    @Test
    void shouldNotTakeAShortPauseForTheSpeedOfTheStore() {
        run(10, 500, 0);

        for (int ms = 3_000; ms < 4_000; ms += 50) {
            run(ms, 40, 40);
            run(1_200, 0, 0);
        }

        assertThat(refused).isZero();
    }

    /** Sends and answers some calls every 10 ms. */
    private void run(final int ms, final int calls, final int answers) {
        for (int step = 0; step < ms / 10; step++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(10);
            for (int i = 0; i < calls; i++) {
                final CompletableFuture<String> unused = send();
            }
            for (int i = 0; i < answers && !queue.isEmpty(); i++) {
                queue.remove().complete("");
            }
        }
    }

    @SuppressWarnings("unchecked")
    private CompletableFuture<String> send() {
        final ApiCall<String> call = (ApiCall<String>) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ApiCall.class}, (proxy, method, arguments) -> timeoutNs);
        final int queued = queue.size();
        final CompletableFuture<String> answer = admission
                .<String, String>before((same, request) -> {
                    final CompletableFuture<String> work = new CompletableFuture<>();
                    queue.add(work);
                    return work;
                })
                .apply(call, "")
                .toCompletableFuture();
        refused += queue.size() == queued ? 1 : 0;
        if (cancels) {
            answer.cancel(false);
        }
        return answer;
    }
}
