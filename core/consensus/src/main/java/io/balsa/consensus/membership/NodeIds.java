package io.balsa.consensus.membership;

/**
 * Sets of node ids. They are sorted arrays of unsigned numbers without duplicates, usually small, and never change.
 *
 * <p>Threading: stateless.
 */
final class NodeIds {
    static final long[] NONE = {};

    private NodeIds() {}

    /**
     * Returns a set of the given ids, which may be in any order.
     *
     * @param what description of the ids for error messages
     * @throws IllegalArgumentException if an id is 0 or a duplicate
     */
    static long[] of(final String what, final long... ids) {
        long[] set = NONE;
        for (final long id : ids) {
            if (id == 0) {
                throw new IllegalArgumentException("node id out of range: " + what + "=" + id + ", min=1");
            }
            if (contains(set, id)) {
                throw new IllegalArgumentException("node id given twice: " + what + "=" + Long.toUnsignedString(id));
            }
            set = with(set, id);
        }
        return set;
    }

    /** Converts ids of the small kind, which must not be negative. */
    static long[] widened(final String what, final int... ids) {
        final long[] wide = new long[ids.length];
        for (int i = 0; i < ids.length; i++) {
            if (ids[i] < 0) {
                throw new IllegalArgumentException("node id out of range: " + what + "=" + ids[i] + ", min=1");
            }
            wide[i] = ids[i];
        }
        return wide;
    }

    static int[] narrowed(final long[] ids) {
        final int[] small = new int[ids.length];
        for (int i = 0; i < ids.length; i++) {
            small[i] = Membership.smallId(ids[i]);
        }
        return small;
    }

    static boolean contains(final long[] set, final long id) {
        return search(set, id) >= 0;
    }

    /**
     * Returns the position of an id in the set. If the set does not contain it, returns {@code -1 - p}, where {@code p} is the position at
     * which it would be inserted.
     */
    static int search(final long[] set, final long id) {
        // Try position id - 1 first: ids are usually numbered from 1, and this lookup happens for each message.
        final int likely = (int) id - 1;
        if (likely >= 0 && likely < set.length && set[likely] == id) {
            return likely;
        }
        int low = 0;
        int high = set.length - 1;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            if (Long.compareUnsigned(set[middle], id) < 0) {
                low = middle + 1;
            } else if (set[middle] != id) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return -1 - low;
    }

    static long[] with(final long[] set, final long id) {
        final int position = search(set, id);
        if (position >= 0) {
            return set;
        }
        final int insertAt = -1 - position;
        final long[] result = new long[set.length + 1];
        System.arraycopy(set, 0, result, 0, insertAt);
        result[insertAt] = id;
        System.arraycopy(set, insertAt, result, insertAt + 1, set.length - insertAt);
        return result;
    }

    static long[] without(final long[] set, final long id) {
        final int position = search(set, id);
        if (position < 0) {
            return set;
        }
        final long[] result = new long[set.length - 1];
        System.arraycopy(set, 0, result, 0, position);
        System.arraycopy(set, position + 1, result, position, result.length - position);
        return result;
    }

    static long[] union(final long[] left, final long[] right) {
        long[] result = left;
        for (final long id : right) {
            result = with(result, id);
        }
        return result;
    }

    /** Returns the number of ids that are in both sets. */
    static int sharedCount(final long[] left, final long[] right) {
        int shared = 0;
        for (final long id : left) {
            if (contains(right, id)) {
                shared++;
            }
        }
        return shared;
    }

    /** Returns the ids that are in both sets. */
    static long[] shared(final long[] left, final long[] right) {
        long[] result = NONE;
        for (final long id : left) {
            result = contains(right, id) ? with(result, id) : result;
        }
        return result;
    }

    /** Returns the number of ids that are in exactly one of the two sets. */
    static int differenceCount(final long[] left, final long[] right) {
        return left.length + right.length - 2 * sharedCount(left, right);
    }

    static boolean same(final long[] left, final long[] right) {
        return differenceCount(left, right) == 0;
    }

    static int hash(final long[] set) {
        int hash = 1;
        for (final long id : set) {
            hash = 31 * hash + Long.hashCode(id);
        }
        return hash;
    }

    /** Appends the ids in the form {@code (1 2 3)}. */
    static void print(final long[] set, final StringBuilder out) {
        out.append('(');
        for (int i = 0; i < set.length; i++) {
            if (i > 0) {
                out.append(' ');
            }
            out.append(Long.toUnsignedString(set[i]));
        }
        out.append(')');
    }
}
