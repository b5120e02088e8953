package io.balsa.ranges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.apple.foundationdb.tuple.Tuple;
import io.balsa.testing.Slow;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library of FoundationDB judges the encoding. {@code -Dbalsa.seed=N} chooses other tuples. */
class KeysTest {
    private static final long SEED = Long.getLong("balsa.seed", 1);
    private static final int[] CHARACTERS = {0, 1, 'a', 0xFF, 0x7FF, 0xFFFF, 0x1F600};

    private final Random random = new Random(SEED);

    private List<Object> tuple(final int depth) {
        final List<Object> parts = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--) {
            parts.add(part(depth));
        }
        return parts;
    }

    private Object part(final int depth) {
        final BigInteger edge = BigInteger.ONE
                .shiftLeft(random.nextInt(12) * 8 - random.nextInt(2) + 1)
                .add(BigInteger.valueOf(random.nextInt(3) - 1));
        final int[] points = random.ints(random.nextInt(4), 0, CHARACTERS.length)
                .map(i -> CHARACTERS[i])
                .toArray();
        final byte[] bytes = new byte[points.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) points[i];
        }
        return switch (random.nextInt(depth < 2 ? 11 : 10)) {
            case 0 -> null;
            case 1 -> bytes;
            case 2 -> new String(points, 0, points.length);
            case 3 -> random.nextLong() >> random.nextInt(Long.SIZE);
            case 4 -> random.nextBoolean() ? edge : edge.negate();
            case 5 ->
                List.of(Long.MIN_VALUE, Long.MAX_VALUE, 0, (short) -1, (byte) 1).get(random.nextInt(5));
            case 6 -> Float.intBitsToFloat(random.nextInt() & 0xFF0000FF);
            case 7 ->
                List.of(0.0, -0.0, Double.NaN, Double.NEGATIVE_INFINITY, random.nextGaussian())
                        .get(random.nextInt(5));
            case 8 -> random.nextBoolean();
            case 9 -> new UUID(random.nextLong(), random.nextLong());
            default -> tuple(depth + 1);
        };
    }

    @Slow
    @Test
    void shouldEncodeDecodeAndSortAsFoundationDbDoes() {
        List<Object> before = List.of();
        for (int i = 0; i < 20_000; i++) {
            final List<Object> parts = tuple(0);
            final Tuple theirs = Tuple.fromList(parts);
            final byte[] key = Keys.of(parts.toArray());
            final String replay = theirs + "; to repeat: -Dtest=KeysTest -Dbalsa.seed=" + SEED;

            assertThat(key).as(replay).isEqualTo(theirs.pack());
            assertThat(Keys.endOf(parts.toArray())).as(replay).isEqualTo(theirs.range().end);
            assertThat(Tuple.fromList(Keys.parts(key)).pack()).as(replay).isEqualTo(key);
            assertThat(Integer.signum(Arrays.compareUnsigned(key, Keys.of(before.toArray()))))
                    .as(replay)
                    .isEqualTo(Integer.signum(theirs.compareTo(Tuple.fromList(before))));
            before = parts;
        }
    }

    @Test
    void shouldKeepALongerStringOutOfTheRangeOfATuple() {
        assertThat(Arrays.compareUnsigned(Keys.of("a", "z"), Keys.endOf("a"))).isNegative();
        assertThat(Arrays.compareUnsigned(Keys.of("a\0"), Keys.endOf("a"))).isPositive();
        assertThat(Keys.parts(Keys.of(1, Long.MIN_VALUE))).containsExactly(1L, Long.MIN_VALUE);
        assertThat(Keys.endOfBytes(new byte[] {1, -1})).containsExactly(2);
        assertThat(Keys.endOfBytes(new byte[] {-1})).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"61", "0261", "02ff00", "1601", "05", "1d09", "3000", "ff"})
    void shouldRefuseBytesThatAreNoTuple(final String hex) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Keys.parts(HexFormat.of().parseHex(hex)))
                .withMessageContaining("the key is no tuple");
    }

    @Test
    void shouldRefusePartsWithoutAnOrder() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Keys.of('c'))
                .withMessageContaining("java.lang.Character");
        assertThatIllegalArgumentException().isThrownBy(() -> Keys.of("\uD83D")).withMessageContaining("surrogate");
    }
}
