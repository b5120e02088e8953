package io.balsa.kv.store;

import static io.balsa.kv.store.page.PageArena.NO_PAGE;

import io.balsa.kv.store.page.FrozenMemory;
import io.balsa.kv.store.page.KeyOrder;
import io.balsa.kv.store.page.PageArena;
import io.balsa.kv.store.page.PageLayout;
import io.balsa.kv.store.page.SlottedPage;
import io.balsa.kv.store.page.StorePages;
import io.balsa.kv.store.page.ValueChain;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * An ordered off-heap map from keys to versioned values.
 *
 * <p>{@link #seek} moves to the entry of a key. The accessors then read this entry, and {@link #remove} removes it. {@link #put} and
 * {@link #append} seek their key themselves. After any change, call {@link #seek} again before you use the accessors.
 *
 * <p>Threading: one thread. Ownership: buffers are borrowed for the call. Errors: {@link IllegalArgumentException} when an argument is
 * out of range; {@link OutOfMemoryError} when there is no memory left.
 */
public final class BPlusTree implements AutoCloseable {
    /** Maximum length of a key in bytes: the longest key of the store, plus eight bytes for a lease id as prefix. */
    public static final int MAX_KEY_LENGTH = 4096 + Long.BYTES;
    /** Version of a key that does not exist; real versions are greater. */
    public static final long NO_VERSION = 0;

    private final StorePages memory;
    private final PageArena pages;
    private final PageArena valuePages;
    private final ValueChain values;
    private final SlottedPage cells = new SlottedPage();
    private final TreeSummaries summaries;
    private final TreeBalance balance;
    private final TreePath path;
    private final EntryHead plainHead = new EntryHead();
    private long size;
    private long versionSum;
    private boolean found;
    /** Offset of the current {@link LeafEntry} in its leaf, if the key was found. */
    private int entryOffset;

    /** Creates an empty map with memory of its own. */
    public BPlusTree() {
        this(new StorePages());
    }

    /** Creates an empty map that shares the given memory with the other parts of a store. */
    BPlusTree(final StorePages memory) {
        this.memory = memory;
        pages = memory.pages();
        valuePages = memory.valuePages();
        values = memory.values();
        summaries = new TreeSummaries(pages.table(), memory.summaries());
        balance = new TreeBalance(pages, cells, summaries);
        path = new TreePath(pages.table());
    }

    /** Returns the number of entries. */
    public long size() {
        return size;
    }

    /**
     * Returns the sum of the versions of all entries. The sum is a cheap way to check whether the same changes were applied to two maps.
     */
    long versionSum() {
        return versionSum;
    }

    /** Returns the allocated memory in bytes. This is the peak usage so far, including snapshots, and it never shrinks. */
    public long reservedBytes() {
        return memory.reservedBytes();
    }

    /** Returns the total length of the pages in use, in bytes. */
    public long usedBytes() {
        return memory.usedBytes();
    }

    /**
     * Moves to the entry of a key, or to the position where it would be inserted.
     *
     * @param length length of the key in bytes, 0 to {@link #MAX_KEY_LENGTH}
     * @return whether the key exists
     */
    public boolean seek(final DirectBuffer key, final int offset, final int length) {
        checkKeyLength(length);
        return arrive(path.follow(balance.root(), key, offset, length));
    }

    /** Moves to the first entry whose key is equal to or greater than the given key. Returns false if there is none. */
    boolean seekFrom(final DirectBuffer key, final int offset, final int length) {
        return seek(key, offset, length) || arrive(path.slot() < PageLayout.count(path.leaf()) || path.nextLeaf());
    }

    private boolean arrive(final boolean isAtEntry) {
        found = isAtEntry;
        if (isAtEntry) {
            entryOffset = PageLayout.payloadOffset(path.leaf(), path.slot());
        }
        return isAtEntry;
    }

    /** Returns the length of the current key in bytes. The key must exist. */
    int keyLength() {
        return PageLayout.keyLength(path.leaf(), path.slot());
    }

    /** Compares the current key with another key, like {@link KeyOrder#compare}. The current key must exist. */
    int compareKey(final DirectBuffer other, final int offset, final int length) {
        final UnsafeBuffer leaf = path.leaf();
        final int keyOffset = PageLayout.keyOffset(leaf, path.slot());
        return KeyOrder.compare(leaf, keyOffset, keyLength(), other, offset, length);
    }

    /** Returns the version of the current entry, {@link #NO_VERSION} if the key does not exist. */
    public long version() {
        return found ? LeafEntry.version(path.leaf(), payload()) : NO_VERSION;
    }

    /** Returns the lease of the current key, 0 if it has none or does not exist. */
    public long leaseId() {
        return found ? LeafEntry.leaseId(path.leaf(), payload()) : 0;
    }

    /** Returns the length of the current value in bytes, 0 if the key does not exist. */
    public int valueLength() {
        return found ? LeafEntry.valueLength(path.leaf(), payload()) : 0;
    }

    /**
     * Copies a part of the current value.
     *
     * @param from offset of the first byte, 0 to {@link #valueLength()}
     * @param length number of bytes; the part must end within the value
     */
    public void copyValue(final int from, final MutableDirectBuffer target, final int targetOffset, final int length) {
        LeafEntry.copyValue(path.leaf(), payload(), valuePages.table(), from, target, targetOffset, length);
    }

    /** Returns whether the current entry exists and its value equals the given bytes. */
    public boolean valueEquals(final DirectBuffer other, final int offset, final int length) {
        if (!found || valueLength() != length) {
            return false;
        }
        final UnsafeBuffer leaf = path.leaf();
        final int payload = payload();
        final int chain = LeafEntry.chain(leaf, payload);
        if (chain != NO_PAGE) {
            return values.startsWith(chain, other, offset, length);
        }
        return KeyOrder.mismatch(leaf, payload + LeafEntry.HEADER_LENGTH, other, offset, length) == length;
    }

    /**
     * Sets the value of a key.
     *
     * @param version new version of the entry, greater than {@link #NO_VERSION}
     * @return the previous version, {@link #NO_VERSION} if the key did not exist
     */
    public long put(
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer value,
            final int valueOffset,
            final int valueLength,
            final long version) {
        seek(key, keyOffset, keyLength);
        final long previous = version();
        final int oldChain = chain();
        set(key, keyOffset, keyLength, value, valueOffset, valueLength, plainHead.plain(version));
        free(oldChain);
        return previous;
    }

    /**
     * Sets the value of the key that was last passed to {@link #seek}. If the old value is in a {@code ValueChain}, this chain is not
     * freed: the caller now owns it.
     */
    void set(
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer value,
            final int valueOffset,
            final int valueLength,
            final EntryHead head) {
        versionSum += head.version - version();
        final boolean inline = LeafEntry.isInline(keyLength, valueLength);
        int chain = NO_PAGE;
        if (!inline) {
            chain = values.create();
            values.append(chain, 0, value, valueOffset, valueLength);
        }
        final int inlineLength = inline ? valueLength : 0;
        if (found && SlottedPage.hasPayload(path.leaf(), path.slot(), LeafEntry.HEADER_LENGTH + inlineLength)) {
            // The common case: the entry keeps its length. So it is overwritten in place, and the page needs no other
            // change.
            final UnsafeBuffer leaf = writableLeaf();
            final int payload = payload();
            summaries.onReplacing(path, payload, head);
            LeafEntry.put(leaf, payload, head, valueLength, chain);
            leaf.putBytes(payload + LeafEntry.HEADER_LENGTH, value, valueOffset, inlineLength);
            found = false;
            return;
        }
        final int payload = claim(key, keyOffset, keyLength, inlineLength, head);
        LeafEntry.put(path.leaf(), payload, head, valueLength, chain);
        if (inline) {
            path.leaf().putBytes(payload + LeafEntry.HEADER_LENGTH, value, valueOffset, valueLength);
        }
        // A new entry only fills its page, so it gives no reason to merge.
        if (found) {
            endChange();
        }
    }

    /**
     * Appends bytes to the value of a key. If the key does not exist, the bytes become its value.
     *
     * @param length number of bytes; the value must stay below 2^31 bytes
     * @param version new version of the entry, greater than {@link #NO_VERSION}
     * @return the previous version, {@link #NO_VERSION} if the key did not exist
     */
    public long append(
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer suffix,
            final int offset,
            final int length,
            final long version) {
        seek(key, keyOffset, keyLength);
        final long previous = version();
        extend(key, keyOffset, keyLength, suffix, offset, length, plainHead.plain(version));
        return previous;
    }

    /**
     * Appends bytes to the value of the key from the last call of {@link #seek}. If the value is in a {@code ValueChain}, this chain is
     * extended, not replaced.
     */
    void extend(
            final DirectBuffer key,
            final int keyOffset,
            final int keyLength,
            final DirectBuffer suffix,
            final int offset,
            final int length,
            final EntryHead head) {
        if (!found) {
            set(key, keyOffset, keyLength, suffix, offset, length, head);
            return;
        }
        versionSum += head.version - version();
        final int oldLength = valueLength();
        final int newLength = Math.addExact(oldLength, length);
        if (LeafEntry.isInline(keyLength, newLength)) {
            final int payload = claim(key, keyOffset, keyLength, newLength, head);
            LeafEntry.put(path.leaf(), payload, head, newLength, NO_PAGE);
            path.leaf().putBytes(payload + LeafEntry.HEADER_LENGTH + oldLength, suffix, offset, length);
        } else {
            int chain = chain();
            if (chain == NO_PAGE) {
                chain = values.create();
                values.append(chain, 0, path.leaf(), payload() + LeafEntry.HEADER_LENGTH, oldLength);
            }
            values.append(chain, oldLength, suffix, offset, length);
            final int payload = claim(key, keyOffset, keyLength, 0, head);
            LeafEntry.put(path.leaf(), payload, head, newLength, chain);
        }
        endChange();
    }

    /** Removes the current entry. Does nothing if the key does not exist. */
    public void remove() {
        if (found) {
            final int chain = chain();
            take();
            free(chain);
        }
    }

    /**
     * Removes the current entry, which must exist. If its value is in a {@code ValueChain}, this chain is not freed: the caller now owns
     * it.
     */
    void take() {
        versionSum -= version();
        summaries.onRemoving(path, payload());
        SlottedPage.remove(writableLeaf(), path.slot());
        size--;
        endChange();
    }

    /** Returns the page of the current entry, which must exist. It is <em>borrowed</em> until the tree changes. */
    UnsafeBuffer page() {
        return path.leaf();
    }

    /** Returns the offset of the current {@link LeafEntry} in {@link #page}. */
    int payload() {
        return entryOffset;
    }

    /** Stores {@code place} in the current entry. The place is the position of the key's last change in the history. */
    void change(final long place) {
        final UnsafeBuffer leaf = writableLeaf();
        LeafEntry.change(leaf, payload(), place);
    }

    /**
     * Returns a snapshot of the contents. Another thread can read the snapshot while this thread continues to change the tree.
     *
     * <p>This call copies one reference per page. Until the snapshot is closed, the first change to each page also copies the page.
     *
     * @throws IllegalStateException when the previous snapshot is not closed
     */
    public FrozenTree freeze() {
        return freeze(memory.freeze());
    }

    /** Returns the part of a store's snapshot that belongs to this tree. The store must not have changed since its memory was frozen. */
    FrozenTree freeze(final FrozenMemory frozen) {
        return new FrozenTree(size, balance.root().copy(), frozen);
    }

    /** Returns a cursor with its own position. Any change of the tree makes this position invalid. */
    public TreeCursor newCursor() {
        return new TreeCursor(balance.root(), pages.table(), valuePages.table());
    }

    /** Frees all memory. Memory that an open snapshot needs is freed when the snapshot is closed. */
    @Override
    public void close() {
        memory.close();
        size = 0;
        versionSum = 0;
        found = false;
    }

    PageArena pages() {
        return pages;
    }

    PageArena valuePages() {
        return valuePages;
    }

    TreeSummaries summaries() {
        return summaries;
    }

    /** Returns how many seeks have searched from the root. */
    long searchCount() {
        return path.searchCount();
    }

    TreeBalance balance() {
        return balance;
    }

    /**
     * Makes the leaf writable, with room for a value of the given length in the current entry. Returns the offset of the entry's payload.
     */
    private int claim(
            final DirectBuffer key, final int offset, final int length, final int inlineLength, final EntryHead head) {
        final int payloadLength = LeafEntry.HEADER_LENGTH + inlineLength;
        if (found) {
            if (!SlottedPage.fitsResized(path.leaf(), path.slot(), payloadLength)) {
                balance.makeRoom(path, true, key, offset, length, payloadLength);
                arrive(true);
            }
            summaries.onReplacing(path, payload(), head);
            return cells.resize(writableLeaf(), path.slot(), payloadLength);
        }
        if (!SlottedPage.fits(path.leaf(), length + payloadLength)) {
            balance.makeRoom(path, false, key, offset, length, payloadLength);
        }
        size++;
        summaries.onAdded(path, head);
        return cells.insert(writableLeaf(), path.slot(), key, offset, length, payloadLength);
    }

    /** Ends a change: merges pages that are now less than half full. */
    private void endChange() {
        balance.merge(path);
        found = false;
    }

    private void free(final int chain) {
        if (chain != NO_PAGE) {
            values.free(chain);
        }
    }

    private UnsafeBuffer writableLeaf() {
        return pages.writable(path.leafId());
    }

    /** Returns the first page of the current value's chain, {@link PageArena#NO_PAGE} if there is none. */
    int chain() {
        return found ? LeafEntry.chain(path.leaf(), payload()) : NO_PAGE;
    }

    static void checkKeyLength(final int length) {
        if (length < 0 || length > MAX_KEY_LENGTH) {
            throw new IllegalArgumentException("key length out of range: length=" + length + ", max=" + MAX_KEY_LENGTH);
        }
    }
}
