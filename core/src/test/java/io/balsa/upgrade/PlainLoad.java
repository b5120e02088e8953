package io.balsa.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Writes and reads keys with the API of the last release. Each run is one step. Closing checks all acknowledged writes. */
public final class PlainLoad implements Runnable, AutoCloseable {
    private final KvClient client;
    private final Map<String, String> acknowledged = new TreeMap<>();

    public PlainLoad(final String addresses) {
        this(KvClient.connect(config(addresses)));
    }

    PlainLoad(final KvClient client) {
        this.client = client;
    }

    static ClientConfig config(final String addresses) {
        return ClientConfig.builder()
                .members(addresses)
                .requestTimeout(Duration.ofMinutes(1))
                .build();
    }

    static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }

    @Override
    public void run() {
        final String value = String.valueOf(acknowledged.size());
        final String key = "app/plain/" + value;
        // Unlike a put, an append shows if it was applied twice.
        client.append(bytes(key), bytes(value));
        acknowledged.put(key, value);
        assertThat(client.get(bytes(key)).valueText()).isEqualTo(value);
    }

    @Override
    public void close() {
        try (client) {
            final Map<String, String> stored = new TreeMap<>();
            client.scanAll(bytes("app/plain/"), 0, false, entry -> stored.put(entry.keyText(), entry.valueText()));
            acknowledged.forEach(
                    (key, value) -> assertThat(stored.remove(key)).as(key).isEqualTo(value));
            assertThat(stored).as("keys that were never written").isEmpty();
        }
    }
}
