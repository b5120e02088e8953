package io.balsa.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvHarness;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvTxn;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import java.lang.reflect.Proxy;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KvTransactionsTest {
    private static final int PUTS = 128;
    private static final byte[] KEY = {-1};

    private final KvHarness kv = new KvHarness();
    private int reads;

    @BeforeEach
    void raiseVersion() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
    }

    @AfterEach
    void close() {
        kv.close();
    }

    /** A restart replays the log mostly before the JIT compiler has removed the cost of each access. */
    @Test
    void shouldReadTheFieldsOfAPlainPutOnlyAFewTimes() {
        final UnsafeBuffer command = new UnsafeBuffer(plainPuts().toCommand());
        final DirectBuffer counted = (DirectBuffer) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DirectBuffer.class}, (proxy, method, arguments) -> {
                    reads += method.getName().startsWith("get") ? 1 : 0;
                    return method.invoke(command, arguments);
                });

        kv.applyQuietly(counted, 0, command.capacity());

        assertThat(kv.machine.size()).isEqualTo(PUTS);
        assertThat(reads).isLessThan(12 * PUTS);
    }

    @Test
    void shouldChangeNothingWhenAPutAfterPlainOnesWouldFail() {
        assertThat(afterPlainPuts(KvPut.keepingValue(KEY))).isEqualTo(KvStatus.NOT_FOUND);
        assertThat(afterPlainPuts(KvPut.of(KEY, KEY).keepingLease())).isEqualTo(KvStatus.NOT_FOUND);
        assertThat(afterPlainPuts(KvPut.of(KEY, KEY).lease(7))).isEqualTo(KvStatus.LEASE_NOT_FOUND);
        assertThat(afterPlainPuts(KvTxn.create().then(KvPut.keepingValue(KEY)))).isEqualTo(KvStatus.NOT_FOUND);
        assertThat(kv.machine.size()).isZero();
    }

    private KvStatus afterPlainPuts(final KvOperation last) {
        kv.apply(plainPuts().then(last).toCommand());
        return KvStatus.of(KvResponseLayout.status(new UnsafeBuffer(kv.responseBytes()), 0));
    }

    private static KvTxn plainPuts() {
        return KvTxn.create()
                .then(IntStream.range(0, PUTS)
                        .mapToObj(i -> KvPut.of(new byte[] {1, (byte) i}, KEY))
                        .toArray(KvOperation[]::new));
    }
}
