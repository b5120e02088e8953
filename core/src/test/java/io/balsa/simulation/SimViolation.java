package io.balsa.simulation;

import java.util.Locale;

/** A property was violated. */
final class SimViolation extends AssertionError {
    static final String SIMULATOR = "the simulator goes on";

    private static final long serialVersionUID = 1L;

    private final String property;
    private final String text;

    SimViolation(final String property, final String text) {
        super(property + " does not hold: " + text);
        this.property = property;
        this.text = text;
    }

    SimViolation(final String property, final String text, final Throwable cause) {
        this(property, text);
        initCause(cause);
    }

    /** Throws a violation if a property does not hold; {@code details} is a format string for the facts found. */
    static void require(final boolean holds, final String property, final String details, final Object... values) {
        if (!holds) {
            throw new SimViolation(property, String.format(Locale.ROOT, details, values));
        }
    }

    String property() {
        return property;
    }

    String text() {
        return text;
    }

    /** An exception that is not a violation was thrown. Convert it, so that the seed is reported. */
    static SimViolation unexpected(final Throwable thrown) {
        return new SimViolation(SIMULATOR, "it ends with " + thrown, thrown);
    }
}
