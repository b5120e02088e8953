package io.balsa.tls;

import io.balsa.disk.DiskFile;
import io.balsa.disk.FileDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The PEM files of a node or client.
 *
 * @param certificate the certificate of the node or client, followed by intermediate certificates
 * @param key the private key of this certificate
 * @param authorities certificates of the accepted authorities
 */
record PemFiles(Path certificate, Path key, Path authorities) {
    private static final int MOST_BYTES = 1 << 20;
    /** The password of the key stores. It can be empty, because the key stores exist only in memory. */
    private static final char[] NO_PASSWORD = {};

    /** The bytes of the files. */
    record Content(byte[] certificate, byte[] key, byte[] authorities) {}

    /** @throws IllegalArgumentException if a file cannot be read; the message names it */
    Content read() {
        return new Content(
                read("tls.certificate", certificate), read("tls.key", key), read("tls.authorities", authorities));
    }

    private static byte[] read(final String setting, final Path file) {
        try (DiskFile opened = new FileDisk().openToRead(file)) {
            final ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(opened.size(), MOST_BYTES));
            opened.read(0, bytes);
            return bytes.array();
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "file cannot be read: " + setting + "=" + file + ", reason=" + e
                            + "; check the path and the permissions",
                    e);
        }
    }

    /** @throws IllegalArgumentException if a file has the wrong content; the message names it */
    SSLContext context(final Content content) {
        final Certificate[] chain = certificates("tls.certificate", certificate, content.certificate());
        final PrivateKey privateKey = privateKey(content.key(), chain[0].getPublicKey());
        final Certificate[] trusted = certificates("tls.authorities", authorities, content.authorities());
        try {
            final KeyStore own = KeyStore.getInstance("PKCS12");
            own.load(null, NO_PASSWORD);
            own.setKeyEntry("own", privateKey, NO_PASSWORD, chain);
            final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, NO_PASSWORD);

            final KeyStore others = KeyStore.getInstance("PKCS12");
            others.load(null, NO_PASSWORD);
            for (int i = 0; i < trusted.length; i++) {
                others.setCertificateEntry("authority-" + i, trusted[i]);
            }
            final TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(others);

            final SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            // No connection resumes an earlier session, so the server need not remember sessions.
            context.getServerSessionContext().setSessionCacheSize(1);
            return context;
        } catch (final GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException(
                    "TLS cannot be set up with these files: tls.certificate=" + certificate + ", tls.key=" + key
                            + ", tls.authorities=" + authorities + ", reason=" + e,
                    e);
        }
    }

    private static Certificate[] certificates(final String setting, final Path file, final byte[] bytes) {
        try {
            final CertificateFactory factory = CertificateFactory.getInstance("X.509");
            final List<Certificate> read = new ArrayList<>();
            for (final byte[] part : PemText.parts(bytes, "CERTIFICATE")) {
                read.add(factory.generateCertificate(new ByteArrayInputStream(part)));
            }
            if (read.isEmpty()) {
                // The file has no PEM certificate. It may have another format that Java can read, such as DER.
                read.addAll(factory.generateCertificates(new ByteArrayInputStream(bytes)));
            }
            if (!read.isEmpty()) {
                return read.toArray(Certificate[]::new);
            }
        } catch (final GeneralSecurityException | RuntimeException | StackOverflowError e) {
            // The JDK's parser is recursive, and has no limit for the depth.
            throw new IllegalArgumentException(
                    "not a PEM file with certificates: " + setting + "=" + file + ", reason=" + e, e);
        }
        throw new IllegalArgumentException("no certificate in this file: " + setting + "=" + file);
    }

    private PrivateKey privateKey(final byte[] bytes, final PublicKey publicKey) {
        final String algorithm = publicKey.getAlgorithm();
        try {
            final List<byte[]> keys = PemText.parts(bytes, "PRIVATE KEY");
            if (!keys.isEmpty()) {
                final PrivateKey read =
                        KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(keys.get(0)));
                checkPair(read, publicKey);
                return read;
            }
        } catch (final GeneralSecurityException | RuntimeException e) {
            throw new IllegalArgumentException(
                    "the private key does not match the certificate: tls.key=" + key + ", tls.certificate="
                            + certificate + ", algorithm=" + algorithm + ", reason=" + e.getMessage(),
                    e);
        }
        throw new IllegalArgumentException("the file has no unencrypted PKCS #8 private key: tls.key=" + key
                + "; convert it with: openssl pkcs8 -topk8 -nocrypt -in " + key + " -out NEW_FILE");
    }

    /**
     * Checks that the private key matches the public key, by verifying a signature. A mismatch can occur while an operator replaces the
     * files.
     */
    private static void checkPair(final PrivateKey privateKey, final PublicKey publicKey)
            throws GeneralSecurityException {
        final String algorithm =
                switch (publicKey.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> publicKey.getAlgorithm();
                };
        final byte[] text = {1, 2, 3};
        final Signature signature = Signature.getInstance(algorithm);
        signature.initSign(privateKey);
        signature.update(text);
        final byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(text);
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("the certificate belongs to a different private key");
        }
    }
}
