package io.balsa.ranges.client;

import io.balsa.client.ClientException;

/** A failure that has changed nothing, and that another attempt may not meet. */
final class Hindrance extends ClientException {
    private static final long serialVersionUID = 1;

    enum Kind {
        /** A range no longer has the version that was asked for. */
        TOO_OLD("it was too old"),

        /** An attempt has passed its time without waiting for the store. Its process may have paused. */
        SLOW("it took too long"),

        /** An attempt has passed its time while it waited for the store. */
        STALLED("the store answered late"),

        /** A group has not taken a request in time, although it answers others. */
        OVERLOADED("the store is overloaded");

        final String reason;

        Kind(final String reason) {
            this.reason = reason;
        }
    }

    final Kind kind;

    Hindrance(final Kind kind, final String message) {
        super(message);
        this.kind = kind;
    }

    static Hindrance tooOld(final long version) {
        return new Hindrance(
                Kind.TOO_OLD,
                "the version is no longer stored: version=" + version
                        + "; an operator has ended its snapshot, or the client was cut off or paused, so read again");
    }

    static boolean is(final Throwable error, final Kind kind) {
        return error instanceof Hindrance hindrance && hindrance.kind == kind;
    }
}
