package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Spin;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ToldRevisionTest {
    private final AtomicLong applied = new AtomicLong(4);
    private final AtomicLong nowNs = new AtomicLong();
    private final ToldRevision told = new ToldRevision(applied::get, nowNs::get);

    @Test
    void shouldWaitUntilTheNodeHasAppliedWhatItHasTold() {
        told.onTold(5);
        told.onTold(3);
        final CompletableFuture<Void> waiting = told.applied();
        assertThat(waiting).isNotDone();

        applied.set(5);

        Spin.join(waiting);
        assertThat(told.applied()).isDone();
    }

    @Test
    void shouldStopWaitingWhenTheNodeStaysBehind() {
        told.onTold(5);
        final CompletableFuture<Void> waiting = told.applied();

        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));

        Spin.join(waiting);
        assertThat(told.applied()).isDone();
    }
}
