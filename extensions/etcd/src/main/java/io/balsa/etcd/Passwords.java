package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.IllegalBCryptFormatException;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Lets passwords move between etcd and the store. etcd keeps a bcrypt hash of each password. The store keeps the text of that hash after the
 * salt of a {@link KvPassword}, where earlier releases ignore and preserve it.
 *
 * <p>Only the hash of an imported password is known, and each file of etcd contains it. So the store accepts the key of such a password
 * only from a gateway. The key also depends on the <em>pepper</em>, which follows the hash. It is zero, unless an earlier release made the import.
 *
 * <p>Threading: any thread that may block.
 */
final class Passwords {
    /** The default of etcd. */
    private static final int COST = 10;

    /** bcrypt ignores further bytes. */
    private static final int MAX_LENGTH = 72;

    private static final int PEPPER_LENGTH = KvLogins.TOKEN_LENGTH;
    private static final BCrypt.Version VERSION = BCrypt.Version.VERSION_2A;
    private static final BCrypt.Hasher HASHER = BCrypt.with(VERSION, LongPasswordStrategies.none());

    private Passwords() {}

    /** Returns the data for a hash of etcd, or null if the hash is empty. Throws {@link IllegalArgumentException} if it is invalid. */
    static @Nullable KvPassword imported(final byte[] hash) {
        if (hash.length == 0) {
            return null;
        }
        try {
            final BCrypt.HashData parts = VERSION.parser.parse(hash);
            final byte[] pepper = new byte[PEPPER_LENGTH];
            return new KvPassword(
                    joined(parts.rawSalt, hash, pepper), -parts.cost, KvPasswordKeys.hash(key(parts, pepper)));
        } catch (final IllegalBCryptFormatException | RuntimeException e) {
            throw new IllegalArgumentException("a password is not a bcrypt hash", e);
        }
    }

    /** Returns the hash for etcd. It is empty if there is no password, or if one of Balsa's own clients has set it. */
    static byte[] exported(final @Nullable KvPassword password) {
        return password == null || password.salt().length <= KvPasswordKeys.SALT_LENGTH
                ? new byte[0]
                : Arrays.copyOfRange(password.salt(), KvPasswordKeys.SALT_LENGTH, pepperOffset(password));
    }

    /** Like {@link KvLogins#password}, but the result can be {@link #exported}. */
    static KvPassword of(final KvRights rights, final String user, final String text) {
        final KvPassword password = KvLogins.password(rights, user, text);
        return exported(password).length > 0
                ? password
                : new KvPassword(
                        joined(password.salt(), HASHER.hash(COST, bytes(text))),
                        password.iterations(),
                        password.verifier());
    }

    /** Derives the key for a login. {@code stored} is null for an unknown user, whose login must take as long as any other. */
    static byte[] key(final String text, final byte[] salt, final int iterations, final @Nullable KvPassword stored) {
        if (iterations >= 0) {
            return KvPasswordKeys.key(text, salt, iterations);
        }
        final byte[] pepper = stored == null
                ? new byte[0]
                : Arrays.copyOfRange(stored.salt(), pepperOffset(stored), stored.salt().length);
        return key(HASHER.hashRaw(-iterations, salt, bytes(text)), pepper);
    }

    private static byte[] key(final BCrypt.HashData parts, final byte[] pepper) {
        return KvPasswordKeys.hash(joined(pepper, parts.rawHash));
    }

    private static int pepperOffset(final KvPassword password) {
        return password.salt().length - (password.iterations() < 0 ? PEPPER_LENGTH : 0);
    }

    private static byte[] bytes(final String text) {
        final byte[] all = text.getBytes(UTF_8);
        return Arrays.copyOf(all, Math.min(all.length, MAX_LENGTH));
    }

    private static byte[] joined(final byte[]... parts) {
        final ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
