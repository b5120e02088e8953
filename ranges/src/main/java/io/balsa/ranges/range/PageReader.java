package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Page;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import io.balsa.rocksdb.StateReader;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Answers one {@link Read} from the rows and the locks. */
final class PageReader {
    /** A page ends with the entry that reaches this length. */
    static final int PAGE_BYTES = 128 << 10;

    private static final int ENTRY_BYTES = 8;

    private final Read read;
    private final NavigableMap<Key, byte @Nullable []> entries = new TreeMap<>();
    private Span covered;
    private int bytes;
    private int visited;

    private PageReader(final Read read) {
        this.read = read;
        covered = read.span();
    }

    /**
     * A locked value counts if its attempt is committed at or below the version. Only the register knows that, so the first answer names the
     * attempts. The repeated read ignores all other locks: they were taken after the reader had its version, so their commits come later.
     */
    static Out answer(final Read read, final StateReader state, final Locks locks) {
        final PageReader rows = new PageReader(read);
        Versions.visitTops(
                state,
                read.span(),
                read.isBackward(),
                (row, stamped) -> rows.add(Layout.keyOf(row), Versions.valueAt(state, row, stamped, read.version())));
        final NavigableMap<Key, Locks.Held> writers = locks.writersIn(rows.covered);
        if (writers.isEmpty()) {
            return rows.toAnswer();
        }
        if (read.committed() != null) {
            return rows.with(writers, Set.copyOf(read.committed())).toAnswer();
        }
        return earlier(writers, read).isEmpty()
                ? rows.toAnswer()
                : Out.of(Status.LOCKED).list(earlier(locks.writersIn(read.span()), read), Out::id);
    }

    /** Returns the attempts that may be committed at the version of a read. A commit is later than the version that it has read. */
    private static Set<Id> earlier(final NavigableMap<Key, Locks.Held> writers, final Read read) {
        final Set<Id> ids = new TreeSet<>();
        for (final Locks.Held writer : writers.values()) {
            if (writer.lock().id().version() < read.version()) {
                ids.add(writer.lock().id());
            }
        }
        return ids;
    }

    /** Returns this page with the values of committed locks, which are newer than any row of their keys. */
    private PageReader with(final NavigableMap<Key, Locks.Held> writers, final Set<Id> committed) {
        writers.forEach((key, writer) -> {
            if (committed.contains(writer.lock().id())) {
                entries.put(key, writer.lock().footprint().writes().get(key));
            }
        });
        final PageReader merged = new PageReader(read);
        merged.covered = covered;
        for (final Map.Entry<Key, byte @Nullable []> entry :
                (read.isBackward() ? entries.descendingMap() : entries).entrySet()) {
            if (!merged.add(entry.getKey(), entry.getValue())) {
                break;
            }
        }
        return merged;
    }

    /** Takes the next key in the direction of the read. Returns whether the page has room for more. */
    private boolean add(final Key key, final byte @Nullable [] value) {
        if (value != null) {
            entries.put(key, value);
            bytes += key.bytes().length + value.length + ENTRY_BYTES;
        }
        if (entries.size() < read.limit() && bytes < PAGE_BYTES && ++visited < Versions.STEP_ROWS) {
            return true;
        }
        covered = read.span().through(key, read.isBackward());
        return false;
    }

    private Out toAnswer() {
        return new Page(covered, entries).writeTo(Out.of(Status.OK));
    }
}
