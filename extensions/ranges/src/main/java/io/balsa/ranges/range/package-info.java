/**
 * A range: the group that has the versions and the locks of a span of keys.
 *
 * <pre>
 *   Range        the rules, which RocksRange runs in RocksDB; its {@link io.balsa.ranges.range.Head} has the bounds, the horizon and the sizes
 *   Layout       the rows in the database, which Rows reads, writes and deletes
 *   DeletedRows  a filter that spares a new key the lookup among the deleted ones
 *   Versions     the values of keys at each version: from the rows, the Clears that are not deleted yet, and the RecentValues on the heap
 *   Scan         passes the keys that have a value, and the RecentKeys that were deleted
 *   Locks        the prepared attempts, and the claims of calls that keep losing
 *   PageReader   joins rows and locks for a read
 *   Reshaping    splits and merges
 *   Demand       what a command needs of the disk, and of the host's LockHeap
 *   Load         how busy the range is, and where
 * </pre>
 */
@NullMarked
package io.balsa.ranges.range;

import org.jspecify.annotations.NullMarked;
