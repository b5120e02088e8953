package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.balsa.etcd.protobuf.BinaryReader;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.InvalidMessageException;
import io.balsa.etcd.protobuf.JsonReader;
import io.balsa.etcd.protobuf.JsonWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.fuzz.Fuzz;
import io.balsa.testing.Slow;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchRequest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reads unusual and damaged requests. protobuf-java is the reference for the binary format, and Jackson's tree model for JSON. */
@Slow
final class MessagesFuzzTest {
    private static final List<Kind<?>> KINDS = List.of(
            new Kind<>(MessageType.of(KvMessages.TxnRequest.class), txnRequest()),
            new Kind<>(MessageType.of(WatchMessages.WatchRequest.class), WatchRequest.getDescriptor()),
            new Kind<>(MessageType.of(LockMessages.ProclaimRequest.class), ProclaimRequest.getDescriptor()),
            new Kind<>(MessageType.of(ClusterMessages.MemberUpdateRequest.class), MemberUpdateRequest.getDescriptor()));
    private static final String[] JSON_WORDS = {
        "{",
        "}",
        "[",
        "]",
        ",",
        "\"",
        "null",
        "-",
        "1e999",
        "9",
        "\\ud800",
        "\\",
        "=",
        "{},",
        "\"x\":[{}],",
        "\"x\":{",
        "\0"
    };
    private static final MessageType<KvMessages.TxnRequest> TXN = MessageType.of(KvMessages.TxnRequest.class);

    private record Kind<T extends Record>(MessageType<T> type, Descriptor reference) {
        byte[] fromBinary(final byte[] input) {
            return BinaryWriter.toBytes(type, BinaryReader.read(type, input));
        }

        byte[] fromJson(final byte[] input) {
            return BinaryWriter.toBytes(type, JsonReader.read(type, input));
        }

        byte[] toJson(final byte[] input) {
            return JsonWriter.write(type, BinaryReader.read(type, input));
        }

        Object meaning(final byte[] input) throws InvalidProtocolBufferException {
            // The generated classes of jetcd ignore a default value in the second part of a message.
            return knownFields(DynamicMessage.parseFrom(reference, input));
        }
    }

    @Test
    void shouldReadWhatTheReferenceReads() {
        Fuzz.run(getClass(), 2000, fuzz -> {
            final Kind<?> kind = fuzz.pick(KINDS);
            final boolean isDamaged = !fuzz.oneIn(4);
            final byte[] input = message(fuzz, kind.reference, 4, isDamaged);
            try {
                final byte[] read = fuzz.within(budget(input), () -> kind.fromBinary(input));
                assertThat(kind.meaning(read)).isEqualTo(kind.meaning(input));
            } catch (final InvalidMessageException e) {
                assertThat(isDamaged).as("rejected: %s", e).isTrue();
            } catch (final InvalidProtocolBufferException e) {
                // etcd does not check strings either.
                assertThat(e).hasMessageContaining("UTF-8");
            }
        });
    }

    @Test
    void shouldAcceptOnlyValidJsonAndKeepItsMeaning() {
        final JsonMapper mapper = JsonMapper.builder()
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build();
        Fuzz.run(getClass(), 1000, fuzz -> {
            final Kind<?> kind = fuzz.pick(KINDS);
            final byte[] binary = message(fuzz, kind.reference, 4, false);
            assertThat(kind.fromJson(kind.toJson(binary))).isEqualTo(kind.fromBinary(binary));
            final byte[] input = fuzz.mutateOneIn(1, kind.toJson(binary), JSON_WORDS);
            try {
                final byte[] read = fuzz.within(budget(input), () -> kind.fromJson(input));
                assertThat(mapper.readTree(input).getNodeType()).isIn(JsonNodeType.OBJECT, JsonNodeType.MISSING);
                assertThatCode(() ->
                                assertThat(kind.fromJson(kind.toJson(read))).isEqualTo(read))
                        .doesNotThrowAnyException();
            } catch (final InvalidMessageException e) {
                assertThat(e.getMessage()).hasSizeLessThan(2000);
            } catch (final JsonParseException e) {
                // Jackson checks less in the names that it has cached, and in the strings that it skips.
                assertThat(e).hasMessageContaining("UTF-8");
            }
        });
    }

    @Test
    void shouldRejectDeepNesting() {
        Fuzz.run(getClass(), 2, fuzz -> {
            final int depth = 129 + fuzz.below(1 << fuzz.below(12));
            final String json = "{\"success\":[{\"request_txn\":".repeat(depth) + "{}" + "}]}".repeat(depth);
            byte[] nested = {};
            for (int i = 0; i < depth; i++) {
                nested = field(fuzz, 2, field(fuzz, 4, nested));
            }
            assertRejected(nested, json, "too many nested");
        });
    }

    /** Two bytes of a request can become an object of a hundred bytes. */
    @Test
    void shouldRejectAMillionEmptyElements() {
        assertRejected(
                "\n\0".repeat(1 << 20).getBytes(UTF_8),
                "{\"compare\":[" + "{},".repeat(1 << 20) + "{}]}",
                "too many elements");
    }

    /** The JSON parser remembers thousands of names for later requests. */
    @Test
    void shouldRejectLongNames() {
        assertThatThrownBy(() -> JsonReader.read(TXN, ("{\"" + "n".repeat(5000) + "\":1}").getBytes(UTF_8)))
                .isInstanceOf(InvalidMessageException.class);
    }

    private static void assertRejected(final byte[] binary, final String json, final String reason) {
        assertThatThrownBy(() -> BinaryReader.read(TXN, binary)).hasMessageContaining(reason);
        assertThatThrownBy(() -> JsonReader.read(TXN, json.getBytes(UTF_8))).hasMessageContaining(reason);
    }

    /** Returns the type of a transaction. jetcd's copy of the API lacks the condition about a lease. */
    private static Descriptor txnRequest() {
        final FileDescriptor file = TxnRequest.getDescriptor().getFile();
        final FileDescriptorProto.Builder api = file.toProto().toBuilder();
        final FieldDescriptor version = file.findMessageTypeByName("Compare").findFieldByName("version");
        api.getMessageTypeBuilder(version.getContainingType().getIndex())
                .addField(
                        version.getIndex(),
                        version.toProto().toBuilder().setName("lease").setNumber(8));
        try {
            return FileDescriptor.buildFrom(api.build(), file.getDependencies().toArray(FileDescriptor[]::new))
                    .findMessageTypeByName("TxnRequest");
        } catch (final DescriptorValidationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long budget(final byte[] input) {
        return (64 << 10) + 256L * input.length;
    }

    /** Returns fields in any order, also unknown ones and repetitions. Damage inside a nested message keeps the outer lengths right. */
    private static byte[] message(final Fuzz fuzz, final Descriptor type, final int depth, final boolean isDamaged) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = depth == 0 || type.getFields().isEmpty() ? 0 : fuzz.below(6); i > 0; i--) {
            final FieldDescriptor field = fuzz.pick(type.getFields());
            final int number = field.getNumber() + (fuzz.oneIn(10) ? 1000 : 0);
            out.writeBytes(
                    switch (field.getJavaType()) {
                        case MESSAGE ->
                            field(fuzz, number, message(fuzz, field.getMessageType(), depth - 1, isDamaged));
                        case BYTE_STRING -> field(fuzz, number, fuzz.bytes(10));
                        case STRING -> field(fuzz, number, new String(fuzz.bytes(5), ISO_8859_1).getBytes(UTF_8));
                        case ENUM ->
                            field.isRepeated() && fuzz.oneIn(2)
                                    ? field(fuzz, number, varints(fuzz, 1, 0))
                                    : varints(
                                            fuzz,
                                            8L * number,
                                            fuzz.pick(field.getEnumType().getValues())
                                                    .getNumber());
                        default ->
                            varints(
                                    fuzz,
                                    8L * number + (isDamaged && fuzz.oneIn(30) ? 1L << fuzz.below(40) : 0),
                                    fuzz.number());
                    });
        }
        return isDamaged ? fuzz.mutateOneIn(4, out.toByteArray()) : out.toByteArray();
    }

    private static byte[] field(final Fuzz fuzz, final int number, final byte[] content) {
        final byte[] head = varints(fuzz, 8L * number + 2, content.length);
        return ByteBuffer.allocate(head.length + content.length)
                .put(head)
                .put(content)
                .array();
    }

    /** Encodes numbers, some with more bytes than necessary. */
    private static byte[] varints(final Fuzz fuzz, final long... numbers) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (final long number : numbers) {
            long rest = number;
            for (int least = fuzz.oneIn(10) ? 4 : 0; rest >>> 7 != 0 || least > 0; rest >>>= 7, least--) {
                out.write((int) rest | 0x80);
            }
            out.write((int) rest);
        }
        return out.toByteArray();
    }

    /** Omits what a record cannot express: unknown fields, and the difference between a default value and a missing one. */
    private static Object knownFields(final Object value) {
        if (value instanceof Message message) {
            final Map<String, Object> fields = new TreeMap<>();
            message.getAllFields().forEach((field, content) -> {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                        || !content.equals(field.getDefaultValue())) {
                    fields.put(field.getName(), knownFields(content));
                }
            });
            return fields;
        }
        return value instanceof List<?> list
                ? list.stream().map(MessagesFuzzTest::knownFields).toList()
                : value;
    }
}
