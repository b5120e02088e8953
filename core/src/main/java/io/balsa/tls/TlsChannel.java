package io.balsa.tls;

import java.nio.channels.SelectableChannel;

/** A channel that wraps a channel of another provider. */
interface TlsChannel {
    /** Returns the channel that is used. */
    SelectableChannel inner();

    /** Called after the registration with a selector. */
    void onRegistered(TlsKey key);

    /** Returns the operations that the inner channel must wait for, so that the given ones become possible. */
    int innerInterest(int interest);

    /** The inner channel is ready. Returns the operations that are possible now, among those the owner waits for. */
    int onReady(int innerReady, int interest);

    /** Returns whether bytes can be read without the inner channel. */
    boolean hasUnread();
}
