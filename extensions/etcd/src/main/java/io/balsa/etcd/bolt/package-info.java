/**
 * Reads and writes files of bbolt, the database in which etcd stores its data. The files have version 2 of its format.
 * {@link io.balsa.etcd.bolt.EntrySorter} brings entries into the order that a bucket needs. A written file has this layout:
 *
 * <pre>
 *   page 0, 1   meta pages: where the buckets are, and how many pages there are
 *   page 2      list of free pages, always empty
 *   page 3 ...  for each bucket a B+tree, in which each page comes after its children
 *   last page   names of the buckets, with the roots of their trees
 * </pre>
 *
 * <p>Each page starts with a header. It contains the page number (8 bytes), the kind (2), the number of elements (2), and the number of
 * overflow pages (4). The headers of the elements follow, and then their contents. All numbers are little endian.
 */
@NullMarked
package io.balsa.etcd.bolt;

import org.jspecify.annotations.NullMarked;
