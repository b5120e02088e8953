package io.balsa.tls;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import javax.net.ssl.SSLException;

/** Explains why a TLS connection failed. */
final class TlsFailure {
    private TlsFailure() {}

    static IOException explain(final SSLException failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        final String reason;
        if (cause instanceof CertificateExpiredException) {
            reason = "the certificate of the other side has expired: " + cause.getMessage();
        } else if (cause instanceof CertificateNotYetValidException) {
            reason = "the certificate of the other side is not valid yet: " + cause.getMessage() + "; check the clocks";
        } else if (isUntrusted(cause)) {
            reason = "the certificate of the other side is not from an authority in tls.authorities";
        } else {
            reason = explain(String.valueOf(cause.getMessage()));
        }
        return new IOException("no TLS connection: " + reason, failure);
    }

    /**
     * Explains failures for which the JDK has no type of exception. This affects only the wording of the message. Unknown texts are
     * returned unchanged.
     */
    private static String explain(final String text) {
        if (text.matches(".*[Ee]mpty (client )?certificate chain")) {
            // A client sends no certificate if its authority is not among those that the server asks for.
            return "the other side has no certificate from an authority in tls.authorities";
        }
        if (text.matches(".*Received fatal alert: .*(certificate|unknown_ca).*")) {
            return "the other side rejects this certificate (" + text
                    + "); check its dates and its authority, or read the log of the other side";
        }
        if (text.matches(".*(protocol_version|Client requested protocol|supported protocol versions).*")) {
            return "the other side does not use TLS 1.3 (" + text + ")";
        }
        return text + "; the log of the other side may have more";
    }

    private static boolean isUntrusted(final Throwable cause) {
        return cause instanceof CertPathBuilderException
                || (cause instanceof CertPathValidatorException invalid
                        && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR);
    }
}
