package io.balsa.peers.jraft;

import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Creates the requests of a client, and checks the answers. Threading: any thread. */
interface Requests {
    /** Returns a new array, because JRaft's client keeps the bytes until it has sent them. */
    byte[] request(long tag);

    /** Returns what is wrong with an answer, or null. */
    @Nullable
    String failure(long tag, DirectBuffer answer);
}
