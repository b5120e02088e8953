package io.balsa.gateway.ring;

import org.agrona.DirectBuffer;

/** Receives the records of an {@link IngressRing} that many groups share. Ownership: buffers are borrowed. */
@FunctionalInterface
public interface IngressRouter {
    /**
     * Receives a request. {@link IngressRing#deliver} decodes it. The record starts with the connection id, as a little-endian long.
     *
     * @return false to leave the request at the head of the ring, where it delays all groups
     */
    boolean onRecord(int groupId, long connectionId, int type, DirectBuffer buffer, int offset, int length);
}
