package io.balsa.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.testing.Spin;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.stream.IntStream;

/** Sends numbered commands in bursts, and expects each reply to begin with that number. Uses only the API of the last release. */
public final class GreedyLoad implements Runnable, AutoCloseable {
    private static final int BURST = 64;

    private final BalsaClient client;
    private int count;

    public GreedyLoad(final String addresses) {
        client = BalsaClient.connect(ClientConfig.builder()
                .members(addresses)
                .requestTimeout(Duration.ofMinutes(5))
                .build());
    }

    @Override
    public void run() {
        IntStream.rangeClosed(count + 1, count + BURST)
                .mapToObj(number -> client.commandAsync(
                        ByteBuffer.allocate(Integer.BYTES).putInt(number).array()))
                .toList()
                .forEach(reply ->
                        assertThat(ByteBuffer.wrap(Spin.join(reply)).getInt()).isEqualTo(++count));
    }

    @Override
    public void close() {
        client.close();
    }
}
