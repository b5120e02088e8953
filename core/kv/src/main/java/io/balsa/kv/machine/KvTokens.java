package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.store.BPlusTree;
import io.balsa.kv.store.TreeCursor;
import io.balsa.statemachine.Timers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of users who have logged in. They are part of the replicated state, so all nodes accept them. Two indexes on the heap find a
 * token by its bytes and by its expiry time. The methods take the {@linkplain KvCallers#stored stored form} of a token.
 *
 * <p>Threading: the state machine's thread. Any thread may call {@code userOf}, {@code isRetired} and {@code hasRetired}.
 */
public final class KvTokens {
    /** Lifetime of a token, counted from the login or the last extension. Afterwards, the user must log in again. */
    public static final long LIFETIME_MS = 12 * 60 * 60 * 1000;
    /** Maximum number of tokens. At this limit, a new login ends the token that would expire first. */
    public static final int MOST = 10_000;

    /** A token is extended only by at least this time, so that few commands pay for an extension. */
    private static final long LEAST_EXTENSION_MS = 1000;

    private static final byte FIRST_BYTE = 't';
    /** The version of a retired token in the tree. */
    private static final long RETIRED = 2;

    private final BPlusTree tree;
    private final UnsafeBuffer key = new UnsafeBuffer(new byte[1 + KvLogins.TOKEN_LENGTH]);
    private final Map<ByteBuffer, Entry> byToken = new ConcurrentHashMap<>();
    private final NavigableSet<Entry> byExpiry = new TreeSet<>(
            Comparator.comparingLong(Entry::expiryMs).thenComparing(Entry::token, Arrays::compareUnsigned));
    private final AtomicInteger retiredCount = new AtomicInteger();

    KvTokens(final BPlusTree tree) {
        this.tree = tree;
        key.putByte(0, FIRST_BYTE);
    }

    /** @param isRetired whether older backups may contain the token. It is then never extended */
    private record Entry(byte[] token, long expiryMs, String user, boolean isRetired) {}

    /** Returns the bytes that stand for a concealed token. A token is random, so a fast hash is enough. */
    static byte[] hash(final byte[] token) {
        return Arrays.copyOf(KvPasswordKeys.hash(token), KvLogins.TOKEN_LENGTH);
    }

    /** Builds the indexes. Called after a snapshot was loaded. */
    void reload() {
        final TreeCursor cursor = tree.newCursor();
        for (boolean more = cursor.seek(key, 0, 1); more && cursor.keyStartsWith(key, 0, 1); more = cursor.next()) {
            final UnsafeBuffer value = new UnsafeBuffer(new byte[cursor.valueLength()]);
            cursor.copyValue(0, value, 0, value.capacity());
            index(new Entry(
                    bytes(cursor.keyBuffer(), cursor.keyOffset() + 1, cursor.keyLength() - 1),
                    value.getLong(0, ByteOrder.LITTLE_ENDIAN),
                    value.getStringWithoutLengthUtf8(Long.BYTES, value.capacity() - Long.BYTES),
                    cursor.version() == RETIRED));
        }
    }

    /** Adds a token, and removes expired ones. */
    void add(final byte[] token, final String user, final long nowMs) {
        removeExpired(nowMs);
        if (byExpiry.size() >= MOST) {
            remove(byExpiry.first());
        }
        put(new Entry(token, nowMs + LIFETIME_MS, user, false));
    }

    /** Gives a token its whole lifetime again, unless it has expired or is retired. */
    void extend(final byte[] token, final long nowMs) {
        final Entry entry = byToken.get(ByteBuffer.wrap(token));
        if (entry != null
                && !entry.isRetired
                && entry.expiryMs > nowMs
                && nowMs + LIFETIME_MS - entry.expiryMs >= LEAST_EXTENSION_MS) {
            put(new Entry(token, nowMs + LIFETIME_MS, entry.user, false));
        }
    }

    /** Returns the name of the user that a token belongs to, or null if the token is not valid. */
    @Nullable
    String userOf(final byte[] token, final long nowMs) {
        final Entry entry = byToken.get(ByteBuffer.wrap(token));
        return entry != null && entry.expiryMs > nowMs ? entry.user : null;
    }

    /** Returns the time at which the next token expires, or {@link Timers#NOT_SCHEDULED} if there is no token. */
    long nextExpiryMs() {
        return byExpiry.isEmpty() ? Timers.NOT_SCHEDULED : byExpiry.first().expiryMs;
    }

    void removeExpired(final long nowMs) {
        while (!byExpiry.isEmpty() && byExpiry.first().expiryMs <= nowMs) {
            remove(byExpiry.first());
        }
    }

    /** Replaces each token by its hash. Its client continues until the token expires. */
    void retireAll() {
        final List<Entry> all = List.copyOf(byExpiry);
        all.forEach(this::remove);
        all.forEach(entry -> put(new Entry(hash(entry.token), entry.expiryMs, entry.user, true)));
    }

    boolean isRetired(final byte[] token) {
        final Entry entry = byToken.get(ByteBuffer.wrap(token));
        return entry != null && entry.isRetired;
    }

    boolean hasRetired() {
        return retiredCount.get() > 0;
    }

    /** Removes the tokens of the given users. */
    void removeUsers(final Predicate<String> isRemoved) {
        byExpiry.stream().filter(entry -> isRemoved.test(entry.user)).toList().forEach(this::remove);
    }

    private void put(final Entry entry) {
        final byte[] name = entry.user.getBytes(UTF_8);
        final UnsafeBuffer value = new UnsafeBuffer(new byte[Long.BYTES + name.length]);
        value.putLong(0, entry.expiryMs, ByteOrder.LITTLE_ENDIAN);
        value.putBytes(Long.BYTES, name);
        key.putBytes(1, entry.token);
        tree.put(key, 0, key.capacity(), value, 0, value.capacity(), entry.isRetired ? RETIRED : 1);
        index(entry);
    }

    private void index(final Entry entry) {
        final Entry replaced = byToken.put(ByteBuffer.wrap(entry.token), entry);
        if (replaced != null) {
            byExpiry.remove(replaced);
            retiredCount.addAndGet(replaced.isRetired ? -1 : 0);
        }
        byExpiry.add(entry);
        retiredCount.addAndGet(entry.isRetired ? 1 : 0);
    }

    private void remove(final Entry entry) {
        byToken.remove(ByteBuffer.wrap(entry.token));
        byExpiry.remove(entry);
        retiredCount.addAndGet(entry.isRetired ? -1 : 0);
        key.putBytes(1, entry.token);
        tree.seek(key, 0, key.capacity());
        tree.remove();
    }

    static byte[] bytes(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return bytes;
    }
}
