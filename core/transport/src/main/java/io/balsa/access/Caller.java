package io.balsa.access;

import io.balsa.tls.CertificateUser;
import io.balsa.tls.NodeCertificate;
import java.security.cert.X509Certificate;
import org.jspecify.annotations.Nullable;

/**
 * What a connection proves about its client.
 *
 * @param user the name in the certificate, see {@link CertificateUser}; empty if there is none
 */
public record Caller(Kind kind, String user) {
    /** A client without a certificate, or with one that names neither a user nor a node of this cluster. */
    public static final Caller ANONYMOUS = new Caller(Kind.CLIENT, CertificateUser.NONE);

    public static final Caller MEMBER = new Caller(Kind.MEMBER, CertificateUser.NONE);
    public static final Caller OWN_PROCESS = new Caller(Kind.OWN_PROCESS, CertificateUser.NONE);

    /** Where a connection comes from. */
    public enum Kind {
        CLIENT,
        /** The holder of a node's certificate of this cluster. */
        MEMBER,
        /** A client in the process of the node. */
        OWN_PROCESS
    }

    /** Returns a client whose certificate names this user; the name is empty if there is none. */
    public static Caller client(final String user) {
        return user.isEmpty() ? ANONYMOUS : new Caller(Kind.CLIENT, user);
    }

    /** Returns the holder of a verified certificate. */
    public static Caller of(final @Nullable X509Certificate certificate, final long clusterId) {
        return certificate != null && NodeCertificate.isOfCluster(certificate, clusterId)
                ? MEMBER
                : client(CertificateUser.named(certificate));
    }
}
