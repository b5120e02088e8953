package io.balsa.kv;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The data with which the store checks a password. The data does not contain the password itself.
 *
 * <p>A client derives a key from the password, and sends this key. The derivation is slow on purpose. The store only computes a fast hash
 * of the key. So a login costs the nodes almost nothing. The key is as secret as the password, so the connection must be encrypted.
 *
 * <p>Ownership: the arrays must not change.
 *
 * @param salt random bytes, different for each user
 * @param iterations number of iterations to derive the key
 * @param verifier hash of the key
 */
public record KvPassword(byte[] salt, int iterations, byte[] verifier) {
    /** Length of a salt in bytes. */
    static final int SALT_LENGTH = 16;
    /** Length of keys and verifiers in bytes. */
    static final int KEY_LENGTH = 32;

    static final int DEFAULT_ITERATIONS = 100_000;

    /** Creates the data with which the store can later check the given password. Takes about a tenth of a second. */
    public static KvPassword of(final String password) {
        final byte[] salt = new byte[SALT_LENGTH];
        new SecureRandom().nextBytes(salt);
        return new KvPassword(salt, DEFAULT_ITERATIONS, hash(key(password, salt, DEFAULT_ITERATIONS)));
    }

    /** Returns whether the key that a client sent was derived from the correct password. */
    boolean accepts(final byte[] key) {
        return MessageDigest.isEqual(verifier, hash(key));
    }

    static byte[] key(final String password, final byte[] salt, final int iterations) {
        // Append a newline, because the key derivation does not accept an empty password.
        final char[] characters = (password + '\n').toCharArray();
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(characters, salt, iterations, KEY_LENGTH * Byte.SIZE))
                    .getEncoded();
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support PBKDF2WithHmacSHA256", e);
        }
    }

    static byte[] hash(final byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }
}
