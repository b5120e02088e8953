package io.balsa.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryDecoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryEncoder;
import io.balsa.codec.sbe.entry.VersionEntryDecoder;
import io.balsa.codec.sbe.entry.VersionEntryEncoder;
import io.balsa.testing.Seeds;
import java.util.Set;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class CodecTest {
    @Test
    void shouldEncodeText() {
        final String text = "día 日 \uD83D\uDE00 \uFFFD";

        assertThat(Codec.STRING.decode(Codec.STRING.encode(text))).isEqualTo(text);
        assertThat(Codec.STRING.decode(Codec.STRING.encode(""))).isEmpty();
    }

    @Test
    void shouldSayWhatToReturnInPlaceOfNull() {
        for (final Codec<?> codec : Set.of(Codec.STRING, Codec.LONG, Codec.BYTES)) {
            assertThatThrownBy(() -> codec.encode(null)).hasMessageContaining("return an empty value");
        }
    }

    /** Java replaces it by a question mark. */
    @Test
    void shouldRefuseTextThatIsNone() {
        assertThatThrownBy(() -> Codec.STRING.encode("\uD83D")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> Codec.STRING.decode(new byte[] {(byte) 0xE4}))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldEncodeNumbers() {
        assertThat(Codec.LONG.encode(0x0102L)).containsExactly(2, 1, 0, 0, 0, 0, 0, 0);
        assertThat(Codec.LONG.decode(Codec.LONG.encode(Long.MIN_VALUE))).isEqualTo(Long.MIN_VALUE);
        assertThatThrownBy(() -> Codec.LONG.decode(new byte[9])).hasMessageContaining("length=9");
    }

    @Test
    void shouldTellSbeMessagesApart() {
        final Codec<Record> codec = new SbeCodec<Record>(VersionEntryDecoder.SCHEMA_ID)
                .with(VersionEntryDecoder.TEMPLATE_ID, Version.class, Version::bytes, Version::decode)
                .with(SessionCloseEntryDecoder.TEMPLATE_ID, Close.class, Close::bytes, Close::decode);

        assertThat(codec.decode(codec.encode(new Version(3)))).isEqualTo(new Version(3));
        assertThat(codec.decode(codec.encode(new Close(1L << 40)))).isEqualTo(new Close(1L << 40));
    }

    @Test
    void shouldRefuseOtherSbeMessages() {
        final Codec<Record> codec = new SbeCodec<Record>(VersionEntryDecoder.SCHEMA_ID)
                .with(VersionEntryDecoder.TEMPLATE_ID, Version.class, Version::bytes, Version::decode);
        final Codec<Record> otherSchema = new SbeCodec<Record>(VersionEntryDecoder.SCHEMA_ID + 1)
                .with(VersionEntryDecoder.TEMPLATE_ID, Version.class, Version::bytes, Version::decode);

        assertThatThrownBy(() -> codec.encode(new Close(1))).hasMessageContaining("Close");
        assertThatThrownBy(() -> codec.decode(new Close(1).bytes())).hasMessageContaining("templateId=");
        assertThatThrownBy(() -> codec.decode(new byte[7])).hasMessageContaining("length=7");
        assertThatThrownBy(() -> otherSchema.decode(codec.encode(new Version(3))))
                .hasMessageContaining("schemaId=");
    }

    @Test
    void shouldKeepRandomValues() {
        final Codec<Record> sbe = new SbeCodec<Record>(VersionEntryDecoder.SCHEMA_ID)
                .with(VersionEntryDecoder.TEMPLATE_ID, Version.class, Version::bytes, Version::decode)
                .with(SessionCloseEntryDecoder.TEMPLATE_ID, Close.class, Close::bytes, Close::decode);
        Seeds.forEach(CodecTest.class, 1_000, seed -> {
            final SplittableRandom random = new SplittableRandom(seed);
            final long number = random.nextLong() >> random.nextInt(Long.SIZE);
            final byte[] bytes = new byte[random.nextInt(20)];
            random.nextBytes(bytes);
            final int[] letters = random.ints(bytes.length, 0, Character.MAX_CODE_POINT >> random.nextInt(20))
                    .filter(letter -> Character.getType(letter) != Character.SURROGATE)
                    .toArray();

            assertKept(Codec.LONG, number);
            assertKept(Codec.BYTES, bytes);
            assertKept(Codec.STRING, new String(letters, 0, letters.length));
            assertKept(sbe, random.nextBoolean() ? new Close(number) : new Version((char) number));
        });
    }

    private static <T> void assertKept(final Codec<T> codec, final T value) {
        assertThat(codec.decode(codec.encode(value).clone())).isEqualTo(value);
    }

    @Test
    void shouldFindChangesInClassesWithoutEquals() {
        final Codec<Order> codec = new Codec<>() {
            @Override
            public byte[] encode(final Order value) {
                return new byte[0];
            }

            @Override
            public Order decode(final byte[] bytes) {
                return new Order();
            }
        };
        final Order order = new Order();

        assertThat(RoundTrip.change(codec, order, codec.encode(order), false)).isNull();
        order.amounts[1] = 0;
        assertThat(RoundTrip.change(codec, order, codec.encode(order), false))
                .isEqualTo("value.amounts[1] is decoded as another value");
    }

    static final class Order {
        final Object lock = new Object();
        final Order cycle = this;
        final Set<int[]> unordered = Set.of(new int[0], new int[1], new int[2]);
        final int[] amounts = {1, 2};
    }

    private record Version(int number) {
        byte[] bytes() {
            final UnsafeBuffer buffer =
                    new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + VersionEntryEncoder.BLOCK_LENGTH]);
            new VersionEntryEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .commandVersion(number);
            return buffer.byteArray();
        }

        static Version decode(
                final DirectBuffer buffer, final int offset, final int blockLength, final int actingVersion) {
            return new Version(new VersionEntryDecoder()
                    .wrap(buffer, offset, blockLength, actingVersion)
                    .commandVersion());
        }
    }

    private record Close(long sessionId) {
        byte[] bytes() {
            final UnsafeBuffer buffer = new UnsafeBuffer(
                    new byte[MessageHeaderEncoder.ENCODED_LENGTH + SessionCloseEntryEncoder.BLOCK_LENGTH]);
            new SessionCloseEntryEncoder()
                    .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                    .sessionId(sessionId);
            return buffer.byteArray();
        }

        static Close decode(
                final DirectBuffer buffer, final int offset, final int blockLength, final int actingVersion) {
            return new Close(new SessionCloseEntryDecoder()
                    .wrap(buffer, offset, blockLength, actingVersion)
                    .sessionId());
        }
    }
}
