package io.balsa.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.EventsReleaseEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.VersionEntryEncoder;
import io.balsa.kv.KvHarness;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvTxn;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.tools.data.StoreService;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class EntryTextTest {
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[256]);
    private final EntryText text = new EntryText(new StoreService());

    @Test
    void shouldNameTheVersionThatAnEntryActivates() {
        final int length = new VersionEntryEncoder()
                .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                .commandVersion(3)
                .limit();

        assertThat(text.describe(EntryType.VERSION, payload, 0, length)).isEqualTo("commandVersion=3");
        assertThat(text.describe(EntryType.VERSION, payload, 0, length - 1)).startsWith("0x");
    }

    @Test
    void shouldNameTheEventsThatAnEntryReleases() {
        final EventsReleaseEntryEncoder entry =
                new EventsReleaseEntryEncoder().wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder());
        entry.queuesCount(2)
                .next()
                .sessionId(3)
                .firstNumber(70)
                .next()
                .sessionId(4)
                .firstNumber(9);

        assertThat(text.describe(EntryType.EVENTS_RELEASE, payload, 0, entry.limit()))
                .isEqualTo("session=3 before=70, session=4 before=9");
        assertThat(text.describe(EntryType.EVENTS_RELEASE, payload, 0, entry.limit() - 1))
                .startsWith("0x");
    }

    @Test
    void shouldSayUnderWhichConditionAKeyIsDeleted() {
        assertThat(command(KvRequestLayout.DELETE_IF_VERSION, 7, "")).endsWith(" DELETE \"lock\" version=7");
        assertThat(command(KvRequestLayout.DELETE_IF_VALUE, 0, "me")).endsWith(" DELETE \"lock\" value=\"me\"");
    }

    @Test
    void shouldShowTextAsTextAndInFullOnRequest() {
        final String json = "{\n\t\"city\": \"" + "ü".repeat(150) + "\"}";

        assertThat(described("\0\0" + json, false))
                .startsWith("0x0000 \"{\\n\\t\"city\": \"üü")
                .endsWith("ü\"... (316 bytes)");
        assertThat(described(json, true)).isEqualTo("\"" + json.replace("\n\t", "\\n\\t") + "\"");
        assertThat(described("abc\033[2J", true)).isEqualTo("0x6162631b5b324a");
        assertThat(described("\1".repeat(300), true)).isEqualTo("0x" + "01".repeat(300));
    }

    @Test
    void shouldShowAllOfATransactionOnRequest() {
        final String value = "v".repeat(100);
        final byte[] command = KvTxn.create()
                .then(KvPut.of("key".getBytes(UTF_8), value.getBytes(UTF_8)))
                .toCommand();

        assertThat(new StoreService().describe(new UnsafeBuffer(command), 0, command.length, true))
                .contains(value);
    }

    private static String described(final String command, final boolean isFull) {
        final byte[] bytes = command.getBytes(UTF_8);
        return new StoreService().describe(new UnsafeBuffer(bytes), 0, bytes.length, isFull);
    }

    private String command(final int operation, final long argument, final String value) {
        final int head = new CommandEntryEncoder()
                .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                .sessionId(1)
                .sequence(2)
                .ackedSequence(1)
                .limit();
        final DirectBuffer key = KvHarness.bytes("lock");
        final DirectBuffer valueBytes = KvHarness.bytes(value);
        final int length = KvRequestEncoder.encode(
                payload, head, operation, argument, key, 0, key.capacity(), valueBytes, 0, valueBytes.capacity());
        return text.describe(EntryType.COMMAND, payload, 0, head + length);
    }
}
