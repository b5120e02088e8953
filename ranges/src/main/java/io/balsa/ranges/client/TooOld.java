package io.balsa.ranges.client;

import io.balsa.client.ClientException;

/** A range no longer has the version that was asked for. */
final class TooOld extends ClientException {
    private static final long serialVersionUID = 1;

    TooOld(final long version) {
        super("the version is no longer stored: version=" + version
                + "; the client was cut off or paused, or a host's clock has jumped, so read again");
    }
}
