package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ResponseStatus;
import io.balsa.testing.Slow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member with little memory stores the same replies as the others, and keeps the excess on its disk. */
class ReplyPagesTest {
    private static final int MEMORY_BYTES = 256 << 10;
    private static final int REPLY_BYTES = 60_000;
    private static final int REPLIES = 200;

    @Slow
    @Test
    void shouldStoreTheSameRepliesWhenTheyExceedTheMemory(@TempDir final Path directory) {
        final ReplyPages pages = new ReplyPages(MEMORY_BYTES, MEMORY_BYTES, directory);
        final SessionTable small = fill(new SessionTable(pages, 0));

        assertThat(small.stateHash()).isEqualTo(fill(new SessionTable(0)).stateHash());
        assertThat(pages.freeBytes()).isZero();
        assertThat(pages.overflowBytes()).isEqualTo(small.reservedReplyBytes() - MEMORY_BYTES);
        small.free();
        assertThat(pages.freeBytes()).isEqualTo(MEMORY_BYTES);
        assertThat(pages.overflowBytes()).isZero();
        assertThat(directory).isEmptyDirectory();
    }

    @Slow
    @Test
    void shouldStoreTheSameRepliesWhenTheDiskTakesNothing(@TempDir final Path directory) {
        final SessionTable small = fill(new SessionTable(new ReplyPages(0, 0, directory.resolve("missing")), 0));

        assertThat(small.stateHash()).isEqualTo(fill(new SessionTable(0)).stateHash());
        small.free();
    }

    @Test
    void shouldReturnToMemoryWhenABurstIsAcknowledged(@TempDir final Path directory) {
        final ReplyPages pages = new ReplyPages(MEMORY_BYTES, 0, directory);
        final SessionTable small = fill(new SessionTable(pages, 0));
        final SessionTable large = fill(new SessionTable(0));

        apply(small, REPLIES + 1, REPLIES - 1);
        apply(large, REPLIES + 1, REPLIES - 1);

        assertThat(pages.overflowBytes()).isZero();
        assertThat(small.reservedReplyBytes()).isLessThanOrEqualTo(MEMORY_BYTES);
        assertThat(small.stateHash()).isEqualTo(large.stateHash());
    }

    /** Each group of a host begins with a short page on the heap. */
    @Test
    void shouldLimitTheHeapOfManySmallStores(@TempDir final Path directory) {
        final ReplyPages pages = new ReplyPages(0, MEMORY_BYTES, directory);
        final List<UnsafeBuffer> taken = new ArrayList<>();
        while (taken.size() < 100) {
            taken.add(pages.take(32 << 10));
        }

        assertThat(taken).filteredOn(page -> page.byteArray() != null).hasSize(MEMORY_BYTES / (32 << 10));
        pages.give(taken);
        assertThat(pages.take(32 << 10).byteArray()).isNotNull();
    }

    private static SessionTable fill(final SessionTable table) {
        table.open(1, 1000, 10, 0);
        for (int sequence = 1; sequence <= REPLIES; sequence++) {
            apply(table, sequence, 0);
        }
        return table;
    }

    private static void apply(final SessionTable table, final int sequence, final int ackedSequence) {
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[REPLY_BYTES]);
        reply.setMemory(0, REPLY_BYTES, (byte) sequence);
        assertThat(table.admit(1, sequence, ackedSequence)).isEqualTo(Admission.APPLY);
        table.complete(ResponseStatus.OK, reply, 0, REPLY_BYTES);
    }
}
