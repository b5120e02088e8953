package io.balsa.gateway.port;

import io.balsa.codec.sbe.client.StatusReplyEncoder;

/**
 * Provides the status of the node for clients.
 *
 * <p>Threading: called on the gateway's thread.
 */
@FunctionalInterface
public interface StatusSource {
    /**
     * Sets all fields of the reply except {@code correlationId}, {@code clusterId} and {@code nodeId}, which the gateway has set.
     * {@code dataDirectory} must be set last, because it has a variable length.
     *
     * @param reply the reply to fill; borrowed until the method returns
     */
    void fill(StatusReplyEncoder reply);

    /** Returns the random number that identifies the node's log (its origin). Returns 0 if that number is not known. */
    default long logOrigin() {
        return 0;
    }
}
