package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.balsa.etcd.protobuf.BinaryReader;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.InvalidMessageException;
import io.balsa.etcd.protobuf.JsonReader;
import io.balsa.etcd.protobuf.JsonWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.etcd.jetcd.api.AuthRoleGetResponse;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.LeaderResponse;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.MemberAddResponse;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the records with the classes that the compiler of Protocol Buffers has generated for jetcd. */
final class MessagesTest {
    private static final int MESSAGES = 200;
    private static final int MAX_DEPTH = 4;

    static Stream<Arguments> types() {
        return Stream.of(
                arguments(KvMessages.TxnRequest.class, TxnRequest.getDefaultInstance()),
                arguments(KvMessages.TxnResponse.class, TxnResponse.getDefaultInstance()),
                arguments(KvMessages.DeleteRangeResponse.class, DeleteRangeResponse.getDefaultInstance()),
                arguments(WatchMessages.WatchRequest.class, WatchRequest.getDefaultInstance()),
                arguments(WatchMessages.WatchResponse.class, WatchResponse.getDefaultInstance()),
                arguments(LeaseMessages.LeaseTimeToLiveResponse.class, LeaseTimeToLiveResponse.getDefaultInstance()),
                arguments(ClusterMessages.MemberAddResponse.class, MemberAddResponse.getDefaultInstance()),
                arguments(MaintenanceMessages.StatusResponse.class, StatusResponse.getDefaultInstance()),
                arguments(AuthMessages.RoleGetResponse.class, AuthRoleGetResponse.getDefaultInstance()),
                arguments(LockMessages.LeaderResponse.class, LeaderResponse.getDefaultInstance()));
    }

    @ParameterizedTest
    @MethodSource("types")
    <T extends Record> void shouldKeepAllFields(final Class<T> recordClass, final Message generated) throws Exception {
        final MessageType<T> type = MessageType.of(recordClass);
        final Random random = new Random(1);
        for (int i = 0; i < MESSAGES; i++) {
            final Message message = fill(generated.newBuilderForType(), random, MAX_DEPTH);

            final T read = BinaryReader.read(type, message.toByteArray());

            final byte[] written = BinaryWriter.toBytes(type, read);
            assertThat(generated.getParserForType().parseFrom(written)).isEqualTo(message);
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
