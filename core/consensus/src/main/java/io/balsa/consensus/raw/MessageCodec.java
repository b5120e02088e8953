package io.balsa.consensus.raw;

/** A wire format for a transport. The module {@code balsa-protobuf} has those of raft-rs and etcd. */
public interface MessageCodec {
    /** Returns bytes from which {@link #decode} creates an equal message. */
    byte[] encode(Message message);

    /**
     * Returns the message in the bytes.
     *
     * @throws IllegalArgumentException if the bytes are not a message
     */
    Message decode(byte[] bytes);
}
