package io.balsa.compare.platform;

import java.util.Collection;
import java.util.stream.Collectors;

/** Lists names in a message. */
public final class Names {
    private static final int TOLD = 8;

    private Names() {}

    /** Returns the first names, and the number of the others. */
    public static String few(final Collection<String> names) {
        return names.stream().limit(TOLD).collect(Collectors.joining(", "))
                + (names.size() > TOLD ? " and " + (names.size() - TOLD) + " more" : "");
    }
}
