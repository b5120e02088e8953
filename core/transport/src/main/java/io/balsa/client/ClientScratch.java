package io.balsa.client;

import io.balsa.client.connection.AddressCache;
import io.balsa.client.request.WaitTimes;
import io.balsa.codec.sbe.client.CommandReplyDecoder;
import org.agrona.concurrent.UnsafeBuffer;

/** What the thread of a client needs for any of its groups. Threading: that thread. */
final class ClientScratch {
    final CommandReplyDecoder commandReply = new CommandReplyDecoder();
    /** A view of the request that is being offered. */
    final UnsafeBuffer request = new UnsafeBuffer(new byte[0]);

    final WaitTimes waits = new WaitTimes();
    final AddressCache addresses = new AddressCache();
}
