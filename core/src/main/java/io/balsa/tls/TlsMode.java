package io.balsa.tls;

/** Which connections a node or a client opens and accepts. */
public enum TlsMode {
    /** Only plain connections. */
    OFF,
    /**
     * Accepts both kinds. Opens connections with TLS, or plain ones if the other side does not use TLS. With this mode, a running cluster
     * can switch from plain connections to TLS, or back. It does not protect from attackers.
     */
    OPTIONAL,
    /** Only connections with TLS. */
    REQUIRED
}
