package io.balsa.kv.store;

import io.balsa.kv.store.page.StorePages;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes a snapshot of a store in the format of {@link SnapshotLayout}. {@link StoreLoader} reads it.
 *
 * <p>Threading: created by the store's thread, then used and closed by another thread.
 */
public final class StoreSnapshot implements StateSnapshot {
    /**
     * Length of a piece: the number of bytes that are written at once. The head of each item of a {@code SnapshotSection} always fits
     * into one piece.
     */
    static final int PIECE_LENGTH = 64 * 1024;

    private final FrozenStore store;
    /** Only the thread of the store uses it. */
    private final StorePages changingMemory;

    private final UnsafeBuffer piece = new UnsafeBuffer(new byte[PIECE_LENGTH]);
    private final Iterator<SnapshotSection> sections;
    private SnapshotSection section;
    private int used;
    private boolean hasItem;
    private boolean isHeadWritten;
    /** Number of bytes of the current value that have been written. */
    private int valueOffset;

    /** Creates a snapshot of the current contents. */
    public StoreSnapshot(final RevisionStore changing) {
        store = changing.freeze();
        changingMemory = changing.memory();
        sections = List.of(
                        new RecordSection(store.current(), store.isPlain()),
                        new RecordSection(store.leases(), true),
                        new RecordSection(store.system(), true),
                        new ChangeSection(store))
                .iterator();
        section = sections.next();
        used = SnapshotLayout.putHeader(piece, store);
        nextItem();
    }

    @Override
    public boolean write(final SnapshotSink sink) throws IOException {
        while (hasItem && addItem()) {
            nextItem();
        }
        sink.write(piece, 0, used);
        used = 0;
        return hasItem;
    }

    private void nextItem() {
        isHeadWritten = false;
        valueOffset = 0;
        hasItem = section.next();
        while (!hasItem && sections.hasNext()) {
            section = sections.next();
            hasItem = section.next();
        }
    }

    /**
     * Adds the rest of the current item to the piece of the snapshot that is being written. Returns false if the piece is full before the
     * item ends.
     */
    private boolean addItem() {
        if (!isHeadWritten) {
            final int headLength = section.headLength();
            if (headLength > PIECE_LENGTH - used) {
                return false;
            }
            section.putHead(piece, used);
            used += headLength;
            isHeadWritten = true;
        }
        final int left = section.valueLength() - valueOffset;
        final int part = Math.min(left, PIECE_LENGTH - used);
        if (part > 0) {
            section.copyValue(valueOffset, piece, used, part);
            used += part;
            valueOffset += part;
        }
        return part == left;
    }

    @Override
    public long keptBytes() {
        return changingMemory.pages().retiredBytes()
                + changingMemory.valuePages().retiredBytes();
    }

    @Override
    public void close() {
        store.memory().close();
    }
}
