package io.balsa.typed.codecs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.balsa.typed.Codec;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProtobufCodecTest {
    private static final Codec<Struct> CODEC = ProtobufCodec.of(Struct.parser());

    @Test
    void shouldEncodeEqualMessagesAlikeWhateverTheOrderOfTheirMaps() {
        final Struct.Builder rising = Struct.newBuilder();
        final Struct.Builder falling = Struct.newBuilder();
        IntStream.range(0, 50).forEach(i -> rising.putFields("key " + i, number(i)));
        IntStream.range(0, 50).forEach(i -> falling.putFields("key " + (49 - i), number(49 - i)));

        final byte[] bytes = CODEC.encode(rising.build());

        assertThat(CODEC.encode(falling.build())).isEqualTo(bytes);
        assertThat(CODEC.decode(bytes)).isEqualTo(rising.build());
    }

    @Test
    void shouldRefuseOtherBytes() {
        assertThatThrownBy(() -> CODEC.decode(new byte[] {10})).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldKeepRandomMessages() {
        RandomValues.forEachSeed(random -> {
            final Struct message = struct(random, 3);

            assertThat(CODEC.decode(CODEC.encode(message))).isEqualTo(message);
        });
    }

    private static Struct struct(final RandomValues random, final int depth) {
        final Struct.Builder struct = Struct.newBuilder();
        for (int left = random.nextInt(depth + 1); left > 0; left--) {
            final Value.Builder value = random.oneOf(
                    Value.newBuilder(),
                    Value.newBuilder().setBoolValue(random.nextBoolean()),
                    Value.newBuilder().setNumberValue(random.fraction()),
                    Value.newBuilder().setStringValue(random.text()),
                    Value.newBuilder().setStructValue(struct(random, depth - 1)));
            struct.putFields(random.text(), value.build());
        }
        return struct.build();
    }

    private static Value number(final int number) {
        return Value.newBuilder().setNumberValue(number).build();
    }
}
