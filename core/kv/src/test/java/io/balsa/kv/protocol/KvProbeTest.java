package io.balsa.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.KvException;
import io.balsa.kv.KvHarness;
import io.balsa.kv.KvRights;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

final class KvProbeTest {
    @Test
    void shouldRecognizeTheStoreWithoutALogin() {
        try (KvHarness kv = new KvHarness()) {
            kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            final KvRights rights =
                    KvRights.NONE.withUser(KvRights.ROOT, new KvRights.User(null, List.of(KvRights.ROOT)));
            kv.apply(KvLogins.request(KvRequestLayout.CHANGE_RIGHTS, KvRightsCodec.encode(rights.enabled(true))));
            assertThat(kv.get("key")).isEqualTo("USER_REQUIRED");
            final List<String> responses = new ArrayList<>();

            KvProbe.check(query -> {
                kv.query(new UnsafeBuffer(query), 0, query.length);
                responses.add(HexFormat.of().formatHex(kv.responseBytes()));
                return kv.responseBytes();
            });

            assertThat(responses)
                    .as("the bytes that all releases send")
                    .containsExactly("0401" + "00".repeat(14), "0501" + "00".repeat(14));
        }
    }

    @Test
    void shouldRejectOtherServices() {
        final List<UnaryOperator<byte[]>> services = List.of(
                query -> query,
                query -> new byte[0],
                query -> new byte[16],
                query -> Arrays.copyOf(new byte[] {4, 1}, 16));

        for (final UnaryOperator<byte[]> service : services) {
            assertThatThrownBy(() -> KvProbe.check(service))
                    .isInstanceOf(KvException.class)
                    .hasMessageContaining("does not run the key-value store");
        }
    }
}
