package io.balsa.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The authorities of a file at one moment. The JDK ignores the dates of a trusted certificate, so it gets only the valid ones.
 *
 * @param outOfDate the certificates that have expired, or are not valid yet
 */
record Authorities(Path file, List<X509Certificate> valid, List<X509Certificate> outOfDate) {
    /** Returns the same certificates, divided by their dates at another moment. */
    Authorities at(final Instant now) {
        final Map<Boolean, List<X509Certificate>> byValidity = Stream.concat(valid.stream(), outOfDate.stream())
                .collect(Collectors.partitioningBy(
                        each -> !now.isBefore(each.getNotBefore().toInstant())
                                && !now.isAfter(each.getNotAfter().toInstant())));
        return new Authorities(
                file, byValidity.getOrDefault(true, List.of()), byValidity.getOrDefault(false, List.of()));
    }

    Stream<PublicKey> keys() {
        return Stream.concat(valid.stream(), outOfDate.stream()).map(X509Certificate::getPublicKey);
    }

    /** Returns whether a certificate has a key, or was signed with it. Names prove nothing: a new authority may keep the old name. */
    static boolean dependsOn(final Certificate certificate, final PublicKey key) {
        try {
            certificate.verify(key);
            return true;
        } catch (final GeneralSecurityException e) {
            return certificate.getPublicKey().equals(key);
        }
    }

    /** Describes the certificates that are out of date. */
    String complaint() {
        return "an authority has expired or is not valid yet, so its certificates are rejected: file=" + file
                + outOfDate.stream()
                        .map(each -> ", subject=" + each.getSubjectX500Principal() + ", from="
                                + each.getNotBefore().toInstant() + ", until="
                                + each.getNotAfter().toInstant())
                        .collect(Collectors.joining())
                + "; renew or remove it, or correct the clock";
    }

    TrustManager[] trustManagers() throws GeneralSecurityException, IOException {
        if (valid.isEmpty()) {
            return new TrustManager[] {new NoTrust(complaint())};
        }
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (int i = 0; i < valid.size(); i++) {
            store.setCertificateEntry("authority-" + i, valid.get(i));
        }
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust.getTrustManagers();
    }

    /** Rejects every certificate. Without an authority, the JDK's trust manager would throw an unchecked exception. */
    private record NoTrust(String reason) implements X509TrustManager {
        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
            throw new CertificateException(reason);
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
            throw new CertificateException(reason);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
