package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.store.BPlusTree;
import io.balsa.kv.store.TreeCursor;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of users who have logged in. They are part of the replicated state, so all nodes accept them.
 *
 * <p>Threading: the state machine's thread.
 */
final class KvTokens {
    /** Lifetime of a token, counted from the login. Afterwards, the user must log in again. */
    static final long LIFETIME_MS = 12 * 60 * 60 * 1000;
    /** Maximum number of tokens. At this limit, a new login makes the oldest token invalid. */
    static final int MOST = 10_000;

    private static final byte FIRST_BYTE = 't';

    private final BPlusTree tree;
    private final TreeCursor cursor;
    private final UnsafeBuffer key = new UnsafeBuffer(new byte[1 + KvLogin.TOKEN_LENGTH]);

    KvTokens(final BPlusTree tree) {
        this.tree = tree;
        cursor = tree.newCursor();
        key.putByte(0, FIRST_BYTE);
    }

    /** A stored token, with its expiry time and its user. */
    private record Entry(byte[] token, long expiryMs, String user) {}

    /** Adds a token, and removes expired ones. */
    void add(final byte[] token, final String user, final long nowMs) {
        removeIf(entry -> entry.expiryMs <= nowMs);
        final List<Entry> entries = entries();
        if (entries.size() >= MOST) {
            entries.stream()
                    .min((a, b) -> Long.compare(a.expiryMs, b.expiryMs))
                    .ifPresent(oldest -> remove(oldest.token));
        }
        final byte[] name = user.getBytes(UTF_8);
        final UnsafeBuffer value = new UnsafeBuffer(new byte[Long.BYTES + name.length]);
        value.putLong(0, nowMs + LIFETIME_MS, ByteOrder.LITTLE_ENDIAN);
        value.putBytes(Long.BYTES, name);
        key.putBytes(1, token);
        tree.put(key, 0, key.capacity(), value, 0, value.capacity(), 1);
    }

    /** Returns the name of the user that a token belongs to, or null if the token is not valid. */
    @Nullable
    String userOf(final byte[] token, final long nowMs) {
        if (token.length != KvLogin.TOKEN_LENGTH) {
            return null;
        }
        key.putBytes(1, token);
        if (!tree.seek(key, 0, key.capacity())) {
            return null;
        }
        final UnsafeBuffer value = new UnsafeBuffer(new byte[tree.valueLength()]);
        tree.copyValue(0, value, 0, value.capacity());
        return value.getLong(0, ByteOrder.LITTLE_ENDIAN) > nowMs ? name(value) : null;
    }

    /** Removes the tokens of the given users. */
    void removeUsers(final Predicate<String> isRemoved) {
        removeIf(entry -> isRemoved.test(entry.user));
    }

    private void removeIf(final Predicate<Entry> condition) {
        for (final Entry entry : entries()) {
            if (condition.test(entry)) {
                remove(entry.token);
            }
        }
    }

    private void remove(final byte[] token) {
        key.putBytes(1, token);
        tree.seek(key, 0, key.capacity());
        tree.remove();
    }

    private List<Entry> entries() {
        final List<Entry> entries = new ArrayList<>();
        boolean more = cursor.seek(key, 0, 1);
        while (more && cursor.keyStartsWith(key, 0, 1)) {
            final byte[] token = new byte[cursor.keyLength() - 1];
            cursor.keyBuffer().getBytes(cursor.keyOffset() + 1, token);
            final UnsafeBuffer value = new UnsafeBuffer(new byte[cursor.valueLength()]);
            cursor.copyValue(0, value, 0, value.capacity());
            entries.add(new Entry(token, value.getLong(0, ByteOrder.LITTLE_ENDIAN), name(value)));
            more = cursor.next();
        }
        return entries;
    }

    private static String name(final UnsafeBuffer value) {
        return value.getStringWithoutLengthUtf8(Long.BYTES, value.capacity() - Long.BYTES);
    }
}
