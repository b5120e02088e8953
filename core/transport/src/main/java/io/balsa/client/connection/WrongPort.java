package io.balsa.client.connection;

/** The reason why a port cannot serve this client. The client detects it from the first bytes that it receives. */
public enum WrongPort {
    NEEDS_TLS("the node requires TLS, and this client has connected without it; set tls.mode"
            + " and the certificate files. For the scripts, put these settings in a file and"
            + " set BALSA_TLS to its path. In a program, use ClientConfig.Builder.tls"),
    FOR_NODES("this is the port for other nodes; use the client port, the last part of host:peerPort:clientPort");

    private final String text;

    WrongPort(final String text) {
        this.text = text;
    }

    /** Returns what is wrong, and what to do. */
    public String text() {
        return text;
    }

    /**
     * Returns whether another connection attempt would fail for the same reason. If the node requires TLS, a client with optional TLS can
     * still succeed, because it uses TLS in the next attempt.
     */
    public boolean isFinal(final boolean isClientPlain) {
        return this == FOR_NODES || isClientPlain;
    }
}
