package io.balsa.compare.fork;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Finds names that are similar to a misspelled one. */
final class NearNames {
    private static final int MOST = 5;

    /** Two names are similar if at most this fraction of their letters differs. */
    private static final double LARGEST_SHARE = 0.4;

    private NearNames() {}

    /** Returns similar names, the most similar first. */
    static List<String> of(final String wanted, final Collection<String> names) {
        return names.stream()
                .distinct()
                .filter(name -> distance(wanted, name) <= LARGEST_SHARE)
                .sorted(Comparator.comparingDouble((String name) -> distance(wanted, name))
                        .thenComparing(Comparator.naturalOrder()))
                .limit(MOST)
                .toList();
    }

    /**
     * Returns the share of letters that differ. The share is computed for the whole names, for their class parts, and for their method
     * parts. The smallest of the three is returned.
     */
    private static double distance(final String wanted, final String name) {
        final String one = wanted.toLowerCase(Locale.ROOT);
        final String other = name.toLowerCase(Locale.ROOT);
        final int dot = other.lastIndexOf('.');
        final int typeDot = one.lastIndexOf('.');
        final double whole = share(one, other);
        final double type = share(typeDot < 0 ? one : one.substring(0, typeDot), other.substring(0, Math.max(0, dot)));
        final double method = typeDot < 0 ? share(one, other.substring(dot + 1)) : 1;
        return Math.min(whole, Math.min(type, method));
    }

    private static double share(final String one, final String other) {
        return edits(one, other) / (double) Math.max(1, Math.max(one.length(), other.length()));
    }

    /** Returns the Levenshtein distance: how many letters must be added, removed or replaced. */
    private static int edits(final String one, final String other) {
        int[] row = new int[other.length() + 1];
        for (int i = 0; i <= other.length(); i++) {
            row[i] = i;
        }
        for (int i = 1; i <= one.length(); i++) {
            final int[] next = new int[other.length() + 1];
            next[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                final int replaced = row[j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                next[j] = Math.min(replaced, 1 + Math.min(row[j], next[j - 1]));
            }
            row = next;
        }
        return row[other.length()];
    }
}
