/**
 * A range: the group that has the versions and the locks of a span of keys.
 *
 * <pre>
 *   Range        the rules, which RocksRange runs in RocksDB; its {@link io.balsa.ranges.range.Head} has the bounds, the horizon and the sizes
 *   Layout       the rows in the database
 *   Versions     reads, writes and deletes them
 *   Locks        the prepared attempts, and the claims of calls that keep losing
 *   PageReader   joins rows and locks for a read
 *   Reshaping    splits and merges
 *   Load         how busy the range is, and where
 * </pre>
 */
@NullMarked
package io.balsa.ranges.range;

import org.jspecify.annotations.NullMarked;
