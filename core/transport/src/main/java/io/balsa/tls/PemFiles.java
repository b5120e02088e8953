package io.balsa.tls;

import io.balsa.disk.DiskFile;
import io.balsa.disk.FileDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * The PEM files of a node or client.
 *
 * @param certificate the certificate of the node or client and its intermediate certificates, in any order
 * @param key the private key of this certificate
 * @param authorities certificates of the accepted authorities
 */
record PemFiles(Path certificate, Path key, Path authorities) {
    private static final int MOST_BYTES = 1 << 20;
    /** The password of the key store. It can be empty, because the key store exists only in memory. */
    private static final char[] NO_PASSWORD = {};

    /** The bytes of the files. */
    record Content(byte[] certificate, byte[] key, byte[] authorities) {}

    /** A private key, with its certificate and then the issuers. */
    private record Identity(PrivateKey key, Certificate[] chain) {}

    /** @throws IllegalArgumentException if a file cannot be read; the message names it */
    Content read() {
        return new Content(
                read("tls.certificate", certificate), read("tls.key", key), read("tls.authorities", authorities));
    }

    private static byte[] read(final String setting, final Path file) {
        try (DiskFile opened = new FileDisk().openToRead(file)) {
            final ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(opened.size(), MOST_BYTES));
            opened.read(0, bytes);
            if (new String(bytes.array(), StandardCharsets.ISO_8859_1).contains("-\0B\0E\0G\0I\0N")) {
                throw new IllegalArgumentException(
                        "the file is in UTF-16: " + setting + "=" + file + "; save it as UTF-8");
            }
            return bytes.array();
        } catch (final IOException e) {
            throw new IllegalArgumentException(
                    "file cannot be read: " + setting + "=" + file + ", reason=" + e
                            + "; check the path and the permissions",
                    e);
        }
    }

    /** @throws IllegalArgumentException if a file has the wrong content; the message names it */
    Authorities authoritiesAt(final Content content, final Instant now) {
        final List<X509Certificate> all = Stream.of(certificates("tls.authorities", authorities, content.authorities()))
                .map(X509Certificate.class::cast)
                .toList();
        return new Authorities(authorities, all, List.of()).at(now);
    }

    /** @throws IllegalArgumentException if a file has the wrong content; the message names it */
    SSLContext context(final Content content, final Instant now) {
        final Identity identity = identity(content);
        final Authorities trusted = authoritiesAt(content, now);
        try {
            final KeyStore own = KeyStore.getInstance("PKCS12");
            own.load(null, NO_PASSWORD);
            own.setKeyEntry("own", identity.key(), NO_PASSWORD, identity.chain());
            final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, NO_PASSWORD);

            final SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(keys.getKeyManagers(), trusted.trustManagers(), null);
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

    /** @throws IllegalArgumentException if the certificate of the key is not valid now, or no authority is */
    void checkDates() {
        final Content content = read();
        try {
            ((X509Certificate) identity(content).chain()[0]).checkValidity();
        } catch (final GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "the certificate is not valid now: file=" + certificate + ", " + e.getMessage()
                            + "; renew it, or correct the clock",
                    e);
        }
        final Authorities trusted = authoritiesAt(content, Instant.now());
        if (trusted.valid().isEmpty()) {
            throw new IllegalArgumentException(trusted.complaint());
        }
    }

    /**
     * Returns when the first certificate or authority expires. Any authority may have issued the certificates of
     * clients, so each counts. An authority that was issued again with the same key counts with its last date.
     */
    Instant expiry(final Content content) {
        final List<X509Certificate> trusted = Stream.of(
                        certificates("tls.authorities", authorities, content.authorities()))
                .map(X509Certificate.class::cast)
                .toList();
        final List<X509Certificate> way = new ArrayList<>();
        for (final Certificate each : identity(content).chain()) {
            final X509Certificate issued = (X509Certificate) each;
            way.add(issued);
            if (trusted.stream().anyMatch(authority -> hasIssued(authority, issued))) {
                break;
            }
        }
        final Comparator<X509Certificate> byEnd = Comparator.comparing(X509Certificate::getNotAfter);
        way.addAll(trusted.stream()
                .collect(Collectors.toMap(X509Certificate::getPublicKey, each -> each, BinaryOperator.maxBy(byEnd)))
                .values());
        return Collections.min(way, byEnd).getNotAfter().toInstant();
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
                    "not a PEM file with certificates: " + setting + "=" + file + ", reason=" + e
                            + "; if OpenSSL reads it, issue the certificate again with a subject, such as /CN=NAME",
                    e);
        }
        throw new IllegalArgumentException("no certificate in this file: " + setting + "=" + file);
    }

    private Identity identity(final Content content) {
        final Certificate[] all = certificates("tls.certificate", certificate, content.certificate());
        // A file can have an expired certificate and its renewal, with the same key.
        Arrays.sort(all, Comparator.comparing(PemFiles::isOutOfDate));
        final List<Exception> failures = new ArrayList<>();
        for (final Certificate own : all) {
            try {
                final PemKey found = PemKey.find(content.key());
                if (found != null) {
                    return new Identity(found.matching(own.getPublicKey()), chain(own, all));
                }
            } catch (final GeneralSecurityException | RuntimeException e) {
                failures.add(e);
            }
        }
        if (failures.isEmpty()) {
            throw new IllegalArgumentException("the file has no unencrypted private key in PEM form: tls.key=" + key
                    + "; convert it with: openssl pkcs8 -topk8 -nocrypt -in " + key + " -out NEW_FILE");
        }
        throw new IllegalArgumentException(
                "the private key does not match the certificate: tls.key=" + key + ", tls.certificate=" + certificate
                        + ", algorithm=" + all[0].getPublicKey().getAlgorithm() + ", reason="
                        + failures.get(0).getMessage(),
                failures.get(0));
    }

    /** Returns a certificate and its issuers in order, without repeated and unrelated certificates. The JDK accepts no other chain. */
    private static Certificate[] chain(final Certificate own, final Certificate[] all) {
        final List<Certificate> chain = new ArrayList<>(List.of(own));
        for (int i = 0; i < chain.size(); i++) {
            final X509Certificate last = (X509Certificate) chain.get(i);
            Stream.of(all)
                    .filter(next -> !chain.contains(next) && hasIssued((X509Certificate) next, last))
                    .findFirst()
                    .ifPresent(chain::add);
        }
        return chain.toArray(Certificate[]::new);
    }

    private static boolean isOutOfDate(final Certificate certificate) {
        try {
            ((X509Certificate) certificate).checkValidity();
            return false;
        } catch (final GeneralSecurityException e) {
            return true;
        }
    }

    private static boolean hasIssued(final X509Certificate issuer, final X509Certificate issued) {
        try {
            issued.verify(issuer.getPublicKey());
            return issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal());
        } catch (final GeneralSecurityException e) {
            return false;
        }
    }
}
