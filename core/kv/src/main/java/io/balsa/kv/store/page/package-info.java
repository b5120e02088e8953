/**
 * The pages of the store and their memory. This package knows no trees.
 *
 * <pre>
 *   SlottedPage     search, insert, remove within one page
 *   ValueChain      values too large for a leaf
 *   PageArena       allocates pages, identified by number
 *   FramePool       the memory of all pages, in large chunks
 *   FrozenPages     the pages of a snapshot, which the arena copies before it changes them
 * </pre>
 */
@NullMarked
package io.balsa.kv.store.page;

import org.jspecify.annotations.NullMarked;
