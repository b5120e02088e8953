package io.balsa.tls;

import java.nio.channels.SelectableChannel;

/** A channel that wraps a channel of another provider. */
interface TlsChannel {
    /** Returns the wrapped channel. */
    SelectableChannel inner();

    /** Called after the registration with a selector. */
    void onRegistered(TlsKey key);

    /** Translates the owner's interest set into the interest set of the inner channel. */
    int innerInterest(int interest);

    /** The inner channel is ready. Returns which of the owner's requested operations are now possible. */
    int onReady(int innerReady, int interest);

    /** Returns whether bytes can be read without the inner channel. */
    boolean hasUnread();
}
