package io.balsa.tls;

import java.nio.channels.Channel;
import java.security.cert.X509Certificate;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * Reads the user name from the certificate of a client. The user name is the common name (CN) of the subject.
 *
 * <p>The certificate of a node never counts as a user. The reason is that a node also forwards requests of other clients, and those clients
 * must not get the node's permissions.
 */
public final class CertificateUser {
    /** The result if there is no user. */
    public static final String NONE = "";

    /** Maximum length of a common name in characters, see RFC 5280. */
    private static final int MAX_LENGTH = 64;
    /**
     * Matches one attribute of a name in the format of RFC 2253. The JDK's own parser is not used, because a small Java runtime may lack its
     * module.
     */
    private static final Pattern ATTRIBUTE = Pattern.compile("([^=,+]++)=((?:\\\\.|[^\\\\,+])*+)", Pattern.DOTALL);

    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    private CertificateUser() {}

    /** Returns the certificate on the other side of a connection whose handshake is complete, or null for a plain connection. */
    public static @Nullable X509Certificate certificateOf(final Channel channel) {
        return channel instanceof TlsSocket socket ? socket.peerCertificate() : null;
    }

    /** Returns the user that a verified certificate names, or {@link #NONE}. */
    public static String named(final @Nullable X509Certificate certificate) {
        return certificate == null || NodeCertificate.isOfNode(certificate)
                ? NONE
                : commonName(certificate.getSubjectX500Principal());
    }

    /** Returns the last common name in the certificate, which is the most specific one. A name that is not plain text does not count as a user. */
    static String commonName(final X500Principal subject) {
        // RFC 2253 lists the attributes in reverse order, so the first match is the last common name.
        final String escaped = ATTRIBUTE
                .matcher(subject.getName(X500Principal.RFC2253))
                .results()
                .filter(attribute -> attribute.group(1).equals("CN"))
                .map(attribute -> attribute.group(2))
                .findFirst()
                .orElse(NONE);
        final boolean isBinary = escaped.startsWith("#") || escaped.contains("\\00");
        final String name = ESCAPE.matcher(escaped).replaceAll("$1");
        return isBinary || name.length() > MAX_LENGTH || name.chars().anyMatch(Character::isISOControl) ? NONE : name;
    }
}
