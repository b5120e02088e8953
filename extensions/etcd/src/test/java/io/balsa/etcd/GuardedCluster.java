package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.StatusProbe;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvState;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvUsers;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.node.ShiftedClock;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.agrona.CloseHelper;

/** Nodes with gateways and strict users. The users ann and bob may use only the keys that begin with "shop". */
final class GuardedCluster implements AutoCloseable {
    static final String PASSWORD = "pw";
    /** The lease of the key "safe". */
    static final long FOREIGN_LEASE = 7;

    final ShiftedClock clock = new ShiftedClock();
    final List<GatewayNode> nodes;
    private final BalsaClient client;

    /** @param age how far the clock of the nodes is behind at first */
    GuardedCluster(final Path folder, final int size, final Duration age) throws GeneralSecurityException {
        this(folder, size, age, KvRequestLayout.COMMAND_VERSION);
    }

    GuardedCluster(final Path folder, final int size, final Duration age, final int commandVersion)
            throws GeneralSecurityException {
        clock.shift(-age.toMillis());
        nodes = GatewayNode.cluster(
                folder,
                size,
                new Properties(),
                (config, store) -> clock.launch(GatewayNode.upTo(commandVersion, config), store));
        client = BalsaClient.open(ClientConfig.of(nodes.get(0).node()));
        Spin.poll(() -> KvState.decode(client.query(KvState.toQuery())).limits().keepSomething());
        putSecret(new byte[KvLogins.TOKEN_LENGTH]);
        // The snapshots contain the secret, but no users.
        for (final GatewayNode node : nodes) {
            Spin.poll(() -> node.store().revision() > 1);
            try (StatusProbe probe = StatusProbe.of(node.node().config().self().clientAddress(), 0)) {
                probe.askForSnapshot(Duration.ofSeconds(30));
            }
            Spin.poll(() -> node.node().status().snapshotIndex() > 0);
        }
        final KvPassword password = quickPassword();
        final KvUsers users = new KvUsers(client::command, client::query);
        users.setStrict(true);
        users.change(rights -> rights.withRole(
                        "shop", List.of(new KvRights.Permission(KvRange.prefix("shop"), true, true)))
                .withUser("root", new KvRights.User(password, List.of(KvRights.ROOT)))
                .withUser("ann", new KvRights.User(password, List.of("shop")))
                .withUser("bob", new KvRights.User(password, List.of("shop")))
                .enabled(true));
    }

    /** Returns the data of {@link #PASSWORD} with one round of hashing, so that a login takes no time. */
    private static KvPassword quickPassword() throws GeneralSecurityException {
        final byte[] salt = new byte[16];
        final byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec((PASSWORD + '\n').toCharArray(), salt, 1, 256))
                .getEncoded();
        return new KvPassword(salt, 1, MessageDigest.getInstance("SHA-256").digest(key));
    }

    byte[] login(final String user) {
        return KvLogins.token(client::command, client::query, user, PASSWORD);
    }

    KvUsers users(final byte[] token) {
        return new KvUsers(command -> command(token, command), query -> client.query(KvLogins.asUser(token, query)));
    }

    byte[] command(final byte[] token, final byte[] command) {
        return client.command(KvLogins.asUser(token, command));
    }

    void putSecret(final byte[] token) {
        command(token, KvLeaseLayout.grant(FOREIGN_LEASE, Duration.ofDays(9).toMillis()));
        final KvPut put = KvPut.of("safe".getBytes(UTF_8), "secret".getBytes(UTF_8));
        command(token, KvTxn.create().then(put.lease(FOREIGN_LEASE)).toCommand());
    }

    @Override
    public void close() {
        client.close();
        CloseHelper.closeAll(nodes);
    }
}
