package io.balsa.typed.codecs;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.balsa.node.Library;
import io.balsa.typed.Codec;
import java.io.IOException;

/**
 * Encodes messages of Protocol Buffers. The entries of maps are sorted, so that equal messages give equal bytes.
 *
 * <p>An old build skips fields that it does not know. So if you add a field to a command, use {@link io.balsa.typed.Codecs#needing} to
 * require a new command version for commands that have the new field.
 *
 * <p>Threading: immutable.
 */
public final class ProtobufCodec<M extends MessageLite> implements Codec<M> {
    private final Parser<M> parser;

    private ProtobufCodec(final Parser<M> parser) {
        this.parser = parser;
    }

    /** Returns a codec for a message: {@code ProtobufCodec.of(Transfer.parser())}. */
    public static <M extends MessageLite> ProtobufCodec<M> of(final Parser<M> parser) {
        // Protobuf 3 does not tell its version, but 3.25 has added a class. The lite runtime has neither class.
        final ClassLoader loader = Parser.class.getClassLoader();
        if (Library.hasClass(loader, "com.google.protobuf.Message")
                && !Library.hasClass(loader, "com.google.protobuf.MapFieldBuilder")) {
            throw new Library("ProtobufCodec", "com.google.protobuf:protobuf-java", "3.25").refusal("an older version");
        }
        return new ProtobufCodec<>(parser);
    }

    @Override
    public byte[] encode(final M message) {
        final byte[] bytes = new byte[message.getSerializedSize()];
        final CodedOutputStream output = CodedOutputStream.newInstance(bytes);
        output.useDeterministicSerialization();
        try {
            message.writeTo(output);
        } catch (final IOException e) {
            throw new IllegalStateException(
                    "the encoded message does not match its getSerializedSize(): bytes=" + bytes.length, e);
        }
        return bytes;
    }

    @Override
    public M decode(final byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (final InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the bytes are not a message of this type: length=" + bytes.length, e);
        }
    }
}
