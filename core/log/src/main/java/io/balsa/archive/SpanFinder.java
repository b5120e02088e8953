package io.balsa.archive;

import io.balsa.archive.ArchiveSpan.Base;
import io.balsa.codec.ClockLag;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.log.EntryConsumer;
import io.balsa.snapshot.SnapshotFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Groups the snapshots and entries of an archive into {@linkplain ArchiveSpan spans}. The caller passes the files in the order of their first
 * indexes. The files may overlap.
 *
 * <p>Threading: one owner.
 */
final class SpanFinder implements EntryConsumer {
    private static final long UNKNOWN_MS = Long.MAX_VALUE;

    private final Deque<SnapshotFile> snapshots;
    private final Consumer<String> problems;
    private final List<ArchiveSpan> spans = new ArrayList<>();

    /** The bases of the current span. A base is a starting point for replaying entries: a snapshot or the empty state. */
    private final List<Base> bases = new ArrayList<>();

    private long lastIndex = -1;
    private long lastTerm;
    private long untilMs;
    private long clockMs;
    private long firstClockMs = UNKNOWN_MS;
    private long firstClockIndex;
    private long markMs;

    /** @param snapshots the undamaged snapshots, oldest first */
    SpanFinder(final List<SnapshotFile> snapshots, final Consumer<String> problems) {
        this.snapshots = new ArrayDeque<>(snapshots);
        this.problems = problems;
    }

    /** Called before the entries of a file. */
    void onFile(final EntryFileHead head) {
        final long previousIndex = head.firstIndex() - 1;
        if (previousIndex <= lastIndex) {
            return;
        }
        endRun(previousIndex);
        lastIndex = previousIndex;
        if (previousIndex == 0) {
            bases.add(new Base(null, 0, head.createdMs()));
        } else if (nextSnapshotIndex() == previousIndex) {
            final SnapshotFile snapshot = snapshots.remove();
            lastTerm = snapshot.head().term();
            bases.add(new Base(snapshot.path(), previousIndex, head.createdMs()));
        }
    }

    void onMark(final TimeMark mark) {
        markMs = mark.beforeMs();
    }

    @Override
    public void onEntry(
            final long index,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        if (index != lastIndex + 1) {
            return;
        }
        lastIndex = index;
        lastTerm = term;
        if (type == EntryType.TIME) {
            final long timeMs = ClockLag.timeOfDayMs(buffer, frameOffset + EntryFrame.HEADER_LENGTH, payloadLength);
            firstClockIndex = clockMs == 0 ? index : firstClockIndex;
            clockMs = Math.max(clockMs, timeMs);
            firstClockMs = Math.min(firstClockMs, clockMs);
        }
        while (nextSnapshotIndex() == index) {
            final SnapshotFile snapshot = snapshots.remove();
            if (snapshot.head().term() == term) {
                bases.add(new Base(snapshot.path(), index, clockMs == 0 ? markMs : clockMs));
            } else {
                problems.accept("a snapshot does not match the entries: file=" + snapshot.path() + ", expected term="
                        + term + ", found=" + snapshot.head().term() + "; move it away");
            }
        }
    }

    /** Called after all entries of a file were read without damage. */
    void onFileEnd(final EntryFileHead head) {
        untilMs = Math.max(untilMs, head.completeMs());
    }

    /** Returns the spans. Call this after the last file. */
    List<ArchiveSpan> spans() {
        endRun(Long.MAX_VALUE);
        return spans;
    }

    /** Ends the current span. Each remaining snapshot before {@code nextBaseIndex} becomes a separate span without entries. */
    private void endRun(final long nextBaseIndex) {
        if (!bases.isEmpty() && lastIndex > 0) {
            bases.replaceAll(this::withClock);
            spans.add(new ArchiveSpan(bases, lastIndex, lastTerm, Math.max(untilMs, clockMs), firstClockMs));
        }
        while (nextSnapshotIndex() < nextBaseIndex) {
            final SnapshotFile alone = snapshots.remove();
            final long index = alone.head().index();
            spans.add(new ArchiveSpan(
                    List.of(new Base(alone.path(), index, UNKNOWN_MS)),
                    index,
                    alone.head().term(),
                    0,
                    UNKNOWN_MS));
        }
        bases.clear();
        untilMs = 0;
        clockMs = 0;
        firstClockMs = UNKNOWN_MS;
    }

    /**
     * Corrects the time of a base that comes before the span's first TIME entry: the base cannot be newer than that entry. The recorded
     * time may be too late, because the node may have copied the snapshot to the archive long after taking it.
     */
    private Base withClock(final Base base) {
        return base.index() < firstClockIndex
                ? new Base(base.snapshot(), base.index(), Math.min(base.timeMs(), firstClockMs))
                : base;
    }

    private long nextSnapshotIndex() {
        return snapshots.isEmpty() ? Long.MAX_VALUE : snapshots.element().head().index();
    }
}
