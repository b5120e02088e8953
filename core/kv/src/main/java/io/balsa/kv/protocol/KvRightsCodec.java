package io.balsa.kv.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Encodes {@link KvRights}.
 *
 * <pre>
 *   | 1 if enabled | user count | user ... | role count | role ... |
 *   user        | name | salt | iterations | verifier | role count | role name ... |     an empty salt means no password
 *   role        | name | permission count | permission ... |
 *   permission  | 1 read + 2 write + 4 one key | from | to |
 * </pre>
 *
 * <p>Numbers have four bytes and are big endian. Names and byte strings start with their length.
 *
 * <p>Threading: stateless.
 */
public final class KvRightsCodec {
    private static final byte[] NONE = new byte[0];
    private static final int READ = 1;
    private static final int WRITE = 2;
    private static final int ONE_KEY = 4;

    private KvRightsCodec() {}

    public static byte[] encode(final KvRights rights) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        put(out, rights.isEnabled() ? 1 : 0);
        put(out, rights.users().size());
        rights.users().forEach((name, user) -> {
            put(out, name.getBytes(UTF_8));
            final KvPassword password = user.password();
            put(out, password == null ? NONE : password.salt());
            put(out, password == null ? 0 : password.iterations());
            put(out, password == null ? NONE : password.verifier());
            put(out, user.roles().size());
            user.roles().forEach(role -> put(out, role.getBytes(UTF_8)));
        });
        put(out, rights.roles().size());
        rights.roles().forEach((name, permissions) -> {
            put(out, name.getBytes(UTF_8));
            put(out, permissions.size());
            for (final KvRights.Permission permission : permissions) {
                put(
                        out,
                        (permission.canRead() ? READ : 0)
                                | (permission.canWrite() ? WRITE : 0)
                                | (permission.range().isOneKey() ? ONE_KEY : 0));
                put(out, permission.range().from());
                put(out, permission.range().to());
            }
        });
        return out.toByteArray();
    }

    /** @throws IllegalArgumentException if the bytes do not contain rights */
    public static KvRights decode(final ByteBuffer in) {
        try {
            final boolean isEnabled = in.getInt() == 1;
            final Map<String, KvRights.User> users = new TreeMap<>();
            for (int i = in.getInt(); i > 0; i--) {
                users.put(text(in), user(in));
            }
            final Map<String, List<KvRights.Permission>> roles = new TreeMap<>();
            for (int i = in.getInt(); i > 0; i--) {
                roles.put(text(in), permissions(in));
            }
            if (in.hasRemaining()) {
                throw new IllegalArgumentException("extra bytes after the rights: count=" + in.remaining());
            }
            return new KvRights(isEnabled, users, roles);
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException("the encoded rights are truncated", e);
        }
    }

    private static KvRights.User user(final ByteBuffer in) {
        final byte[] salt = bytes(in);
        final int iterations = in.getInt();
        final byte[] verifier = bytes(in);
        final @Nullable KvPassword password = salt.length == 0 ? null : new KvPassword(salt, iterations, verifier);
        final List<String> roles = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            roles.add(text(in));
        }
        return new KvRights.User(password, roles);
    }

    private static List<KvRights.Permission> permissions(final ByteBuffer in) {
        final List<KvRights.Permission> permissions = new ArrayList<>();
        for (int i = in.getInt(); i > 0; i--) {
            final int flags = in.getInt();
            final KvRange range = new KvRange(bytes(in), bytes(in), (flags & ONE_KEY) != 0);
            permissions.add(new KvRights.Permission(range, (flags & READ) != 0, (flags & WRITE) != 0));
        }
        return permissions;
    }

    private static void put(final ByteArrayOutputStream out, final int number) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }

    private static void put(final ByteArrayOutputStream out, final byte[] bytes) {
        put(out, bytes.length);
        out.writeBytes(bytes);
    }

    private static String text(final ByteBuffer in) {
        return new String(bytes(in), UTF_8);
    }

    private static byte[] bytes(final ByteBuffer in) {
        final int length = in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        final byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
