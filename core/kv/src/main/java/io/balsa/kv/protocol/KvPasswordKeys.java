package io.balsa.kv.protocol;

import io.balsa.kv.KvException;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvStatus;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Derives and checks the keys that clients send instead of a {@link KvPassword password}. */
public final class KvPasswordKeys {
    /** Length of a salt in bytes. */
    public static final int SALT_LENGTH = 16;
    /** Length of keys and verifiers in bytes. */
    public static final int KEY_LENGTH = 32;

    public static final int DEFAULT_ITERATIONS = 100_000;

    private KvPasswordKeys() {}

    /** Returns whether the key that a client sent was derived from the correct password. */
    public static boolean accepts(final byte[] verifier, final byte[] key) {
        return MessageDigest.isEqual(verifier, hash(key));
    }

    /** Derives the key. This is slow on purpose, so a state machine must never call it. */
    public static byte[] key(final String password, final byte[] stored, final int iterations) {
        final byte[] salt = Arrays.copyOf(stored, SALT_LENGTH);
        if (iterations < 0) {
            throw new KvException(
                    KvStatus.WRONG_PASSWORD,
                    0,
                    "there is no such user, or the password was imported from etcd and works only on etcd.port;"
                            + " set the same or another password with: etcdctl user passwd");
        }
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

    public static byte[] hash(final byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(bytes);
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support SHA-256", e);
        }
    }
}
