package io.balsa.ranges.keeper;

import io.balsa.ranges.range.Range;

/**
 * When a range splits and merges.
 *
 * @param splitBytes size above which a range splits
 * @param splitRate requests per second above which a range splits, if they last for a third of {@code quietNs}
 * @param quietNs a small range merges if it had less than a twentieth of that rate for this long
 */
public record KeeperRules(long splitBytes, long splitRate, long quietNs) {
    /** Far below the size of a split, so that a new half does not merge again. */
    long mergeBytes() {
        return Math.min(Range.MAX_MERGE_BYTES, splitBytes / 8);
    }
}
