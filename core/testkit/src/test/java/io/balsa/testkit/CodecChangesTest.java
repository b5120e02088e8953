package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test kit finds a codec that changes values, although all replicas then agree. */
@Slow
class CodecChangesTest {
    @ParameterizedTest
    @ValueSource(strings = {"a command", "a query", "an answer"})
    void shouldNameWhatItsCodecChanges(final String what) {
        final Codec<String> stripping = new Changing<>(Codec.STRING, String::strip);
        final Codecs<String, String, Long> codecs = new Codecs<>(
                what.equals("a command") ? stripping : Codec.STRING,
                what.equals("a query") ? stripping : Codec.STRING,
                what.equals("an answer") ? new Changing<>(Codec.LONG, count -> count % 3) : Codec.LONG);
        final Simulated<String, String, Long> cluster = Simulated.cluster(() -> new Counters() {
                    @Override
                    public Codecs<String, String, Long> codecs() {
                        return codecs;
                    }
                })
                .commands(random -> "a ")
                .queries(random -> "a ");

        assertThatThrownBy(() -> cluster.replay(1))
                .hasMessageStartingWith(what + " changes when it is encoded and decoded");
    }

    private record Changing<T>(Codec<T> codec, UnaryOperator<T> change) implements Codec<T> {
        @Override
        public byte[] encode(final T value) {
            return codec.encode(change.apply(value));
        }

        @Override
        public T decode(final byte[] bytes) {
            return codec.decode(bytes);
        }
    }
}
