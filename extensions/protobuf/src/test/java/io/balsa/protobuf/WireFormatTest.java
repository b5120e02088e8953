package io.balsa.protobuf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.testing.Slow;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class WireFormatTest {
    private final RandomValues values = new RandomValues(1);

    @Slow
    @ParameterizedTest
    @EnumSource
    void shouldKeepEveryValue(final WireFormat format) {
        for (int i = 0; i < 1_000; i++) {
            final Message message = values.message();
            final Entry entry = values.entry();
            final HardState state = values.hardState();
            final Snapshot snapshot = values.snapshot();

            assertThat(format.decode(format.encode(message))).isEqualTo(message);
            assertThat(format.decodeEntry(format.encodeEntry(entry))).isEqualTo(entry);
            assertThat(format.decodeHardState(format.encodeHardState(state))).isEqualTo(state);
            assertThat(format.decodeSnapshot(format.encodeSnapshot(snapshot))).isEqualTo(snapshot);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldRejectEveryTruncatedMessage(final WireFormat format) {
        for (int i = 0; i < 10; i++) {
            final byte[] bytes = format.encode(values.message());
            for (int length = 0; length < bytes.length; length++) {
                final byte[] start = Arrays.copyOf(bytes, length);

                assertThatIllegalArgumentException().isThrownBy(() -> format.decode(start));
            }
        }
    }

    @Slow
    @ParameterizedTest
    @EnumSource
    void shouldDecodeOrRejectDamagedBytes(final WireFormat format) {
        final Random random = new Random(1);
        for (int i = Boolean.getBoolean("balsa.thorough") ? 100_000 : 2_000; i > 0; i--) {
            final byte[] bytes = format.encode(values.message());
            random.ints(random.nextInt(1, 4), 0, bytes.length).forEach(at -> bytes[at] = (byte) random.nextInt());
            final Message message;
            try {
                message = format.decode(bytes);
            } catch (final IllegalArgumentException e) {
                assertThat(e).hasMessageStartingWith("cannot decode a message: format=" + format);
                continue;
            }
            assertThat(format.decode(format.encode(message))).isEqualTo(message);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RAFTPB  | 1001                                | local to its node: type=0
            ERAFTPB | 080a                                | local to its node: type=10
            RAFTPB  | 0813                                | local to its node: type=19
            RAFTPB  | 0803 3a02 0803                      | unknown type of entry: number=3
            ERAFTPB | 0803 3a06 0801 2202 1003            | unknown operation: number=3
            RAFTPB  | 0803 3a06 0802 2202 0803            | unknown transition: number=3
            RAFTPB  | 0807 4a04 1202 1001                 | and a voter
            RAFTPB  | 0803 2200                           | wrong wire type: field=4, expected=0, found=2
            RAFTPB  | 0803 7b7b7b                         | no groups
            RAFTPB  | 0803 62ffffffff07                   | lengthBytes=8, offset=8
            RAFTPB  | 0803 3affffffff07                   | lengthBytes=8, offset=8
            """)
    void shouldSayWhatIsWrong(final WireFormat format, final String hex, final String problem) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> format.decode(bytes(hex)))
                .withMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            empty snapshot   | RAFTPB  | 0808 2005 4a0a 1208 0a022800 1000 1800 5000 | HEARTBEAT 0->0 term=5
            unknown fields   | ERAFTPB | 0808 a00107 aa010107 b50107070707 2005      | HEARTBEAT 0->0 term=5
            local fields     | RAFTPB  | 0804 6807 72020804                          | APPEND_RESPONSE 0->0 term=0
            id above an int  | RAFTPB  | 0803 108080808008                           | APPEND 0->2147483648 term=0
            largest id       | ERAFTPB | 0803 18ffffffffffffffffff01                 | APPEND 18446744073709551615->0 term=0
            old priority     | ERAFTPB | 0805 7007                                   | VOTE 0->0 term=0 priority=7
            both priorities  | ERAFTPB | 0805 800103 7007                            | VOTE 0->0 term=0 priority=3
            highest priority | ERAFTPB | 0805 70ffffffffffffffffff01                 | VOTE 0->0 term=0 priority=2147483647
            """)
    void shouldReadWhatOnlyOtherLibrariesWrite(
            final String name, final WireFormat format, final String hex, final String message) {
        assertThat(format.decode(bytes(hex))).as(name).hasToString(message);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadPackedAndUnpackedIds(final WireFormat format) {
        final Snapshot snapshot = format.decodeSnapshot(bytes("120d 0a09 0a020301 0804 0a0102 1001"));

        assertThat(snapshot.membership()).isEqualTo(Membership.ofVoters(1, 2, 3, 4));
    }

    @Slow
    @Test
    void shouldDecodeChangeWithMillionOperations() {
        final Entry entry = WireFormat.RAFTPB.decodeEntry(bytes("0802 22 80808001" + "1200".repeat(1 << 20)));

        assertThat(entry.confChange().change().operationCount()).isEqualTo(1 << 20);
    }

    @Test
    void shouldRejectTooManyMembers() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> WireFormat.RAFTPB.decodeSnapshot(bytes("1245 0a43 0a41" + "01".repeat(65))))
                .withMessageContaining("too many members: max=64");
    }

    @Test
    void shouldRejectMessageOf2GiB() {
        final Message message = Message.builder(MessageType.PROPOSE)
                .entries(Collections.nCopies(2048, Entry.of(0, 0, new byte[1 << 20])))
                .build();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> WireFormat.RAFTPB.encode(message))
                .withMessageContaining("too large");
    }

    private static byte[] bytes(final String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
