package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.protobuf.BinaryReader;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.InvalidMessageException;
import io.balsa.etcd.protobuf.JsonReader;
import io.balsa.etcd.protobuf.JsonWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.testing.Slow;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.lock.LockRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the records with the classes that the compiler of Protocol Buffers has generated for jetcd. */
final class MessagesTest {
    private static final int MESSAGES = Boolean.getBoolean("balsa.thorough") ? 200 : 30;
    private static final int MAX_DEPTH = 4;

    /** The messages that jetcd lacks. */
    private static final String FURTHER = """
            name: "further.proto" syntax: "proto3" package: "etcdserverpb" dependency: "rpc.proto"
            message_type { name: "Empty" }
            message_type { name: "LeaseStatus" field { name: "ID" number: 1 type: TYPE_INT64 } }
            message_type { name: "Leases" field { name: "header" number: 1 type_name: "ResponseHeader" }
              field { name: "leases" number: 2 type_name: "LeaseStatus" label: LABEL_REPEATED } }
            message_type { name: "Enabled" field { name: "header" number: 1 type_name: "ResponseHeader" }
              field { name: "enabled" number: 2 type: TYPE_BOOL } field { name: "authRevision" number: 3 type: TYPE_UINT64 } }
            message_type { name: "Question" field { name: "service" number: 1 type: TYPE_STRING } }
            message_type { name: "Health" field { name: "status" number: 1 type_name: "Serving" } }
            enum_type { name: "Serving" value { name: "UNKNOWN" number: 0 } value { name: "SERVING" number: 1 }
              value { name: "NOT_SERVING" number: 2 } value { name: "SERVICE_UNKNOWN" number: 3 } }
            service { name: "Further"
              method { name: "LeaseLeases" input_type: "Empty" output_type: "Leases" }
              method { name: "AuthStatus" input_type: "Empty" output_type: "Enabled" }
              method { name: "Check" input_type: "Question" output_type: "Health" }
              method { name: "Watch" input_type: "Question" output_type: "Health" } }
            """;

    @Slow
    @Test
    void shouldKeepAllFieldsOfAllMethods(@TempDir final Path folder) throws Exception {
        final FileDescriptor main = TxnRequest.getDescriptor().getFile();
        final FileDescriptor further = FileDescriptor.buildFrom(
                TextFormat.parse(FURTHER, FileDescriptorProto.class), new FileDescriptor[] {main});
        final Map<String, MethodDescriptor> known = Stream.of(
                        main,
                        further,
                        LeaderResponse.getDescriptor().getFile(),
                        LockRequest.getDescriptor().getFile())
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream())
                .collect(Collectors.toMap(MethodDescriptor::getFullName, method -> method));
        try (GatewayNode node = GatewayNode.start(folder)) {
            assertThat(node.methods()).isNotEmpty().allSatisfy(method -> {
                final MethodDescriptor reference = known.getOrDefault(
                        method.name().replace('/', '.'),
                        known.get(method.name().replaceFirst(".*/", "etcdserverpb.Further.")));
                assertThat(reference).as(method.name()).isNotNull();
                compare(method.requestType(), DynamicMessage.getDefaultInstance(reference.getInputType()));
                compare(method.answerType(), DynamicMessage.getDefaultInstance(reference.getOutputType()));
            });
        }
    }

    /** Returns the names of the fields that are set, as in JSON. Equal bytes alone would not show that two fields are swapped. */
    private static Stream<String> names(final Object value) {
        if (value instanceof Message message) {
            return message.getAllFields().entrySet().stream()
                    .flatMap(field ->
                            Stream.concat(Stream.of('"' + field.getKey().getName() + "\":"), names(field.getValue())));
        }
        if (value instanceof EnumValueDescriptor constant) {
            return constant.getNumber() == 0 ? Stream.empty() : Stream.of('"' + constant.getName() + '"');
        }
        return value instanceof List<?> list ? list.stream().flatMap(MessagesTest::names) : Stream.empty();
    }

    private static <T extends Record> void compare(final MessageType<T> type, final Message generated)
            throws IOException {
        final Random random = new Random(1);
        for (int i = 0; i < MESSAGES; i++) {
            final Message message = fill(generated.newBuilderForType(), random, MAX_DEPTH);

            final T read = BinaryReader.read(type, message.toByteArray());

            final byte[] written = BinaryWriter.toBytes(type, read);
            assertThat(generated.getParserForType().parseFrom(written)).isEqualTo(message);
            final String json = new String(JsonWriter.write(type, read), StandardCharsets.UTF_8);
            assertThat(names(message))
                    .as(generated.getDescriptorForType().getName())
                    .allMatch(json::contains);
            final T fromJson = JsonReader.read(type, JsonWriter.write(type, read));
            assertThat(BinaryWriter.toBytes(type, fromJson)).isEqualTo(written);
        }
    }

    private static Message fill(final Message.Builder builder, final Random random, final int depth) {
        for (final FieldDescriptor field : builder.getDescriptorForType().getFields()) {
            final boolean isTaken = field.getContainingOneof() != null
                    && builder.getOneofFieldDescriptor(field.getContainingOneof()) != null;
            if (isTaken
                    || random.nextInt(3) == 0
                    || (depth == 0 && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE)) {
                continue;
            }
            if (field.isRepeated()) {
                for (int i = random.nextInt(3); i > 0; i--) {
                    builder.addRepeatedField(field, value(builder, field, random, depth));
                }
            } else {
                builder.setField(field, value(builder, field, random, depth));
            }
        }
        return builder.build();
    }

    private static Object value(
            final Message.Builder builder, final FieldDescriptor field, final Random random, final int depth) {
        return switch (field.getJavaType()) {
            // The record does not distinguish 0 from a missing number.
            case LONG -> random.nextLong() >>> random.nextInt(Long.SIZE) | 1;
            case INT -> random.nextInt() | 1;
            case BOOLEAN -> true;
            case STRING -> "\u00e4" + random.nextInt();
            case BYTE_STRING -> ByteString.copyFrom(randomBytes(random));
            case ENUM -> {
                final int count = field.getEnumType().getValues().size();
                yield field.getEnumType().getValues().get(random.nextInt(count));
            }
            case MESSAGE -> fill(builder.newBuilderForField(field), random, depth - 1);
            default -> throw new IllegalStateException("no such field in etcd's messages: field=" + field);
        };
    }

    private static byte[] randomBytes(final Random random) {
        final byte[] bytes = new byte[1 + random.nextInt(300)];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void shouldNumberTheStatusCodesLikeGrpc() {
        assertThat(io.grpc.Status.Code.values())
                .allMatch(code -> Status.Code.valueOf(code.name()).value() == code.value());
    }

    @Test
    void shouldRejectDamagedMessages() {
        final MessageType<KvMessages.TxnRequest> type = MessageType.of(KvMessages.TxnRequest.class);
        final byte[] whole =
                fill(TxnRequest.newBuilder(), new Random(2), MAX_DEPTH).toByteArray();
        for (int length = 1; length < whole.length; length++) {
            final byte[] cut = Arrays.copyOf(whole, length);
            try {
                BinaryReader.read(type, cut);
            } catch (final InvalidMessageException e) {
                assertThat(e).hasMessageContaining(":");
            }
        }
        final byte[] tooDeep = new byte[10_000];
        Arrays.fill(tooDeep, (byte) 0xFF);
        assertThatThrownBy(() -> BinaryReader.read(type, tooDeep)).isInstanceOf(InvalidMessageException.class);
    }

    @Test
    void shouldUseTheNamesOfEtcdInJson() {
        final MessageType<ClusterMessages.ClusterMember> type = MessageType.of(ClusterMessages.ClusterMember.class);
        final ClusterMessages.ClusterMember member =
                new ClusterMessages.ClusterMember(-1, "n", List.of("p"), List.of(), true);

        assertThat(new String(JsonWriter.write(type, member), StandardCharsets.UTF_8))
                .isEqualTo("{\"ID\":\"18446744073709551615\",\"name\":\"n\",\"peerURLs\":[\"p\"],\"isLearner\":true}");
    }

    @Test
    void shouldReadJsonOfDifferentClients() {
        final MessageType<KvMessages.RangeRequest> type = MessageType.of(KvMessages.RangeRequest.class);

        final KvMessages.RangeRequest request = JsonReader.read(
                type,
                "{\"key\":\"-_8\",\"rangeEnd\":\"+/8=\",\"limit\":5,\"revision\":\"6\",\"sort_order\":\"DESCEND\",\"sort_target\":3}"
                        .getBytes(StandardCharsets.UTF_8));

        assertThat(request.key()).containsExactly(0xFB, 0xFF);
        assertThat(request.rangeEnd()).containsExactly(0xFB, 0xFF);
        assertThat(request.limit()).isEqualTo(5);
        assertThat(request.revision()).isEqualTo(6);
        assertThat(request.sortOrder()).isEqualTo(KvMessages.SortOrder.DESCEND);
        assertThat(request.sortTarget()).isEqualTo(KvMessages.SortTarget.MOD);
    }
}
