package io.balsa.rig;

/** A {@link Child} has ended by itself, or has not answered or ended in time. */
public final class ChildFailure extends IllegalStateException {
    ChildFailure(final String message) {
        super(message);
    }
}
