package io.balsa.tools;

import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An {@link Authority} for a cluster on one machine. Its private key is in the same folder as all certificates, so use this class only for
 * tests and trials.
 *
 * <pre>
 *   FOLDER/NAME.pem        certificate of a node or client, for tls.certificate
 *   FOLDER/NAME.key        its private key, for tls.key
 * </pre>
 *
 * <p>Threading: one thread.
 */
public final class TestAuthority {
    private static final List<String> VALIDITY = List.of("-validity", "3650");

    private final Path folder;
    private final Authority authority;

    /**
     * Uses the authority in a folder, or creates it.
     *
     * @throws ClusterException when the folder cannot be written, or this Java installation has no keytool
     */
    public TestAuthority(final Path folder) {
        this.folder = folder;
        authority = new Authority(folder);
        authority.createIfMissing("Balsa test authority", VALIDITY);
    }

    /** Issues the certificate of a node, unless it exists. Returns the node's TLS settings. */
    public TlsConfig node(final TlsMode mode, final long clusterId, final int nodeId) {
        return issue(mode, "node-" + nodeId, "-ext", "san=uri:" + NodeCertificate.name(clusterId, nodeId));
    }

    /** Issues the certificate of a client, unless it exists. Returns the client's TLS settings. */
    public TlsConfig client(final TlsMode mode) {
        return issue(mode, "client");
    }

    /**
     * Issues a certificate, unless it exists, and returns the TLS settings that use this certificate.
     *
     * @param name name of the files, and common name in the certificate
     * @param options further options for {@code keytool -genkeypair}
     */
    public TlsConfig issue(final TlsMode mode, final String name, final String... options) {
        final Path certificate = folder.resolve(name + ".pem");
        final Path key = folder.resolve(name + ".key");
        if (!Files.exists(certificate)) {
            final List<String> all = new ArrayList<>(List.of(options));
            if (!all.contains(VALIDITY.getFirst())) {
                all.addAll(VALIDITY);
            }
            authority.issue(name, all, certificate, key);
        }
        return TlsConfig.ofFiles(mode, certificate, key, authorities());
    }

    /** Returns the file with the certificate of the authority. */
    public Path authorities() {
        return authority.certificateFile();
    }
}
