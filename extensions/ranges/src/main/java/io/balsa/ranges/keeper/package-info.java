/**
 * Splits and merges ranges, deletes old versions, and completes what failed clients have left.
 *
 * <pre>
 *   Keeper       one per host; finds the work
 *   RangeWatch   decides what one range needs
 *   Chores       does it
 * </pre>
 */
@NullMarked
package io.balsa.ranges.keeper;

import org.jspecify.annotations.NullMarked;
