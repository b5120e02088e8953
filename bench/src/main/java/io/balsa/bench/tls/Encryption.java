package io.balsa.bench.tls;

/** How all connections of a cluster and of its client are encrypted. */
public enum Encryption {
    /** No encryption. */
    PLAIN("plain"),
    /** TLS 1.3 with the provider of the JDK. */
    JDK("TLS, JDK"),
    /** TLS 1.3 with {@link Conscrypt}. */
    CONSCRYPT("TLS, Conscrypt");

    private final String label;

    Encryption(final String label) {
        this.label = label;
    }

    /** Returns the name that tables show. */
    public String label() {
        return label;
    }
}
