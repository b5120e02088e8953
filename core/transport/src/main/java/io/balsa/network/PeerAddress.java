package io.balsa.network;

/**
 * The address at which the other members reach a member.
 *
 * @param nodeId id of the member, 1 or higher
 * @param host host name or IP address; a name is resolved again for every connection
 * @param port its port for other members, 1 to 65535
 */
public record PeerAddress(int nodeId, String host, int port) {
    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if a value is out of range; the message names it
     */
    public PeerAddress {
        if (nodeId < 1) {
            throw new IllegalArgumentException("node id out of range: nodeId=" + nodeId + "; node ids start at 1");
        }
        if (host.isBlank()) {
            throw new IllegalArgumentException("the host is empty: nodeId=" + nodeId);
        }
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException(
                    "port out of range: nodeId=" + nodeId + ", port=" + port + "; ports are 1 to 65535");
        }
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
