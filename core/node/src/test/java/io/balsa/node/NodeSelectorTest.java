package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class NodeSelectorTest {
    @Test
    void shouldRunTheActionOnceBeforeAllInputsOfEachWait() throws IOException {
        final List<String> calls = new ArrayList<>();
        final Consumer<SelectionKey> input = key -> calls.add("input");
        final Pipe pipe = Pipe.open();
        try (NodeSelector arrivals = new NodeSelector(SelectorProvider.provider());
                Pipe.SourceChannel source = pipe.source();
                Pipe.SinkChannel sink = pipe.sink()) {
            source.configureBlocking(false).register(arrivals.selector(), SelectionKey.OP_READ, input);
            sink.configureBlocking(false).register(arrivals.selector(), SelectionKey.OP_WRITE, input);
            sink.write(ByteBuffer.allocate(1));
            assertThat(arrivals.tryRunBeforeInputs(() -> calls.add("ticks"))).isTrue();

            for (int i = 0; i < 2; i++) {
                arrivals.prepareToWait();
                arrivals.await(0);
            }
        }

        assertThat(calls).containsExactly("ticks", "input", "input", "ticks", "input", "input");
    }
}
