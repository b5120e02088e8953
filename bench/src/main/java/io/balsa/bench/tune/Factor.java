package io.balsa.bench.tune;

import java.util.List;

/**
 * A setting with more than one possible value.
 *
 * @param name the keys of the node settings, or the subject of the JVM flags
 * @param meaning short description
 * @param flags regular expression for the JVM flags that a new value of this factor replaces; empty for none
 * @param before the value in the profile, as text for display
 * @param alternatives other values, at least one, the most promising first
 */
record Factor(String name, String meaning, String flags, String before, List<Level> alternatives) {
    /** Joins the keys in the name of a factor that has several. */
    static final String AND = " and ";

    boolean isFlag() {
        return !flags.isEmpty();
    }
}
