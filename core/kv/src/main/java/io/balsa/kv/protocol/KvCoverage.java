package io.balsa.kv.protocol;

import io.balsa.kv.KvRange;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether several ranges together cover a given range. Threading: stateless. */
public final class KvCoverage {
    private KvCoverage() {}

    public static boolean covers(final List<KvRange> allowed, final KvRange wanted) {
        byte[] from = wanted.from();
        final byte[] end = end(wanted);
        while (true) {
            final byte[] covered = coveredTo(allowed, from);
            if (covered == null) {
                return false;
            }
            if (covered.length == 0 || (end.length > 0 && Arrays.compareUnsigned(covered, end) >= 0)) {
                return true;
            }
            from = covered;
        }
    }

    /**
     * Returns the highest end of all ranges that contain a key. The result is an empty array if one of these ranges has no upper bound, and
     * null if no range contains the key.
     */
    public static byte @Nullable [] coveredTo(final List<KvRange> allowed, final byte[] from) {
        byte[] furthest = null;
        for (final KvRange range : allowed) {
            if (range.contains(from)) {
                final byte[] end = end(range);
                if (end.length == 0) {
                    return end;
                }
                furthest = furthest == null || Arrays.compareUnsigned(end, furthest) > 0 ? end : furthest;
            }
        }
        return furthest;
    }

    /** Returns the first key after a range, empty if there is no upper bound. */
    public static byte[] end(final KvRange range) {
        return range.isOneKey() ? Arrays.copyOf(range.from(), range.from().length + 1) : range.to();
    }
}
