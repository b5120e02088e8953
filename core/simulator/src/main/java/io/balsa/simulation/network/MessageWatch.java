package io.balsa.simulation.network;

/** Observes all messages between nodes. Ownership: messages are borrowed for the call. */
public interface MessageWatch {
    /** A node has sent a message; it may still be lost. */
    void onSend(SimMessage message);

    /** A message that has already arrived will arrive again. */
    void onEcho(SimMessage message);

    /** A node handles a message. */
    void onDeliver(SimMessage message);

    /** A message was lost. */
    void onLose(SimMessage message, String reason);

    /** The receiver rejected a message as damaged or meaningless. Nodes must never send such messages. */
    void onRefused(SimMessage message);
}
