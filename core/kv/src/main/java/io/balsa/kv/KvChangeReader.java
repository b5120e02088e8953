package io.balsa.kv;

import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvItemLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads changes, and returns only whole revisions with whole values. A revision or a value may need several responses.
 *
 * <p>Threading: one thread.
 */
final class KvChangeReader {
    /**
     * Limits the memory for the records that one transaction has replaced or deleted. The limit is the heap size divided by this number.
     * Without a limit, the records of one range delete could be larger than the whole heap.
     */
    private static final int HEAP_SHARE = 16;

    private final UnaryOperator<byte[]> queries;
    private final long mostPreviousBytes;

    KvChangeReader(final UnaryOperator<byte[]> queries) {
        this(queries, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    /**
     * @param mostPreviousBytes maximum total length of the previous values, for a transaction that needs several responses. Above this
     *     limit, the previous values are omitted
     */
    KvChangeReader(final UnaryOperator<byte[]> queries, final long mostPreviousBytes) {
        this.queries = queries;
        this.mostPreviousBytes = mostPreviousBytes;
    }

    /** @throws KvException with {@link KvStatus#COMPACTED} if the store no longer has all changes since the revision */
    KvChanges read(final KvRange range, final long fromRevision, final boolean withPrevious) {
        final KvChanges part = readTruncated(List.of(range), fromRevision, withPrevious, false);
        return new KvChanges(
                part.revision(),
                part.nextRevision(),
                0,
                part.changes().stream().map(this::complete).toList());
    }

    /**
     * Reads whole revisions, but leaves long values to {@link #complete}.
     *
     * @param ranges ascending ranges that do not overlap
     * @param withCompacted whether to also return changes that are compacted, but that the node has not deleted yet
     */
    KvChanges readTruncated(
            final List<KvRange> ranges,
            final long fromRevision,
            final boolean withPrevious,
            final boolean withCompacted) {
        final int flags = withPrevious ? KvItemLayout.WITH_PREVIOUS : 0;
        KvChanges part = part(ranges, fromRevision, 0, withCompacted ? flags | KvItemLayout.WITH_COMPACTED : flags);
        final List<KvChange> changes = new ArrayList<>();
        long previousBytes = 0;
        while (true) {
            for (final KvChange change : part.changes()) {
                final KvRecord previous = change.previous();
                previousBytes += previous == null ? 0 : previous.valueLength();
                changes.add(change);
            }
            if (part.skipped() == 0) {
                return new KvChanges(part.revision(), part.nextRevision(), 0, changes);
            }
            final long unfinished = part.nextRevision();
            if (previousBytes > mostPreviousBytes) {
                return readWithoutPrevious(ranges, fromRevision, unfinished);
            }
            part = part(ranges, unfinished, part.skipped(), flags | KvItemLayout.WITH_COMPACTED);
            if (part.revision() < unfinished) {
                // This response came from another node, which has not applied the unfinished revision yet. Never return
                // an incomplete revision: the caller must read again from fromRevision.
                return new KvChanges(part.revision(), fromRevision, 0, List.of());
            }
        }
    }

    private KvChanges part(final List<KvRange> ranges, final long fromRevision, final long skipped, final int flags) {
        return KvChanges.decode(queries.apply(KvChanges.query(ranges, fromRevision, skipped, flags)));
    }

    /**
     * Reads the changes up to {@code lastRevision}, without the records that these changes replaced. Later reads include such records
     * again.
     */
    private KvChanges readWithoutPrevious(
            final List<KvRange> ranges, final long fromRevision, final long lastRevision) {
        final KvChanges found = readTruncated(ranges, fromRevision, false, true);
        return new KvChanges(
                found.revision(),
                Math.min(found.nextRevision(), lastRevision + 1),
                0,
                found.changes().stream()
                        .filter(change -> change.revision() <= lastRevision)
                        .toList());
    }

    /**
     * Returns a change with its whole values.
     *
     * @throws KvException with {@link KvStatus#COMPACTED} if the store no longer has the new value
     */
    KvChange complete(final KvChange change) {
        final KvRecord record = whole(change.record(), change.revision());
        final KvRecord previous = change.previous();
        return new KvChange(
                change.isDelete(), record, previous == null ? null : completePrevious(previous, change.revision() - 1));
    }

    private @Nullable KvRecord completePrevious(final KvRecord previous, final long revision) {
        try {
            return whole(previous, revision);
        } catch (final KvException e) {
            if (e.status() == KvStatus.COMPACTED) {
                return null;
            }
            throw e;
        }
    }

    /** Returns a record with its whole value, which may be larger than a response. */
    private KvRecord whole(final KvRecord found, final long revision) {
        if (found.isWhole()) {
            return found;
        }
        final KvRead read = KvRead.of(KvRange.key(found.key()));
        final KvRecords first = new KvRecords(revision, 1, false, false, List.of(found));
        return new KvPagedRead(read, first, revision).run(queries).records().get(0);
    }
}
