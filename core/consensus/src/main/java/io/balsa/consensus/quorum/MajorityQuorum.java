package io.balsa.consensus.quorum;

/**
 * Computes majority decisions for one set of voters. A majority is more than half of the voters (Raft paper, sections 5.2 and 5.3).
 *
 * <p>An empty set of voters always counts as agreeing. The outgoing half of a {@link JointQuorum} is empty if the membership is not joint.
 * A cluster always has voters, because {@link io.balsa.consensus.membership.MembershipChanger} never removes all of them.
 *
 * <p>Threading: stateless. Ownership: arrays are borrowed for the call.
 */
public final class MajorityQuorum {
    private MajorityQuorum() {}

    /**
     * Returns the number of voters in a majority.
     *
     * @param voters number of all voters, at least 0
     */
    public static int size(final int voters) {
        return voters / 2 + 1;
    }

    /**
     * Returns the highest index that a majority has reached, or {@link Long#MAX_VALUE} if there are no voters.
     *
     * <p>This is the lower median: the highest value that a majority of the values reaches or exceeds. For the usual numbers of
     * voters, it is found with a fixed sequence of minimum and maximum operations. For other numbers, the values are sorted.
     *
     * @param indexes the first {@code count} elements hold one index per voter. An index is never negative, and is 0 if not known. The
     *     method may reorder these elements
     * @param count number of voters, from 0 to {@code indexes.length}
     */
    public static long committedIndex(final long[] indexes, final int count) {
        return switch (count) {
            case 0 -> Long.MAX_VALUE;
            case 1 -> indexes[0];
            case 2 -> Math.min(indexes[0], indexes[1]);
            case 3 -> medianOf3(indexes[0], indexes[1], indexes[2]);
            case 5 -> medianOf5(indexes[0], indexes[1], indexes[2], indexes[3], indexes[4]);
            case 7 -> medianOf7(indexes);
            default -> {
                sort(indexes, count);
                yield indexes[count - size(count)];
            }
        };
    }

    /** Returns true if {@link #committedIndex} does not reorder its array when it is called with this {@code count}. */
    static boolean keepsOrder(final int count) {
        return count <= 3 || count == 5 || count == 7;
    }

    /**
     * Returns the state of an election. If there are no voters, the election counts as won.
     *
     * @param yes number of voters that granted their vote
     * @param no number of voters that rejected; {@code yes + no <= voters}
     */
    public static VoteResult vote(final int yes, final int no, final int voters) {
        if (voters == 0) {
            return VoteResult.WON;
        }
        final int quorum = size(voters);
        if (yes >= quorum) {
            return VoteResult.WON;
        }
        return voters - no >= quorum ? VoteResult.PENDING : VoteResult.LOST;
    }

    private static long medianOf3(final long a, final long b, final long c) {
        return higher(lower(a, b), lower(higher(a, b), c));
    }

    /**
     * Returns the median of five values. The lowest and the highest of the first four cannot be the median. So the result is the median of
     * the other three values.
     */
    private static long medianOf5(final long a, final long b, final long c, final long d, final long e) {
        return medianOf3(innerLow(a, b, c, d), innerHigh(a, b, c, d), e);
    }

    /**
     * Returns the median of seven values. The lowest and the highest of the first five cannot be the median. So the result is the median of
     * the five values that remain.
     */
    private static long medianOf7(final long[] v) {
        final long low = lower(lower(v[0], v[1]), lower(v[2], v[3]));
        final long high = higher(higher(v[0], v[1]), higher(v[2], v[3]));
        final long x = innerLow(v[0], v[1], v[2], v[3]);
        final long y = innerHigh(v[0], v[1], v[2], v[3]);
        final long z = higher(low, lower(v[4], high));
        return medianOf5(x, y, z, v[5], v[6]);
    }

    /** Returns one of the two middle values of the four arguments. {@link #innerHigh} returns the other one. */
    private static long innerLow(final long a, final long b, final long c, final long d) {
        return higher(lower(a, b), lower(c, d));
    }

    private static long innerHigh(final long a, final long b, final long c, final long d) {
        return lower(higher(a, b), higher(c, d));
    }

    /**
     * Returns the lower of two values. Neither value may be negative. The code uses no branch, because the processor could not
     * predict it.
     */
    private static long lower(final long a, final long b) {
        return b + belowZero(a - b);
    }

    private static long higher(final long a, final long b) {
        return a - belowZero(a - b);
    }

    /** Returns the difference if it is negative, otherwise 0. */
    private static long belowZero(final long difference) {
        return difference & (difference >> (Long.SIZE - 1));
    }

    /** Sorts the values in ascending order with an insertion sort. There are only a few values, and they are usually almost sorted. */
    private static void sort(final long[] values, final int count) {
        for (int i = 1; i < count; i++) {
            final long value = values[i];
            int position = i;
            while (position > 0 && values[position - 1] > value) {
                values[position] = values[position - 1];
                position--;
            }
            values[position] = value;
        }
    }
}
