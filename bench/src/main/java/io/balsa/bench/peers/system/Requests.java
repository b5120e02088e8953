package io.balsa.bench.peers.system;

import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Creates the requests of a client, and checks the answers. */
public interface Requests {
    /** Returns the bytes of a request. The array may be reused only if the client copies it at once, as Balsa's does. */
    byte[] request(long tag);

    /** Returns whether a request only reads. */
    default boolean isQuery(final byte[] request) {
        return false;
    }

    /** Returns what is wrong with an answer, or null. Any thread may call this. */
    @Nullable
    String failure(long tag, DirectBuffer answer);
}
