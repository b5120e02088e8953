package io.balsa.log;

import org.agrona.DirectBuffer;

/** Receives the entries of a segment, in order. */
@FunctionalInterface
public interface EntryConsumer {
    /**
     * Receives a complete entry.
     *
     * @param type an {@link io.balsa.codec.EntryType} code
     * @param frameOffset offset of its frame in {@code buffer}, which holds the file and is borrowed for the call
     * @param payloadLength length of the payload in bytes
     */
    void onEntry(long index, long term, int type, DirectBuffer buffer, int frameOffset, int payloadLength);
}
