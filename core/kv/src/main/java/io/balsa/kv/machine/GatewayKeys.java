package io.balsa.kv.machine;

import io.balsa.kv.protocol.KvLogins;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * The random keys from which this node and its peers derive gateway tokens, see {@link KvLogins}. They exist only in memory, and are not
 * part of the state.
 *
 * <p>Threading: one thread calls {@link #onPeerKey}; any thread may read.
 */
public final class GatewayKeys {
    private static final int THIS_NODE = 0;
    /** No user has an empty alias. */
    private static final byte[] NO_USER = {};

    private final UUID own = UUID.randomUUID();
    private volatile Map<Integer, UUID> byNode = Map.of(THIS_NODE, own);

    UUID own() {
        return own;
    }

    /** Returns all keys. The map never changes. */
    Map<Integer, UUID> byNode() {
        return byNode;
    }

    void onPeerKey(final int peerId, final UUID key) {
        final Map<Integer, UUID> changed = new HashMap<>(byNode);
        changed.put(peerId, key);
        byNode = changed;
    }

    byte[] memberToken() {
        return token(own, NO_USER);
    }

    /** Returns whether a token is the {@link #memberToken} of this node or of a peer. */
    boolean isOfMember(final byte[] token) {
        return token.length == KvLogins.TOKEN_LENGTH
                && byNode.values().stream().anyMatch(key -> MessageDigest.isEqual(token, token(key, NO_USER)));
    }

    /** Returns the token with which the owner of a key acts for the user of an alias. */
    static byte[] token(final UUID key, final byte[] alias) {
        return KvLogins.gatewayToken(ByteBuffer.allocate(2 * Long.BYTES + alias.length)
                .putLong(key.getMostSignificantBits())
                .putLong(key.getLeastSignificantBits())
                .put(alias)
                .array());
    }
}
