package io.balsa.ranges.protocol;

/**
 * A split or a merge that the register has recorded. A range takes part in one change at a time.
 *
 * @param id higher for each later change, so a range recognizes a repeated step
 * @param key the start of the right range
 * @param leftGroupId the range that splits, or that takes the keys of the other
 * @param rightGroupId the new range, or the range that ends
 */
public record Change(long id, boolean isSplit, Key key, int leftGroupId, int rightGroupId) {
    public static Change read(final In in) {
        return new Change(in.number(), in.flag(), in.key(), in.integer(), in.integer());
    }

    public Out writeTo(final Out out) {
        return out.number(id).flag(isSplit).key(key).number(leftGroupId).number(rightGroupId);
    }

    @Override
    public String toString() {
        return isSplit
                ? "split of range " + leftGroupId + " into range " + rightGroupId
                : "merge of range " + rightGroupId + " into range " + leftGroupId;
    }
}
