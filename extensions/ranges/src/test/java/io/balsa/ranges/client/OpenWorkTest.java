package io.balsa.ranges.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OpenWorkTest {
    @Test
    void shouldFailTheReadsBeforeAndAfterAStop() {
        final OpenWork work = new OpenWork(null);
        final CompletableFuture<String> before = work.deliver(new CompletableFuture<>());

        work.fail(new IllegalStateException("stopped"));
        final CompletableFuture<String> after = work.deliver(new CompletableFuture<>());

        assertThat(before).isCompletedExceptionally();
        assertThat(after).isCompletedExceptionally();
    }
}
