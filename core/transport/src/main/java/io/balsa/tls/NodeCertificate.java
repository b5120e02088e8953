package io.balsa.tls;

import java.nio.channels.Channel;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the other side of a connection is the node that it claims to be.
 *
 * <p>The certificate of a node has a subject alternative name of type URI. This name contains the ids of the cluster and of the node:
 * {@code urn:balsa:CLUSTER:NODE}, such as {@code urn:balsa:7:1}. Host names and addresses in the certificate are ignored, so a node can move to
 * another machine.
 */
public final class NodeCertificate {
    private static final int URI = 6;
    private static final String PREFIX = "urn:balsa:";

    private NodeCertificate() {}

    /** Returns the name that the certificate of a node must contain. */
    public static String name(final long clusterId, final int nodeId) {
        return PREFIX + clusterId + ":" + nodeId;
    }

    /**
     * Returns why the other side of a connection is not the given node. Returns null if its certificate names that node. Also returns null for a
     * connection without TLS, which has no certificate.
     */
    public static @Nullable String mismatch(final @Nullable Channel channel, final long clusterId, final int nodeId) {
        return mismatch(channel instanceof TlsSocket socket ? socket.peerCertificate() : null, clusterId, nodeId);
    }

    /**
     * Returns why a certificate does not belong to the given node. Returns null if the certificate names that node, or if there is no
     * certificate.
     */
    static @Nullable String mismatch(
            final @Nullable X509Certificate certificate, final long clusterId, final int nodeId) {
        if (certificate == null) {
            return null;
        }
        final String name = name(clusterId, nodeId);
        return hasName(certificate, name::equals)
                ? null
                : "the certificate does not belong to this node: needed=" + name + ", subject="
                        + certificate.getSubjectX500Principal() + "; add the name as a URI to its subject"
                        + " alternative names, or check which certificate the node uses";
    }

    /**
     * Returns whether a certificate names any node of a cluster.
     *
     * @hidden only the ports use it
     */
    public static boolean isOfCluster(final X509Certificate certificate, final long clusterId) {
        return hasName(certificate, name -> name.startsWith(PREFIX + clusterId + ":"));
    }

    /** Returns whether a certificate names any node of any cluster. */
    static boolean isOfNode(final X509Certificate certificate) {
        return hasName(certificate, name -> name.startsWith(PREFIX));
    }

    private static boolean hasName(final X509Certificate certificate, final Predicate<String> isWanted) {
        try {
            final Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return names != null
                    && names.stream()
                            .anyMatch(entry -> Integer.valueOf(URI).equals(entry.get(0))
                                    && isWanted.test(String.valueOf(entry.get(1))));
        } catch (final CertificateParsingException e) {
            return false;
        }
    }
}
