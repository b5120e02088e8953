package io.balsa.ranges;

import io.balsa.client.ClientException;

/** A key, a value or a transaction exceeds a limit of the {@link RangeStore}. Nothing was written, and a repetition would fail, too. */
public final class LimitExceededException extends ClientException {
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message names the limit. */
    public LimitExceededException(final String message) {
        super(message);
    }
}
