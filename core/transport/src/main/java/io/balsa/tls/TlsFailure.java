package io.balsa.tls;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import javax.net.ssl.SSLException;

/** Explains why a TLS connection failed. */
public final class TlsFailure {
    private TlsFailure() {}

    static IOException explain(final SSLException failure) {
        return new IOException("no TLS connection: " + reason(failure, "the certificate of the other side"), failure);
    }

    /**
     * Returns the reason for a failed handshake.
     *
     * @param certificate description of the checked certificate, for use in the returned text
     */
    public static String reason(final SSLException failure, final String certificate) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof CertificateExpiredException) {
            return certificate + " has expired: " + cause.getMessage();
        }
        if (cause instanceof CertificateNotYetValidException) {
            return certificate + " is not valid yet: " + cause.getMessage() + "; check the clocks";
        }
        return isUntrusted(cause)
                ? certificate + " is not from an authority in tls.authorities"
                : explain(String.valueOf(cause.getMessage()));
    }

    /**
     * Explains failures for which the JDK has no specific exception class. The text of the JDK's exception only selects the wording of the
     * explanation; no behaviour depends on it. Unknown texts are returned unchanged.
     */
    private static String explain(final String text) {
        if (text.matches(".*[Ee]mpty (client )?certificate chain")) {
            // A client sends no certificate if the server does not list that certificate's authority.
            return "the other side has no certificate from an authority in tls.authorities";
        }
        if (text.matches(".*Received fatal alert: .*(certificate|unknown_ca).*")) {
            return "the other side rejects the certificate of this process (" + text
                    + "); check the certificate's dates and authority, or read the log of the other side";
        }
        if (text.matches(".*(protocol_version|Client requested protocol|supported protocol versions).*")) {
            return "the other side does not use TLS 1.3 (" + text + ")";
        }
        return text + "; the log of the other side may have more details";
    }

    private static boolean isUntrusted(final Throwable cause) {
        return cause instanceof CertPathBuilderException
                || (cause instanceof CertPathValidatorException invalid
                        && invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR);
    }
}
