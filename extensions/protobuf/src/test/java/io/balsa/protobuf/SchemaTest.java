package io.balsa.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks with protoc that the schemas in the jar describe the bytes. */
@Slow
class SchemaTest {
    private static final Map<WireFormat, FileDescriptor> SCHEMAS = new EnumMap<>(WireFormat.class);

    private final RandomValues values = new RandomValues(2);

    @BeforeAll
    static void compileSchemas(@TempDir final Path folder) throws Exception {
        for (final WireFormat format : WireFormat.values()) {
            final Path compiled = folder.resolve(format.name());
            final String schema =
                    "src/main/resources/io/balsa/protobuf/" + format.name().toLowerCase(Locale.ROOT) + ".proto";
            final Process protoc = start("protoc", "--experimental_allow_proto3_optional", "-o" + compiled, schema);
            final String errors = new String(protoc.getErrorStream().readAllBytes(), UTF_8);
            assertThat(protoc.waitFor()).as(errors).isZero();
            SCHEMAS.put(
                    format,
                    FileDescriptor.buildFrom(
                            FileDescriptorSet.parseFrom(Files.readAllBytes(compiled))
                                    .getFile(0),
                            new FileDescriptor[0]));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDescribeMessages(final WireFormat format) throws IOException {
        for (int i = 0; i < 100; i++) {
            final Message message = values.message();

            final DynamicMessage expected = parse(format, "Message", textOf(format, message));

            assertThat(expected.getParserForType().parseFrom(format.encode(message)))
                    .isEqualTo(expected);
            assertThat(format.decode(expected.toByteArray())).isEqualTo(message);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldDescribeHardState(final WireFormat format) throws IOException {
        assertThat(format.encodeHardState(new HardState(7, -1L, 9)))
                .isEqualTo(parse(format, "HardState", "term: 7 vote: 18446744073709551615 commit: 9")
                        .toByteArray());
    }

    private static String textOf(final WireFormat format, final Message m) throws IOException {
        final StringBuilder text = new StringBuilder("type: " + m.type() + " to: " + Long.toUnsignedString(m.toId())
                + " from: " + Long.toUnsignedString(m.fromId()) + " term: " + m.term()
                + " log_term: " + m.logTerm() + " index: " + m.index() + " commit: " + m.commit()
                + " commit_term: " + m.commitTerm()
                + " reject: " + m.reject() + " reject_hint: " + m.rejectHint() + " request_snapshot: "
                + m.requestSnapshot()
                + " priority: " + m.priority() + " context: " + quoted(m.context()));
        if (format == WireFormat.ERAFTPB && m.priority() > 0) {
            text.append(" old_priority: ").append(m.priority());
        }
        for (final Entry entry : m.entries()) {
            text.append(" entries { index: %s term: %s context: %s %s }"
                    .formatted(
                            entry.index(),
                            entry.term(),
                            quoted(entry.context()),
                            entry.confChange() == null
                                    ? "type: NORMAL data: " + quoted(entry.data())
                                    : textOf(format, entry.confChange())));
        }
        return text + (m.snapshot() == null ? "" : textOf(m.snapshot()));
    }

    private static String textOf(final WireFormat format, final ConfChange confChange) throws IOException {
        final MembershipChange change = confChange.change();
        final StringBuilder text = new StringBuilder("context: " + quoted(confChange.context()));
        if (confChange.isV1()) {
            text.append(" id: ").append(Long.toUnsignedString(confChange.id())).append(stepOf(format, change, 0));
            return "type: CONF_CHANGE data: "
                    + quoted(parse(format, "ConfChange", text).toByteArray());
        }
        text.append(" transition: ").append(change.transition());
        for (int i = 0; i < change.operationCount(); i++) {
            text.append(" steps {").append(stepOf(format, change, i)).append('}');
        }
        return "type: CONF_CHANGE_V2 data: "
                + quoted(parse(format, "ConfChangeV2", text).toByteArray());
    }

    private static String textOf(final Snapshot snapshot) {
        final Membership members = snapshot.membership();
        return " snapshot { data: " + quoted(snapshot.data()) + " metadata { index: " + snapshot.index() + " term: "
                + snapshot.term()
                + " membership { voters: " + textOf(members.voterIds()) + " learners: "
                + textOf(members.learnerIds())
                + " outgoing_voters: " + textOf(members.outgoingVoterIds()) + " learners_next: "
                + textOf(members.learnerNextIds())
                + " auto_leave: " + members.autoLeave() + " }}}";
    }

    private static String textOf(final long[] ids) {
        return Arrays.stream(ids).mapToObj(Long::toUnsignedString).toList().toString();
    }

    private static String stepOf(final WireFormat format, final MembershipChange change, final int i) {
        return format == WireFormat.ERAFTPB && change.operation(i) == Operation.UPDATE
                ? " updated_node_id: " + Long.toUnsignedString(change.idAt(i))
                : " operation: " + change.operation(i) + " node_id: " + Long.toUnsignedString(change.idAt(i));
    }

    private static String quoted(final byte[] bytes) {
        return "'" + TextFormat.escapeBytes(bytes) + "'";
    }

    private static DynamicMessage parse(final WireFormat format, final String type, final CharSequence text)
            throws IOException {
        final DynamicMessage.Builder builder =
                DynamicMessage.newBuilder(SCHEMAS.get(format).findMessageTypeByName(type));
        TextFormat.merge(text, builder);
        return builder.build();
    }

    private static Process start(final String... command) {
        try {
            return new ProcessBuilder(command).start();
        } catch (final IOException e) {
            return abort("install protobuf-compiler: " + e.getMessage());
        }
    }
}
