package io.balsa.kv;

import io.balsa.kv.protocol.KvPasswordKeys;
import java.security.SecureRandom;

/**
 * The data with which the store checks a password. The data does not contain the password itself.
 *
 * <p>A client derives a key from the password, and sends this key. The derivation is slow on purpose. The store only computes a fast hash
 * of the key. So a login costs the nodes almost nothing. The key is as secret as the password, so the connection must be encrypted.
 *
 * <p>Ownership: the arrays must not change.
 *
 * @param salt 16 random bytes, different for each user. Data of a gateway may follow them
 * @param iterations number of iterations to derive the key; for a password that was imported from etcd, the negated cost of bcrypt
 * @param verifier hash of the key
 */
public record KvPassword(byte[] salt, int iterations, byte[] verifier) {
    /** Creates the data with which the store can later check the given password. Takes about a tenth of a second. */
    public static KvPassword of(final String password) {
        final byte[] salt = new byte[KvPasswordKeys.SALT_LENGTH];
        new SecureRandom().nextBytes(salt);
        return new KvPassword(
                salt,
                KvPasswordKeys.DEFAULT_ITERATIONS,
                KvPasswordKeys.hash(KvPasswordKeys.key(password, salt, KvPasswordKeys.DEFAULT_ITERATIONS)));
    }
}
