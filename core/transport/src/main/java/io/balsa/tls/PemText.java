package io.balsa.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the parts of PEM files (RFC 7468).
 *
 * <p>Ignores all other content, such as parts with another label, explanations, indentation, or a byte order mark.
 *
 * <p>Threading: stateless.
 */
final class PemText {
    private PemText() {}

    /**
     * Returns the decoded parts that have the given label, such as {@code CERTIFICATE}.
     *
     * @throws IllegalArgumentException if a part is not valid Base64
     */
    static List<byte[]> parts(final byte[] file, final String label) {
        final String text = new String(file, ISO_8859_1);
        return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END " + label + "-----")
                .matcher(text)
                .results()
                .map(part -> Base64.getMimeDecoder().decode(part.group(1)))
                .toList();
    }
}
