package io.balsa.ranges.range;

import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Page;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import io.balsa.rocksdb.StateReader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Answers one {@link Read} from the versions and the locks. */
final class PageReader implements Top.Visitor {
    /** A page ends with the entry that reaches this length. */
    static final int PAGE_BYTES = 128 << 10;

    private static final int ENTRY_BYTES = 8;

    private final Read read;
    private final StateReader state;
    private final Head head;
    private final Versions versions;
    private NavigableMap<Key, byte @Nullable []> entries = new TreeMap<>();
    private Span covered;
    private boolean needsPin;
    private int bytes;
    private int visited;

    private PageReader(final Read read, final StateReader state, final Head head, final Versions versions) {
        this.read = read;
        this.state = state;
        this.head = head;
        this.versions = versions;
        covered = read.span();
    }

    /**
     * A lock counts if its attempt is committed at or below the version. Until its finish, only the register knows that, so the first answer
     * names the attempts. The repeated read ignores all other open locks: they were taken after the reader had its version, so their commits
     * come later.
     */
    static Out answer(
            final Read read, final StateReader state, final Head head, final Versions versions, final Locks locks) {
        final PageReader page = new PageReader(read, state, head, versions);
        if (versions.scan(state, head, read.span(), read.isBackward(), read.version(), read.isPinned(), page)) {
            page.needsPin |= read.version() < head.droppedUntil();
        }
        if (page.needsPin && !read.isPinned()) {
            return Out.of(Status.TOO_OLD);
        }
        final Collection<Held> writers = locks.writersIn(page.covered);
        if (!writers.isEmpty() && !page.tryApply(writers, locks)) {
            final List<Id> open = new ArrayList<>();
            for (final Held writer : locks.writersIn(read.span())) {
                if (writer.mayCommitUntil(read.version())) {
                    open.add(writer.lock().id());
                }
            }
            return Out.of(Status.LOCKED).list(open, Out::id);
        }
        return new Page(page.covered, page.entries, head.store().id(), page.needsPin).writeTo(Out.of(Status.OK));
    }

    @Override
    public boolean visit(final Top top) {
        final Key key = top.key();
        if (top.version() <= read.version()) {
            final long changedVersion = versions.changedVersion(top);
            final boolean isCleared = changedVersion > top.version() && changedVersion <= read.version();
            return add(key, isCleared ? null : Layout.valueOf(top.stamped()));
        }
        final byte[] earlier = versions.earlier(state, head, key, read.version());
        needsPin |= earlier == null && read.version() < head.droppedUntil();
        return add(key, earlier == null ? null : Layout.valueOf(earlier));
    }

    /** The key of the row counts when it is visited. */
    @Override
    public void onPassed(final byte[] stamped) {
        visited += Rows.weightOf(stamped) - 1;
    }

    /** Applies the committed locks, which are newer than any row of their keys. Returns false if the reader must ask the register. */
    private boolean tryApply(final Collection<Held> writers, final Locks locks) {
        final Map<Id, Long> committed = read.committed();
        final List<Map.Entry<Long, Footprint>> changes = new ArrayList<>();
        for (final Held writer : writers) {
            final Long version = writer.isCommitted()
                    ? Long.valueOf(writer.decision().version())
                    : committed == null ? null : committed.get(writer.lock().id());
            if (committed == null && writer.mayCommitUntil(read.version())) {
                return false;
            }
            // A reader of format 1 does not know the order of two commits of a key. It repeats the read until they are
            // finished.
            if (version != null
                    && version == Commit.NONE
                    && !locks.firstSharers(writer).isEmpty()) {
                return false;
            }
            if (version != null && version <= read.version()) {
                changes.add(Map.entry(version, writer.lock().footprint()));
            }
        }
        changes.sort(Map.Entry.comparingByKey());
        final NavigableMap<Key, byte @Nullable []> changed = entries;
        changes.forEach(change -> change.getValue().applyTo(changed, covered));
        entries = new TreeMap<>();
        bytes = 0;
        visited = 0;
        for (final Map.Entry<Key, byte @Nullable []> entry :
                (read.isBackward() ? changed.descendingMap() : changed).entrySet()) {
            if (!add(entry.getKey(), entry.getValue())) {
                break;
            }
        }
        return true;
    }

    /** Takes the next key in the direction of the read. Returns whether the page has room for more. */
    private boolean add(final Key key, final byte @Nullable [] value) {
        if (value != null) {
            entries.put(key, value);
            bytes += key.bytes().length + value.length + ENTRY_BYTES;
        }
        if (entries.size() < read.limit() && bytes < PAGE_BYTES && ++visited < Rows.STEP_ROWS) {
            return true;
        }
        covered = read.span().through(key, read.isBackward());
        return false;
    }
}
