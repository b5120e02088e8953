/**
 * An ordered off-heap map from byte strings to byte strings, with a history of its contents.
 *
 * <p>The map is a B+tree of slotted pages ({@link io.balsa.kv.store.page.PageLayout}). Keys and small values are stored in the leaves. Larger
 * values are stored in separate chains of pages ({@link io.balsa.kv.store.page.ValueChain}). Each slot contains eight bytes of its key: the
 * bytes that follow the prefix that all keys of the page share. So a binary search rarely has to read the keys themselves.
 *
 * <p>Pages refer to each other only by number, so a page can be copied or moved unchanged. A page that is less than half full is merged
 * with a neighbour. The merge happens only if the result fills at most three quarters of a page. Freed pages are reused before new memory
 * is allocated. So the allocated memory depends only on the largest size of the contents so far, and not on the order of puts and deletes.
 *
 * <pre>
 *   RevisionStore     the current records, and the history of changes
 *     RecordCursor    iterates over the records at any revision that is kept, with a TreeWalk per tree; Visits limits its work
 *     RevisionSearch  finds the newest or oldest records of a Selection
 *     ChangeLog       the history: a queue of changes, each with the previous record of its key
 *     KeptHistory     discards ("forgets") old changes, and releases their memory in small steps
 *     StoreSnapshot, StoreLoader   write and read a snapshot of the whole store
 *   BPlusTree         a map without history: seek, put, append, remove
 *     TreePath        the path from the root to an entry; follows ascending keys without a search
 *     TreeBalance     splits and merges of pages
 *     TreeSummaries   the number of entries below each page, and the extremes of their revisions
 *     page/           the pages and their memory
 *   FrozenTree        a snapshot of the contents, for another thread
 *   TreeCursor        iterates over the entries in order
 *   StoreHash         hash of the whole contents
 * </pre>
 *
 * <p>Threading: one thread changes and reads the map. One other thread can read a snapshot ({@link io.balsa.kv.store.FrozenStore}). While
 * the snapshot is open, a page is copied before its first change. Without a snapshot, this copy-on-write costs only one comparison per page
 * write. The map allocates nothing on the heap once it has enough pages for its contents.
 */
@NullMarked
package io.balsa.kv.store;

import org.jspecify.annotations.NullMarked;
