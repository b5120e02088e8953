package io.balsa.apply;

/** Lets the tests of other packages create a {@link Split}. */
public final class TestSplits {
    private TestSplits() {}

    /** Returns a split whose state must not be taken. */
    public static Split withoutState(final int groupId) {
        return new Split(groupId, head -> head, null, null, null);
    }
}
