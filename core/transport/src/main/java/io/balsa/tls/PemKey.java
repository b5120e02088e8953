package io.balsa.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A private key from a PEM file, in the form of PKCS #8, PKCS #1 (RSA) or SEC 1 (elliptic curves).
 * The content decides the form, because programs in Go write and accept labels that name another form.
 */
record PemKey(byte[] bytes) {
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 1, 0};

    /** In the first byte of a DER length, this bit says that the other bits count the bytes of the length. */
    private static final int LONG_FORM = 0x80;

    /** Returns the unencrypted key in a file, or null if there is none. */
    static @Nullable PemKey find(final byte[] file) {
        for (final String kind : List.of("", "RSA ", "EC ", "ECDSA ", "ED25519 ")) {
            final List<byte[]> parts = PemText.parts(file, kind + "PRIVATE KEY");
            if (!parts.isEmpty()) {
                return new PemKey(parts.get(0));
            }
        }
        return null;
    }

    /**
     * Returns the key, after a signature has shown that it belongs to the public key.
     *
     * @throws GeneralSecurityException if it does not; this can happen while an operator replaces the files
     */
    PrivateKey matching(final PublicKey publicKey) throws GeneralSecurityException {
        // The JDK reads only PKCS #8. Only that form has a sequence after its version.
        final boolean isBare = bytes[contentOffset(bytes) + VERSION_0.length] != SEQUENCE;
        final byte[] wrapped =
                isBare ? element(SEQUENCE, VERSION_0, algorithmOf(publicKey), element(OCTET_STRING, bytes)) : bytes;
        final PrivateKey key =
                KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(wrapped));
        final Signature signature = Signature.getInstance(
                switch (publicKey.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> publicKey.getAlgorithm();
                });
        final byte[] text = {1, 2, 3};
        signature.initSign(key);
        signature.update(text);
        final byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(text);
        if (!signature.verify(signed)) {
            throw new GeneralSecurityException("the certificate belongs to a different private key");
        }
        return key;
    }

    /** Returns the first element of the encoded key. It names the algorithm and the curve, in less than 128 bytes. */
    private static byte[] algorithmOf(final PublicKey key) {
        final byte[] encoded = key.getEncoded();
        final int start = contentOffset(encoded);
        return Arrays.copyOfRange(encoded, start, start + 2 + encoded[start + 1]);
    }

    private static int contentOffset(final byte[] element) {
        return 2 + Math.max(0, Byte.toUnsignedInt(element[1]) - LONG_FORM);
    }

    /** Encodes an element of DER: tag, length, content. */
    private static byte[] element(final int tag, final byte[]... content) {
        final int length = Stream.of(content).mapToInt(part -> part.length).sum();
        final int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length | 1) / Byte.SIZE;
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length >= LONG_FORM) {
            out.write(LONG_FORM | lengthBytes);
        }
        out.write(ByteBuffer.allocate(Integer.BYTES).putInt(length).array(), Integer.BYTES - lengthBytes, lengthBytes);
        Stream.of(content).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
