package io.balsa.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvCompare;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvHarness;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvSort;
import io.balsa.kv.KvState;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvTxn;
import io.balsa.testing.Seeds;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Sends damaged requests to the store. The buffer ends with the request, so that each access outside it fails. */
class KvBlockCheckTest {
    private static final int REQUESTS = 20_000;

    @Test
    void shouldAnswerDamagedRequestsWithoutReadingOutsideThem() {
        final byte[] key = {1, 2, 3};
        final KvTxn nested = KvTxn.create()
                .when(KvCompare.exists(key))
                .then(KvRead.of(KvRange.prefix(key)).after(key));
        final byte[][] requests = {
            KvTxn.create()
                    .when(KvCompare.value(KvRange.all(), KvCompare.Relation.LESS, key))
                    .then(KvPut.of(key, key).withPrevious(), nested)
                    .orElse(KvDelete.of(KvRange.from(key)))
                    .toCommand(),
            KvRead.of(KvRange.all()).sortedBy(KvSort.VALUE, true).after(key).toQuery(),
            KvChanges.toQuery(KvRange.all(), 1, 0, true),
            KvLeaseLayout.renew(1, 2),
            KvLeaseLayout.lease(1, key),
            KvLogins.asUser(new byte[KvLogins.TOKEN_LENGTH], KvState.toQuery()),
        };
        Seeds.forEach(KvBlockCheckTest.class, 3, seed -> {
            final Random random = new Random(seed);
            try (KvHarness kv = new KvHarness()) {
                kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
                int rejected = 0;
                for (int i = 0; i < REQUESTS; i++) {
                    final byte[] whole = requests[random.nextInt(requests.length)];
                    final byte[] damaged =
                            Arrays.copyOf(whole, random.nextInt(4) == 0 ? random.nextInt(whole.length) : whole.length);
                    for (int flips = random.nextInt(3); flips > 0 && damaged.length > 0; flips--) {
                        damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
                    }
                    final UnsafeBuffer buffer = new UnsafeBuffer(damaged);
                    kv.machine.canTake(buffer, 0, damaged.length, 0);
                    kv.applyQuietly(buffer, 0, damaged.length);
                    rejected += kv.query(buffer, 0, damaged.length) == KvStatus.MALFORMED ? 1 : 0;
                }
                assertThat(rejected).isGreaterThan(REQUESTS / 10);
            }
        });
    }
}
