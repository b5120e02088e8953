package io.balsa.kv.store.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Seeds;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class KeyOrderTest {
    private static final byte[] LETTERS = {0, 1, 127, -128, -1};

    @Test
    void shouldIgnoreTheBytesAroundAKey() {
        Seeds.forEach(KeyOrderTest.class, 3, seed -> {
            final Random random = new Random(seed);
            for (int i = 0; i < 2_000; i++) {
                final byte[] left = new byte[random.nextInt(20)];
                for (int at = 0; at < left.length; at++) {
                    left[at] = LETTERS[random.nextInt(LETTERS.length)];
                }
                final byte[] right = Arrays.copyOf(left, random.nextInt(20));
                if (right.length > 0 && random.nextBoolean()) {
                    right[random.nextInt(right.length)] = LETTERS[random.nextInt(LETTERS.length)];
                }
                compare(left, right, random);
            }
        });
    }

    private static void compare(final byte[] left, final byte[] right, final Random random) {
        final int leftAt = random.nextInt(10);
        final int rightAt = random.nextInt(10);
        final UnsafeBuffer lefts = surrounded(left, leftAt, random);
        final UnsafeBuffer rights = surrounded(right, rightAt, random);
        final int common = Math.min(left.length, right.length);
        final int differing = Arrays.mismatch(left, right);

        assertThat(KeyOrder.head(lefts, leftAt, left.length))
                .isEqualTo(ByteBuffer.wrap(Arrays.copyOf(left, Long.BYTES)).getLong());
        assertThat(KeyOrder.mismatch(lefts, leftAt, rights, rightAt, common))
                .isEqualTo(differing < 0 ? common : differing);
        assertThat(Integer.signum(KeyOrder.compare(lefts, leftAt, left.length, rights, rightAt, right.length)))
                .isEqualTo(Integer.signum(Arrays.compareUnsigned(left, right)));
    }

    private static UnsafeBuffer surrounded(final byte[] key, final int offset, final Random random) {
        final byte[] bytes = new byte[offset + key.length + random.nextInt(3)];
        random.nextBytes(bytes);
        System.arraycopy(key, 0, bytes, offset, key.length);
        return new UnsafeBuffer(bytes);
    }
}
