package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.store.BPlusTree;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replaces the login keys that are <em>exposed</em>: an older command version may have written them into the log.
 *
 * <p>A new key needs the password, so the next client that logs in supplies a new salt and verifier. They are stored apart from the rights,
 * because a changed password would end the user's tokens.
 *
 * <pre>
 *   key in the system map     value
 *   'k', hash of the name     empty while the key is exposed; then salt, verifier, time of the replacement (int64, big endian)
 * </pre>
 *
 * <p>Threading: the state machine's thread. Any thread may call {@link #accepts}.
 */
final class KvLoginKeys {
    /** How long a replaced key still works. Other clients of the user may have read the old salt just before. */
    private static final long OVERLAP_MS = 10_000;

    private final BPlusTree tree;
    private final UnsafeBuffer key = new UnsafeBuffer(new byte[1 + KvPasswordKeys.KEY_LENGTH]);
    private final Map<String, Replacement> replacements = new ConcurrentHashMap<>();

    private record Replacement(byte[] salt, byte[] verifier, long timeMs) {}

    KvLoginKeys(final BPlusTree tree) {
        this.tree = tree;
        key.putByte(0, (byte) 'k');
    }

    /** Called after a snapshot was loaded. */
    void reload(final KvRights rights) {
        rights.users().keySet().forEach(this::load);
    }

    /** Marks all keys as exposed. The key of an imported password is no secret, because only a gateway can use it. */
    void exposeAll(final KvRights rights) {
        rights.users().forEach((name, user) -> {
            if (user.password() != null && user.password().iterations() > 0) {
                put(name, new byte[0]);
            }
        });
    }

    boolean isExposed(final String user) {
        return seek(user) && tree.valueLength() == 0;
    }

    /** Replaces a key if it is exposed. */
    void replace(final String user, final byte[] saltAndVerifier, final long nowMs) {
        if (isExposed(user)) {
            put(
                    user,
                    ByteBuffer.allocate(saltAndVerifier.length + Long.BYTES)
                            .put(saltAndVerifier)
                            .putLong(nowMs)
                            .array());
            load(user);
        }
    }

    /** Called when a user is deleted, or gets another password. */
    void forget(final String user) {
        replacements.remove(user);
        if (seek(user)) {
            tree.remove();
        }
    }

    byte[] saltOf(final String user, final KvPassword password) {
        final Replacement replacement = replacements.get(user);
        return replacement == null ? password.salt() : replacement.salt;
    }

    /** Returns whether the hash of a key proves a user's password. */
    boolean accepts(final String user, final KvPassword password, final byte[] hash, final long nowMs) {
        final Replacement replacement = replacements.get(user);
        if (replacement != null && MessageDigest.isEqual(replacement.verifier, hash)) {
            return true;
        }
        return (replacement == null || nowMs < replacement.timeMs + OVERLAP_MS)
                && MessageDigest.isEqual(password.verifier(), hash);
    }

    private void load(final String user) {
        if (seek(user) && tree.valueLength() > 0) {
            final ByteBuffer value = ByteBuffer.allocate(tree.valueLength());
            tree.copyValue(0, new UnsafeBuffer(value), 0, value.capacity());
            final byte[] salt = new byte[KvPasswordKeys.SALT_LENGTH];
            final byte[] verifier = new byte[KvPasswordKeys.KEY_LENGTH];
            replacements.put(
                    user,
                    new Replacement(
                            salt, verifier, value.get(salt).get(verifier).getLong()));
        }
    }

    private void put(final String user, final byte[] value) {
        tree.put(keyOf(user), 0, key.capacity(), new UnsafeBuffer(value), 0, value.length, 1);
    }

    private boolean seek(final String user) {
        return tree.seek(keyOf(user), 0, key.capacity());
    }

    private UnsafeBuffer keyOf(final String user) {
        key.putBytes(1, KvPasswordKeys.hash(user.getBytes(UTF_8)));
        return key;
    }
}
