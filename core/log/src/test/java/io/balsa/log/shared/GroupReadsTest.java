package io.balsa.log.shared;

import static io.balsa.log.shared.TestLog.MEMBERS;
import static io.balsa.log.shared.TestLog.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.SimDisk;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.ReplicaLog;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The newest entries of a group are sent and applied without a copy. */
class GroupReadsTest {
    private static final int PEER = 2;
    private static final int MANY = 1 << 20;

    private final TestLog log = new TestLog(new SimDisk());
    private final ReplicaLog group = log.shared.create(1, MEMBERS).log();
    private final ReplicaLog other = log.shared.create(2, MEMBERS).log();
    private final LogRange range = new LogRange();

    @AfterEach
    void close() {
        log.close();
    }

    @Test
    void shouldSendNewEntriesToAllPeersBeforeTheyAreARecord() {
        appendAll("a", "b", "c");
        final long records = log.shared.files().lastIndex();

        assertThat(sent(1, 3, MANY)).containsExactly("a", "b", "c");
        assertThat(sent(1, MANY, range.length())).containsExactly("a", "b", "c");

        assertThat(log.shared.files().lastIndex()).isEqualTo(records);
        assertThat(range.bytes().isDirect()).isTrue();
        log.run(1);
        assertThat(sent(1, 3, MANY)).containsExactly("a", "b", "c");
    }

    @Test
    void shouldKeepTheLimitsOfARangeOfNewEntries() {
        appendAll("a", "b");
        assertThat(sent(1, 1, MANY)).containsExactly("a");
        appendAll("c", "d");
        assertThat(sent(4, MANY, MANY)).containsExactly("d");
        appendAll("e", "f");
        assertThat(sent(4, MANY, MANY)).containsExactly("d", "e", "f");
        appendAll("g", "h");
        assertThat(sent(7, MANY, 2 * EntryFrame.alignedLength(1) - 1)).containsExactly("g");
    }

    @Test
    void shouldNotSendTheNewEntriesOfAnotherGroup() {
        appendAll("a");
        append(other, 1, "other");

        assertThat(sent(1, 1, MANY)).containsExactly("a");
    }

    @Test
    void shouldSendShortEntriesWithoutACopyAgainAfterALongOne() {
        final String longText = "x".repeat(TestLog.SEGMENT_BYTES / 8);
        appendAll(longText);
        assertThat(sent(1, 1, MANY)).containsExactly(longText);
        appendAll("a");
        final long records = log.shared.files().lastIndex();

        assertThat(sent(2, 1, MANY)).containsExactly("a");
        assertThat(log.shared.files().lastIndex()).isEqualTo(records);
    }

    @Test
    void shouldApplyNewEntriesWhereTheyAre() {
        appendAll("a", "b");
        log.run(1);
        final LogCursor cursor = group.newCursor();

        assertThat(cursor.tryNext(2)).isTrue();
        final DirectBuffer memory = cursor.buffer();
        final int offset = cursor.payloadOffset();
        assertThat(cursor.tryNext(2)).isTrue();

        assertThat(payloadOf(cursor)).isEqualTo("b");
        assertThat(cursor.buffer()).isSameAs(memory);
        assertThat(cursor.payloadOffset()).isEqualTo(offset + EntryFrame.alignedLength(1));
    }

    @Test
    void shouldFindTheEntryOfACursorAgainWhenAppendsReuseItsMemory() {
        appendAll("first");
        final LogCursor cursor = group.newCursor();
        cursor.next(1);

        for (int i = 0; i < 100; i++) {
            append(other, 1, "x".repeat(1_000));
            log.run(1);
        }

        assertThat(payloadOf(cursor)).isEqualTo("first");
    }

    /** Entries of all lengths cross the ends of runs, of buffers and of segments. */
    @Slow
    @Test
    void shouldSendAndApplyOnlyTheCurrentEntriesAmongCuts() {
        Seeds.forEach(GroupReadsTest.class, 2, seed -> {
            final Random random = new Random(seed);
            try (TestLog shared = new TestLog(new SimDisk())) {
                final List<Model> models = List.of(new Model(shared, 1), new Model(shared, 2), new Model(shared, 3));
                for (int step = 0; step < 1_500; step++) {
                    switch (random.nextInt(12)) {
                        case 0, 1 -> shared.cycle();
                        case 2 -> shared.sync();
                        case 3 -> shared.background();
                        default ->
                            models.get(random.nextInt(40) == 0 ? 2 : random.nextInt(2))
                                    .change(step, random);
                    }
                    models.get(random.nextInt(models.size())).checkCursor();
                }
            }
        });
    }

    private final class Model {
        private final ReplicaLog entries;
        private final LogCursor cursor;
        private final List<String> payloads = new ArrayList<>();

        Model(final TestLog shared, final int groupId) {
            entries = shared.shared.create(groupId, MEMBERS).log();
            cursor = entries.newCursor();
        }

        void change(final int step, final Random random) {
            final int first = (int) entries.firstIndex();
            final int firstUnapplied = (int) cursor.index() + 1;
            if (random.nextInt(6) == 0 && firstUnapplied <= payloads.size()) {
                final int cut = random.nextInt(firstUnapplied, payloads.size() + 1);
                entries.truncateSuffix(cut);
                payloads.subList(cut - 1, payloads.size()).clear();
            }
            final int firstNew = payloads.size() + 1;
            for (int left = 1 + random.nextInt(3); left > 0; left--) {
                payloads.add(step + "/" + left + "x".repeat(random.nextInt(random.nextInt(8) == 0 ? 5_000 : 200)));
                append(entries, 1, payloads.get(payloads.size() - 1));
            }
            for (int peer = random.nextInt(3); peer > 0; peer--) {
                final int from = random.nextInt(4) == 0 ? random.nextInt(first, firstNew + 1) : firstNew;
                final List<String> sent = sent(entries, from, 1 + random.nextInt(5), 1 + random.nextInt(8_000));
                assertThat(sent).isEqualTo(payloads.subList(from - 1, from - 1 + sent.size()));
            }
            for (int left = random.nextInt(5); left > 0 && cursor.next(payloads.size()); left--) {
                checkCursor();
            }
            if (cursor.index() > first + 20) {
                entries.compactPrefix(cursor.index());
            }
        }

        void checkCursor() {
            if (cursor.index() > 0) {
                assertThat(payloadOf(cursor)).isEqualTo(payloads.get((int) cursor.index() - 1));
            }
        }
    }

    private void appendAll(final String... payloads) {
        Stream.of(payloads).forEach(payload -> append(group, 1, payload));
    }

    private static String payloadOf(final LogCursor cursor) {
        return cursor.buffer().getStringWithoutLengthAscii(cursor.payloadOffset(), cursor.payloadLength());
    }

    private List<String> sent(final long fromIndex, final int maxEntries, final int maxBytes) {
        return sent(group, fromIndex, maxEntries, maxBytes);
    }

    private List<String> sent(
            final ReplicaLog entries, final long fromIndex, final int maxEntries, final int maxBytes) {
        final int count = entries.tryMap(PEER, fromIndex, maxEntries, maxBytes, range);
        assertThat(count).isBetween(1, maxEntries);
        final DirectBuffer frames = range.buffer();
        assertThat(EntryFrame.areSealed(frames, range.offset(), range.length(), new FrameChecksum()))
                .isTrue();
        final List<String> payloads = new ArrayList<>();
        for (int at = range.offset(); at < range.offset() + range.length(); at += Records.frameBytes(frames, at)) {
            assertThat(EntryFrame.index(frames, at)).isEqualTo(fromIndex + payloads.size());
            payloads.add(frames.getStringWithoutLengthAscii(
                    at + EntryFrame.HEADER_LENGTH, EntryFrame.length(frames, at) - EntryFrame.HEADER_LENGTH));
        }
        assertThat(payloads).hasSize(count);
        return payloads;
    }
}
