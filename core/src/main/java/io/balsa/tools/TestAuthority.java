package io.balsa.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.disk.OwnerOnly;
import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * An authority that issues certificates for a cluster on one machine, with the keytool of the JDK. The authority's private key is in the
 * same folder as the certificates, so use this class only for tests and trials.
 *
 * <pre>
 *   FOLDER/authority.p12   keys and certificates of the authority and of all nodes and clients
 *   FOLDER/authority.pem   certificate of the authority, for tls.authorities
 *   FOLDER/NAME.pem        certificate of a node or client, for tls.certificate
 *   FOLDER/NAME.key        its private key, for tls.key
 * </pre>
 *
 * <p>Threading: one thread.
 */
public final class TestAuthority {
    private static final String AUTHORITY = "authority";
    /** This password is not secret; it exists only because keytool requires one. File permissions protect the private keys. */
    private static final String PASSWORD = "balsa-test";

    private final Path folder;

    /**
     * Uses the authority in a folder, or creates it.
     *
     * @throws ClusterException when the folder cannot be written, or this Java installation has no keytool
     */
    public TestAuthority(final Path folder) {
        this.folder = folder;
        try {
            if (!Files.isDirectory(folder)) {
                OwnerOnly.createDirectories(folder);
            }
            if (!Files.exists(authorities())) {
                createKeyStore();
                generate(AUTHORITY, List.of("-dname", "CN=Balsa test authority", "-ext", "bc:c", "-validity", "3650"));
                export(AUTHORITY, authorities());
            }
        } catch (final IOException | GeneralSecurityException e) {
            throw failure(e);
        }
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
        try {
            if (!Files.exists(certificate)) {
                final List<String> all = new ArrayList<>(List.of("-signer", AUTHORITY, "-dname", "CN=" + name));
                if (!List.of(options).contains("-validity")) {
                    all.addAll(List.of("-validity", "3650"));
                }
                all.addAll(List.of(options));
                generate(name, all);
                try (OutputStream out = OwnerOnly.replace(key)) {
                    out.write(pem(
                            "PRIVATE KEY",
                            load().getKey(name, PASSWORD.toCharArray()).getEncoded()));
                }
                export(name, certificate);
            }
        } catch (final IOException | GeneralSecurityException e) {
            throw failure(e);
        }
        return TlsConfig.ofFiles(mode, certificate, key, authorities());
    }

    /** Returns the file with the certificate of the authority. */
    public Path authorities() {
        return folder.resolve(AUTHORITY + ".pem");
    }

    private Path keyStore() {
        return folder.resolve(AUTHORITY + ".p12");
    }

    /** Creates the empty file for keytool, which would create it readable for all users. */
    private void createKeyStore() throws IOException, GeneralSecurityException {
        final KeyStore empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        try (OutputStream out = OwnerOnly.replace(keyStore())) {
            empty.store(out, PASSWORD.toCharArray());
        }
    }

    private KeyStore load() throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(keyStore().toFile(), PASSWORD.toCharArray());
    }

    private void export(final String name, final Path file) throws IOException, GeneralSecurityException {
        Files.write(file, pem("CERTIFICATE", load().getCertificate(name).getEncoded()));
    }

    private static byte[] pem(final String type, final byte[] bytes) {
        final String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return ("-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n").getBytes(UTF_8);
    }

    private void generate(final String name, final List<String> options) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-genkeypair",
                "-alias",
                name,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                keyStore().toString()));
        command.addAll(options);
        final Process process =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.waitFor() != 0) {
                throw new IOException("keytool failed: " + output.strip());
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while keytool was running", e);
        }
    }

    private ClusterException failure(final Exception cause) {
        return new ClusterException(
                "cannot create test certificates: folder=" + folder + ", cause=" + cause
                        + "; this needs the keytool of Java 25 or later, and a writable folder",
                cause);
    }
}
