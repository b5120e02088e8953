package io.balsa.tls;

import java.nio.channels.SelectableChannel;

/**
 * A channel that wraps an inner channel, which comes from another {@code SelectorProvider}. In these comments, "owner" means the code that
 * uses the wrapping channel.
 */
interface TlsChannel {
    /** Returns the wrapped channel. */
    SelectableChannel inner();

    /** Called after the registration with a selector. */
    void onRegistered(TlsKey key);

    /** Translates the owner's interest set into the interest set of the inner channel. */
    int innerInterest(int interest);

    /** Called when the inner channel is ready. Returns which of the owner's requested operations are now possible. */
    int onReady(int innerReady, int interest);

    /** Returns whether bytes are already buffered, so that they can be read even if the inner channel is not ready. */
    boolean hasUnread();
}
