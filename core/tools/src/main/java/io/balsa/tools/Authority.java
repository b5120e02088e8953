package io.balsa.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.disk.FileDisk;
import io.balsa.disk.OwnerOnly;
import io.balsa.disk.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A certificate authority in a folder. It issues certificates with the keytool of Java, and keeps no key but its own.
 *
 * <pre>
 *   FOLDER/authority.p12   private key and certificate of the authority
 *   FOLDER/authority.pem   its certificate, for tls.authorities
 * </pre>
 *
 * <p>Threading: one thread.
 */
public final class Authority {
    private static final String OWN_ALIAS = "authority";
    /** Not a secret: keytool requires a password. The modes of the files protect the private keys. */
    private static final String PASSWORD = "balsa-test";

    private final Path folder;

    /** Names the folder; {@link #createIfMissing} writes to it. */
    public Authority(final Path folder) {
        this.folder = folder;
    }

    /** Returns whether the folder has the authority's private key. */
    public boolean exists() {
        return Files.exists(keyFile());
    }

    /** Returns the file with the authority's certificate. */
    public Path certificateFile() {
        return folder.resolve(OWN_ALIAS + ".pem");
    }

    private Path keyFile() {
        return folder.resolve(OWN_ALIAS + ".p12");
    }

    /**
     * Creates the authority. An existing key always stays.
     *
     * @param options further options for {@code keytool -genkeypair}
     * @throws ClusterException when the folder cannot be written, or this Java has no keytool
     */
    public void createIfMissing(final String commonName, final List<String> options) {
        try {
            OwnerOnly.createDirectories(folder);
            if (!exists()) {
                final KeyStore empty = KeyStore.getInstance("PKCS12");
                empty.load(null, null);
                final List<String> usage = List.of("-ext", "bc:c", "-ext", "ku:c=keyCertSign,cRLSign");
                write(keyFile(), bytesOf(generate(empty, OWN_ALIAS, commonName, usage, options)));
            }
            if (!Files.exists(certificateFile())) {
                write(certificateFile(), certificate(load(keyFile()), OWN_ALIAS));
            }
        } catch (final IOException | GeneralSecurityException e) {
            throw failure(e);
        }
    }

    /**
     * Writes a new private key, and then its certificate. Both are PEM files that only their owner can read.
     *
     * @param options further options for {@code keytool -genkeypair}
     * @throws ClusterException when a file cannot be written, or this Java has no keytool
     */
    public void issue(final String commonName, final List<String> options, final Path certificate, final Path key) {
        final String alias = UUID.randomUUID().toString();
        try {
            final KeyStore store = generate(load(keyFile()), alias, commonName, List.of("-signer", OWN_ALIAS), options);
            write(
                    key,
                    pem(
                            "PRIVATE KEY",
                            store.getKey(alias, PASSWORD.toCharArray()).getEncoded()));
            write(certificate, certificate(store, alias));
        } catch (final IOException | GeneralSecurityException e) {
            throw failure(e);
        }
    }

    /** Returns a copy of a key store with one more entry. keytool works on a temporary file, so it cannot damage the authority's key. */
    private KeyStore generate(
            final KeyStore store,
            final String alias,
            final String commonName,
            final List<String> role,
            final List<String> options)
            throws IOException, GeneralSecurityException {
        // On POSIX systems, only the owner can read a temporary file.
        final Path copy = Files.createTempFile(folder, "keytool", WholeFile.UNFINISHED_SUFFIX);
        try {
            Files.write(copy, bytesOf(store));
            final List<String> entry =
                    List.of("-keystore", copy.toString(), "-alias", alias, "-dname", "CN=" + commonName);
            runKeytool(Stream.of(entry, role, options).flatMap(List::stream).toList());
            return load(copy);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static void runKeytool(final List<String> options) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-genkeypair",
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD));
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

    private static KeyStore load(final Path file) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    private static byte[] bytesOf(final KeyStore store) throws IOException, GeneralSecurityException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, PASSWORD.toCharArray());
        return out.toByteArray();
    }

    private static byte[] certificate(final KeyStore store, final String alias) throws GeneralSecurityException {
        return pem("CERTIFICATE", store.getCertificate(alias).getEncoded());
    }

    private static byte[] pem(final String type, final byte[] bytes) {
        final String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return ("-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n").getBytes(UTF_8);
    }

    private static void write(final Path file, final byte[] bytes) throws IOException {
        WholeFile.replace(new FileDisk(), file.toAbsolutePath(), target -> target.write(0, ByteBuffer.wrap(bytes)));
    }

    private ClusterException failure(final Exception cause) {
        return new ClusterException(
                "cannot create a certificate: authority=" + folder + ", cause=" + cause
                        + "; this needs the keytool of Java 25 or later, and a writable folder",
                cause);
    }
}
