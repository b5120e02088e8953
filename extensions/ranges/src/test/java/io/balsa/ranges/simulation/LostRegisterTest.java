package io.balsa.ranges.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.CallLimits;
import io.balsa.ranges.Keys;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.StoreClient;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls with and without a timeout share a client, and the register takes no command for a long time. The time is simulated. */
class LostRegisterTest {
    private static final CallLimits A_DAY = CallLimits.within(Duration.ofDays(1));

    private CountedGroups groups;
    private StoreClient client;

    @BeforeEach
    void open(@TempDir final Path folder) throws IOException {
        groups = new CountedGroups(folder);
        client = new StoreClient(groups, () -> false);
        groups.await(add(CallLimits.NONE, "first", 0));
        groups.losesRegisterCommands = true;
    }

    @AfterEach
    void close() {
        groups.close();
    }

    private CompletableFuture<Void> add(final CallLimits limits, final String counter, final int paddingBytes) {
        return client.runAsync(limits, Futures::done, tx -> {
            tx.add(Keys.of(counter), 1);
            tx.put(Keys.of("padding"), new byte[paddingBytes]);
            return Futures.done();
        });
    }

    private void passTimeouts(final int count) {
        groups.await(groups.pause(count * groups.timeoutNs()));
    }

    private long valueOf(final String counter) {
        return Transaction.numberOf(groups.await(client.getAsync(Keys.of(counter))));
    }

    @Test
    void shouldCommitOnlyTheCallsThatStillWait() {
        final List<CompletableFuture<Void>> timed = new ArrayList<>();
        final List<CompletableFuture<Void>> untimed = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            timed.add(add(A_DAY, "timed", 0));
            untimed.add(add(CallLimits.NONE, "untimed", 0));
        }
        passTimeouts(5);
        assertThat(untimed).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(timed).noneMatch(CompletableFuture::isDone);

        groups.losesRegisterCommands = false;
        groups.await(Futures.all(timed));
        passTimeouts(1);

        assertThat(valueOf("timed")).isEqualTo(20);
        assertThat(valueOf("untimed")).isZero();
    }

    @Slow
    @Test
    void shouldNotKeepACallWaitingBehindTheBytesOfPatientOnes() {
        for (int i = 0; i < 50; i++) {
            Futures.ignore(add(A_DAY, "timed", 100_000));
        }
        passTimeouts(1);
        final CompletableFuture<Void> untimed = add(CallLimits.NONE, "untimed", 0);
        passTimeouts(12);

        assertThat(untimed).isCompletedExceptionally();
    }

    @Test
    void shouldTellTheOutcomeOfACallThatWasCancelledTooLate() {
        final CompletableFuture<Void> call = add(A_DAY, "timed", 0);
        passTimeouts(1);
        assertThat(call.cancel(true)).isFalse();
        passTimeouts(5);
        assertThat(call).isNotDone();

        groups.losesRegisterCommands = false;
        passTimeouts(1);

        assertThat(call).isCompletedExceptionally();
        assertThat(valueOf("timed")).isZero();
    }
}
