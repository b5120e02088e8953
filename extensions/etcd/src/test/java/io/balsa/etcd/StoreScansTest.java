package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.KvStateMachine;
import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StoreScansTest {
    private static final CompletableFuture<Boolean> PERMITTED = CompletableFuture.completedFuture(true);

    private final KvStateMachine store = new KvStateMachine();
    private final StoreScans scans = new StoreScans(new HistoryHolds(store));

    @AfterEach
    void close() {
        scans.close();
        store.close();
    }

    @Test
    void shouldRefuseScansUntilOthersAreCancelled() {
        final List<CompletableFuture<?>> endless = new ArrayList<>();
        for (int i = 0; i < StoreScans.MAX_SCANS; i++) {
            endless.add(start(PERMITTED, () -> {
                while (!Thread.currentThread().isInterrupted()) {
                    LockSupport.park();
                }
            }));
        }
        assertThatThrownBy(() -> Spin.join(start(PERMITTED, () -> {}))).hasMessageContaining("too many requests");
        assertThat(endless).noneMatch(CompletableFuture::isDone);

        endless.forEach(end -> end.cancel(false));

        assertThat(start(PERMITTED, () -> {})).succeedsWithin(Spin.LIMIT);
    }

    @Test
    void shouldEndTheCallWhenTheScanIsForbiddenOrFails() {
        final StoreScans.Scan failing = () -> {
            throw new OutOfMemoryError("planted");
        };

        assertThatThrownBy(() -> Spin.join(
                        start(CompletableFuture.failedFuture(EtcdError.PERMISSION_DENIED.exception()), failing)))
                .hasMessageContaining("permission denied");
        assertThatThrownBy(() -> Spin.join(start(PERMITTED, failing))).hasMessageContaining("planted");
    }

    private CompletableFuture<?> start(final CompletableFuture<?> permission, final StoreScans.Scan scan) {
        final CompletableFuture<Boolean> end = new CompletableFuture<>();
        scans.start(permission, end, () -> {
            scan.run();
            end.complete(true);
        });
        return end;
    }
}
