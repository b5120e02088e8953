package io.balsa.kv.store;

import io.balsa.kv.store.page.FrozenMemory;
import java.util.List;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The history of a store in a snapshot, oldest change first. Threading: the thread that writes the snapshot. */
final class ChangeSection implements SnapshotSection {
    private final List<ChangePage> pages;
    private final FrozenMemory memory;
    private UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private int pageIndex = -1;
    private int offset;

    ChangeSection(final FrozenStore store) {
        pages = store.pages();
        memory = store.memory();
    }

    @Override
    public boolean next() {
        if (pageIndex >= 0) {
            offset += ChangeLayout.length(bytes, offset);
            if (offset < pages.get(pageIndex).end) {
                return true;
            }
        }
        pageIndex++;
        if (pageIndex == pages.size()) {
            return false;
        }
        bytes = memory.pages().table().page(pages.get(pageIndex).id);
        offset = 0;
        return true;
    }

    @Override
    public int headLength() {
        return (offset == 0 ? SnapshotLayout.PAGE_HEADER_LENGTH : 0)
                + SnapshotLayout.CHANGE_LENGTH
                + ChangeLayout.keyLength(bytes, offset);
    }

    @Override
    public void putHead(final MutableDirectBuffer target, final int targetOffset) {
        int at = targetOffset;
        if (offset == 0) {
            final ChangePage page = pages.get(pageIndex);
            SnapshotLayout.putPageHeader(target, at, page.count, page.lastTimeMs);
            at += SnapshotLayout.PAGE_HEADER_LENGTH;
        }
        final int keyLength = ChangeLayout.keyLength(bytes, offset);
        SnapshotLayout.putChange(target, at, ChangeLayout.revision(bytes, offset), ChangeLayout.flags(bytes, offset));
        final int record = at + SnapshotLayout.CHANGE_LENGTH - SnapshotLayout.RECORD_LENGTH;
        target.setMemory(record, SnapshotLayout.RECORD_LENGTH, (byte) 0);
        final boolean hasBefore = ChangeLayout.has(bytes, offset, ChangeLayout.HAS_BEFORE);
        final int before = ChangeLayout.before(bytes, offset);
        SnapshotLayout.putLengths(target, record, keyLength, hasBefore ? LeafEntry.valueLength(bytes, before) : 0);
        if (hasBefore) {
            SnapshotLayout.putEntry(target, record, bytes, before);
        }
        target.putBytes(record + SnapshotLayout.RECORD_LENGTH, bytes, offset + ChangeLayout.HEADER_LENGTH, keyLength);
    }

    @Override
    public int valueLength() {
        return ChangeLayout.has(bytes, offset, ChangeLayout.HAS_BEFORE)
                        && !ChangeLayout.has(bytes, offset, ChangeLayout.SHARES_VALUE)
                ? LeafEntry.valueLength(bytes, ChangeLayout.before(bytes, offset))
                : 0;
    }

    @Override
    public void copyValue(final int from, final MutableDirectBuffer target, final int targetOffset, final int length) {
        LeafEntry.copyValue(
                bytes,
                ChangeLayout.before(bytes, offset),
                memory.valuePages().table(),
                from,
                target,
                targetOffset,
                length);
    }
}
