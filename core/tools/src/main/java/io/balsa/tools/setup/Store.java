package io.balsa.tools.setup;

/** What differs between the machines of the two stores. Their files have different names, so that both fit into {@code /etc/balsa}. */
public enum Store {
    /** Nodes of the key-value store. */
    KEY_VALUE("node", "authorities.pem", 7400, "/var/lib/balsa", "cluster"),
    /** Hosts of the range store. */
    RANGES("ranges", "ranges-authorities.pem", 7600, "/var/lib/balsa-ranges", "ranges");

    /** Name of the settings, the certificate and the key, without the extension. */
    final String fileName;

    final String authoritiesFile;
    /** The default client port is the next one. */
    final int peerPort;

    final String dataDirectory;
    /** The verb of {@code balsa} that reaches the store. */
    final String verb;

    Store(
            final String fileName,
            final String authoritiesFile,
            final int peerPort,
            final String dataDirectory,
            final String verb) {
        this.fileName = fileName;
        this.authoritiesFile = authoritiesFile;
        this.peerPort = peerPort;
        this.dataDirectory = dataDirectory;
        this.verb = verb;
    }
}
