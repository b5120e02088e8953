package io.balsa.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.Test;

class SnapshotStreamsTest implements SnapshotSource {
    private final ByteBuffer stored = ByteBuffer.allocate(16);

    @Test
    void shouldReadWhatWasWrittenAndThenEnd() throws IOException {
        final SnapshotSink sink = (buffer, offset, length) -> buffer.getBytes(offset, stored, length);
        try (OutputStream out = sink.asOutputStream()) {
            out.write(255);
            out.write(new byte[0]);
            out.write(new byte[] {1, 2, 3, 4}, 1, 2);
        }
        stored.flip();

        final InputStream in = asInputStream();
        final byte[] bytes = new byte[4];
        assertThat(in.read()).isEqualTo(255);
        assertThat(in.read(bytes, 1, 3)).isEqualTo(2);
        assertThat(bytes).containsExactly(0, 2, 3, 0);
        assertThat(List.of(in.read(), in.read(bytes), in.read(bytes, 0, 0))).containsExactly(-1, -1, 0);
    }

    @Override
    public long remaining() {
        return stored.remaining();
    }

    @Override
    public void read(final MutableDirectBuffer target, final int offset, final int length) {
        target.putBytes(offset, stored, length);
    }
}
