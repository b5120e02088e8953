package io.balsa.ranges.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.NoLeaderException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OverloadTest {
    private long nowNs;
    private final Overload overload = new Overload(() -> nowNs, 100);

    private CompletableFuture<byte[]> timeOut(final int groupId) {
        return overload.watch(groupId, CompletableFuture.failedFuture(new NoLeaderException("timeout")));
    }

    @Test
    void shouldReportAMissingLeaderOnlyIfTheGroupHasBeenSilent() {
        overload.watch(1, CompletableFuture.completedFuture(new byte[0])).join();

        nowNs = 49;
        assertThatThrownBy(timeOut(1)::join).hasCauseInstanceOf(Hindrance.class).hasMessageContaining("overloaded");
        assertThatThrownBy(timeOut(2)::join).hasCauseInstanceOf(NoLeaderException.class);
        nowNs = 50;
        assertThatThrownBy(timeOut(1)::join).hasCauseInstanceOf(NoLeaderException.class);
    }
}
