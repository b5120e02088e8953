package io.balsa.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.rig.Background;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

class MemoryPipeTest {
    private static final int CAPACITY = 64;
    private static final int BYTES = 1 << 20;

    private final MemoryPipe pipe = new MemoryPipe(CAPACITY);

    @Test
    void shouldAcceptOnlyTheBytesThatFit() {
        final ByteBuffer source = ByteBuffer.wrap(new byte[CAPACITY + 1]);

        assertThat(pipe.write(source)).isEqualTo(CAPACITY);
        assertThat(source.remaining()).isEqualTo(1);
        assertThat(pipe.hasRoom()).isFalse();
        assertThat(pipe.takeWaitingWriter()).isTrue();
        assertThat(pipe.takeWaitingWriter()).isFalse();
    }

    @Test
    void shouldReturnAllBytesBeforeTheEndOfTheStream() {
        pipe.write(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        pipe.end();
        final ByteBuffer target = ByteBuffer.allocate(2);

        assertThat(pipe.read(target)).isEqualTo(2);
        target.clear();
        assertThat(pipe.read(target)).isEqualTo(1);
        assertThat(pipe.read(target)).isEqualTo(-1);
        assertThat(pipe.isReadable()).isTrue();
    }

    @Test
    void shouldReturnNothingWhenNothingWasWritten() {
        assertThat(pipe.isReadable()).isFalse();
        assertThat(pipe.read(ByteBuffer.allocate(1))).isZero();
    }

    /** Pieces of any length are copied from heap memory to direct memory. */
    @Slow
    @Test
    void shouldKeepEveryByteInOrderWhenTwoThreadsUseIt() {
        Seeds.forEach(MemoryPipeTest.class, 3, seed -> {
            final MemoryPipe shared = new MemoryPipe(CAPACITY);
            final CompletableFuture<Void> writer = Background.run(() -> writeAll(shared, new Random(seed)));

            assertThat(readAll(shared, new Random(-seed))).isEqualTo(BYTES);

            Spin.join(writer);
        });
    }

    private static void writeAll(final MemoryPipe pipe, final Random random) {
        final ByteBuffer source = ByteBuffer.allocate(2 * CAPACITY);
        int written = 0;
        while (written < BYTES) {
            source.clear().limit(Math.min(BYTES - written, random.nextInt(source.capacity() + 1)));
            for (int i = 0; i < source.limit(); i++) {
                source.put(i, (byte) (written + i));
            }
            written += untilProgress(source, () -> pipe.write(source));
        }
        pipe.end();
    }

    /** Gives way to the other thread, which may share the processor with this one. */
    private static int untilProgress(final ByteBuffer buffer, final IntSupplier transfer) {
        final int[] count = new int[1];
        Spin.until(() -> (count[0] = transfer.getAsInt()) != 0 || !buffer.hasRemaining());
        return count[0];
    }

    /** Returns the number of bytes received until the end, or until the first wrong byte. */
    private static int readAll(final MemoryPipe pipe, final Random random) {
        final ByteBuffer target = ByteBuffer.allocateDirect(2 * CAPACITY);
        int read = 0;
        int count = 0;
        while (count >= 0) {
            target.clear().limit(random.nextInt(target.capacity() + 1));
            count = untilProgress(target, () -> pipe.read(target));
            for (int i = 0; i < count; i++) {
                if (target.get(i) != (byte) read) {
                    return read;
                }
                read++;
            }
        }
        return read;
    }
}
