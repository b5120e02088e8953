package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The gateway tokens for one version of the rights, see {@link KvLogins}. Each node has its own token for a user. The log contains the
 * user's <em>alias</em> in place of any of them.
 *
 * <p>Threading: any thread.
 */
final class GatewayTokens {
    private static final byte[] NO_SECRET = {};

    private final GatewayKeys keys;
    private final boolean isConcealing;
    private final Map<String, byte[]> aliases = new HashMap<>();
    private final Map<ByteBuffer, String> users = new HashMap<>();
    private final Map<String, byte[]> ownTokens = new HashMap<>();
    private volatile Accepted accepted = new Accepted(Map.of(), Map.of());

    /** The aliases for the tokens of all nodes. */
    private record Accepted(Map<Integer, UUID> keys, Map<ByteBuffer, byte[]> aliases) {}

    /**
     * @param isConcealing if false, the alias itself is the token, and depends on the stored secret
     * @param secret empty for none
     */
    GatewayTokens(final KvRights rights, final GatewayKeys keys, final boolean isConcealing, final byte[] secret) {
        this.keys = keys;
        this.isConcealing = isConcealing;
        rights.users().forEach((name, user) -> {
            ownTokens.put(name, GatewayKeys.token(keys.own(), alias(NO_SECRET, name, user.password())));
            if (isConcealing || secret.length > 0) {
                final byte[] alias = alias(isConcealing ? NO_SECRET : secret, name, user.password());
                aliases.put(name, alias);
                users.put(ByteBuffer.wrap(alias), name);
            }
        });
    }

    /** The alias depends on the password, so that a new password ends a gateway token like any other token. */
    private static byte[] alias(final byte[] secret, final String name, final @Nullable KvPassword password) {
        final byte[] verifier = password == null ? new byte[0] : password.verifier();
        return KvLogins.gatewayToken(ByteBuffer.allocate(secret.length + KvPasswordKeys.KEY_LENGTH + verifier.length)
                .put(secret)
                .put(KvPasswordKeys.hash(name.getBytes(UTF_8)))
                .put(verifier)
                .array());
    }

    boolean isConcealing() {
        return isConcealing;
    }

    /** Returns the token that this node uses now. */
    byte @Nullable [] tokenOf(final String user) {
        return (isConcealing ? ownTokens : aliases).get(user);
    }

    /** Returns the token that this node uses once secrets are concealed. */
    byte @Nullable [] ownTokenOf(final String user) {
        return ownTokens.get(user);
    }

    byte[] memberToken() {
        return keys.memberToken();
    }

    @Nullable
    String userOf(final byte[] alias) {
        return users.get(ByteBuffer.wrap(alias));
    }

    /** Returns the alias for a token of any node, or null. The result differs between nodes, so no applied command may depend on it. */
    byte @Nullable [] aliasOf(final byte[] token) {
        final Map<Integer, UUID> current = keys.byNode();
        Accepted known = accepted;
        if (!known.keys.equals(current)) {
            final Map<ByteBuffer, byte[]> all = new HashMap<>();
            for (final UUID key : current.values()) {
                aliases.values().forEach(alias -> all.put(ByteBuffer.wrap(GatewayKeys.token(key, alias)), alias));
            }
            known = new Accepted(current, all);
            accepted = known;
        }
        return known.aliases.get(ByteBuffer.wrap(token));
    }
}
