package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class BlockingCallsTest {
    @Test
    void shouldLetABurstWaitAndDiscardCancelledCalls() {
        final CompletableFuture<Integer> gate = new CompletableFuture<>();
        final Semaphore runs = new Semaphore(0);
        final Supplier<Integer> task = () -> {
            runs.release();
            return gate.join();
        };
        try (BlockingCalls calls = new BlockingCalls("test")) {
            final List<CompletableFuture<Integer>> results = new ArrayList<>();
            while (results.size() < 5000) {
                results.add(calls.submit(task));
            }

            results.remove(BlockingCalls.THREADS).cancel(false);
            results.add(calls.submit(task));
            gate.complete(7);

            assertThat(results).allMatch(result -> Spin.join(result) == 7);
            assertThat(runs.availablePermits()).isEqualTo(results.size());
        }
    }
}
