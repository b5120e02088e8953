package io.balsa.tls;

/** Whether a node or a client uses TLS for the connections that it opens and accepts. */
public enum TlsMode {
    /** Only plain connections. */
    OFF,
    /**
     * Accepts both plain and TLS connections. Opens connections with TLS, but falls back to a plain connection if the other side does not use
     * TLS. With this mode, a running cluster can switch from plain connections to TLS, or back. This mode does not protect against
     * attackers.
     */
    OPTIONAL,
    /** Only connections with TLS. */
    REQUIRED
}
