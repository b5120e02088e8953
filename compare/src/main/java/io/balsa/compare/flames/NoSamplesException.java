package io.balsa.compare.flames;

import java.io.IOException;

/** There were no samples, because the event did not happen. For example, a program that does not allocate has no allocation samples. */
public final class NoSamplesException extends IOException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. Its message says what to do. */
    NoSamplesException(final String profiled, final ProfileEvent event) {
        super("no samples: profiled=" + profiled + ", event=" + event.word()
                + "; the event did not happen, or the time was too short: use another --event, or more --seconds");
    }
}
