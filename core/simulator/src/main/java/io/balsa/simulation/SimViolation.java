package io.balsa.simulation;

import java.util.Locale;

/** A property was violated. */
public final class SimViolation extends AssertionError {
    /** Property for unexpected exceptions, so that the seed is reported and the run can be repeated. */
    static final String SIMULATOR = "the simulator goes on";

    private static final long serialVersionUID = 1L;

    private final String property;
    private final String text;

    public SimViolation(final String property, final String text) {
        super(property + " does not hold: " + text);
        this.property = property;
        this.text = text;
    }

    public SimViolation(final String property, final String text, final Throwable cause) {
        this(property, text);
        initCause(cause);
    }

    /** Throws a violation if a property does not hold; {@code details} is a format string for the facts found. */
    public static void require(
            final boolean holds, final String property, final String details, final Object... values) {
        if (!holds) {
            throw new SimViolation(property, String.format(Locale.ROOT, details, values));
        }
    }

    public String property() {
        return property;
    }

    public String text() {
        return text;
    }

    /** An exception that is not a violation was thrown. Convert it, so that the seed is reported. */
    public static SimViolation unexpected(final Throwable thrown) {
        return new SimViolation(SIMULATOR, "it ends with " + thrown, thrown);
    }
}
