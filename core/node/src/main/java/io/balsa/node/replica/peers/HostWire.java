package io.balsa.node.replica.peers;

/** The way of a call or an answer to another host. Threading: the first loop. */
public interface HostWire {
    /** Returns whether a host is connected, and the loop that answers calls has not fallen silent. */
    boolean reaches(int hostId);

    /** Sends a message, unless the queue is full or the host is not connected. */
    void send(int hostId, long callId, int status, byte[] body);
}
