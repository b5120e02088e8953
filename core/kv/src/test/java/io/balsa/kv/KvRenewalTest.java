package io.balsa.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class KvRenewalTest {
    private static final long LEASE_ID = 7;

    @Test
    void shouldTryAgainWhenTheStoreRejectsARenewal() throws InterruptedException {
        final CountDownLatch renewals = new CountDownLatch(2);
        final KvClient client = new KvClient(
                command -> {
                    final boolean isRenewal =
                            KvRequestLayout.operation(new UnsafeBuffer(command), 0) == KvRequestLayout.LEASE_RENEW;
                    if (isRenewal) {
                        renewals.countDown();
                    }
                    return response(isRenewal ? KvStatus.USER_REQUIRED : KvStatus.OK);
                },
                query -> query,
                () -> {});

        try (KvRenewal renewal = new KvRenewal(client, Duration.ofMillis(30))) {
            renewals.await();

            assertThat(renewal.leaseId()).isEqualTo(LEASE_ID);
        }
    }

    @Test
    void shouldNotPauseForLongAfterASlowOrFailedRenewal() {
        assertThat(KvRenewal.pauseNs(900, 0)).isEqualTo(300);
        assertThat(KvRenewal.pauseNs(900, 120)).isEqualTo(180);
        assertThat(KvRenewal.pauseNs(900, 600)).isEqualTo(100);
        assertThat(KvRenewal.pauseNs(Duration.ofHours(1).toNanos(), Long.MAX_VALUE))
                .isEqualTo(Duration.ofSeconds(1).toNanos());
    }

    private static byte[] response(final KvStatus status) {
        final byte[] response = new byte[KvLeaseLayout.BODY + 2 * Long.BYTES];
        final UnsafeBuffer buffer = new UnsafeBuffer(response);
        KvResultLayout.putHeader(buffer, status, false, 0, 1);
        buffer.putLong(KvLeaseLayout.BODY, LEASE_ID, KvLeaseLayout.ORDER);
        return response;
    }
}
