package io.balsa.compare.comparison;

import java.io.IOException;

/** Thrown if saved results were measured on different hardware. */
public final class HardwareMismatchException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names both machines. */
    public HardwareMismatchException(final String message) {
        super(message);
    }
}
