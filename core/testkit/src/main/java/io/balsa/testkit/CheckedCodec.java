package io.balsa.testkit;

import io.balsa.typed.Codec;
import io.balsa.typed.RoundTrip;
import java.util.function.Consumer;

/**
 * A codec that decodes each value that it encodes. All replicas get the same changed command, so comparing them cannot find a wrong codec.
 *
 * @param what the kind of the values, such as "a command"
 * @param onProblem receives the description of a value that has changed
 */
record CheckedCodec<T>(Codec<T> codec, String what, Consumer<String> onProblem) implements Codec<T> {
    @Override
    public byte[] encode(final T value) {
        final byte[] bytes = codec.encode(value);
        final String change = RoundTrip.change(codec, value, bytes, false);
        if (change != null) {
            onProblem.accept(
                    what + " changes when it is encoded and decoded: " + value + "\n  " + change
                            + "\nusual causes: a field that the codec leaves out, or one that is not declared with its exact class");
        }
        return bytes;
    }

    @Override
    public T decode(final byte[] bytes) {
        return codec.decode(bytes);
    }
}
