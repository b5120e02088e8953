package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.StatusProbe;
import io.balsa.etcd.AccessProbe.JsonCall;
import io.balsa.kv.KvException;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvUsers;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.node.ShiftedClock;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a cluster contain nothing with which a client can log in. */
@Thorough
final class StoredSecretsTest {
    private static final String KEY = "{\"key\":\"YQ==\"}";
    private static final byte[] LOGIN_KEY = KvPasswordKeys.key("pw", new byte[16], 1);
    private static final KvPassword PASSWORD = new KvPassword(new byte[16], 1, KvPasswordKeys.hash(LOGIN_KEY));
    private static final KvPassword IMPORTED =
            Passwords.imported(BCrypt.withDefaults().hash(4, "pw".toCharArray()));

    private final ShiftedClock clock = new ShiftedClock();

    @TempDir
    private Path folder;

    private int versionOfNode1 = KvRequestLayout.COMMAND_VERSION;
    private List<GatewayNode> nodes;
    private BalsaClient client;

    @AfterEach
    void stop() {
        CloseHelper.close(client);
        CloseHelper.closeAll(nodes);
    }

    @Test
    void shouldStoreOnlyBytesThatGiveNoAccess() throws IOException {
        start();
        final byte[] token = login("root", LOGIN_KEY);
        final List<byte[]> secrets = new ArrayList<>(List.of(token));
        for (final GatewayNode node : nodes) {
            secrets.add(login(node, "imported"));
            secrets.add(node.store().callers().gatewayToken("certified"));
        }
        secrets.forEach(this::write);
        secrets.add(LOGIN_KEY);
        snapshot(nodes.get(2), token);
        stop();

        final String files = files();

        assertThat(secrets).noneMatch(secret -> files.contains(new String(secret, ISO_8859_1)));
        final byte[] hash = Arrays.copyOf(KvPasswordKeys.hash(token), token.length);
        final byte[] alias = KvLogins.gatewayToken(KvPasswordKeys.hash("certified".getBytes(UTF_8)));
        assertThat(List.of(hash, alias, PASSWORD.verifier()))
                .allMatch(stored -> files.contains(new String(stored, ISO_8859_1)));
        nodes.replaceAll(node -> node.restart(new Properties(), this::launch));
        connect();
        assertEnded(hash);
        assertEnded(alias);
        assertRefused(KvStatus.WRONG_PASSWORD, () -> login("root", PASSWORD.verifier()));
        final byte[] importedKey =
                Passwords.key("pw", Arrays.copyOf(IMPORTED.salt(), 16), IMPORTED.iterations(), IMPORTED);
        assertRefused(KvStatus.WRONG_PASSWORD, () -> login("imported", importedKey));
        assertRefused(
                KvStatus.WRONG_PASSWORD,
                () -> KvLogins.tokenForKey(
                        command -> client.command(KvLogins.asUser(token, command)),
                        client::query,
                        "imported",
                        (salt, iterations) -> importedKey));
        write(token);
        final byte[] ofGateway = nodes.get(2).store().callers().gatewayToken("imported");
        write(ofGateway);
        new KvUsers(
                        command -> client.command(KvLogins.asUser(token, command)),
                        query -> client.query(KvLogins.asUser(token, query)))
                .setPassword("imported", null);
        assertEnded(ofGateway);
    }

    @Test
    void shouldReplaceTheSecretsOfAnOlderVersionWhileClientsContinue() throws Exception {
        versionOfNode1 = KvRequestLayout.CONCEALED_SINCE - 1;
        start();
        final GatewayNode node = nodes.get(2);
        final byte[] token = login(node, "root");
        Spin.poll(() ->
                node.post("kv/range", KEY, HexFormat.of().formatHex(token)).startsWith("200"));
        final byte[] ofGateway = node.store().callers().gatewayToken("certified");
        write(ofGateway);
        try (AccessProbe probe = new AccessProbe(node, Duration.ofSeconds(60));
                JsonCall watch = probe.open("/v3/watch", "{\"create_request\":" + KEY + "}", token)) {
            assertThat(watch.next()).contains("created").doesNotContain("canceled");

            versionOfNode1++;
            restartNode1();
            Spin.poll(
                    () -> nodes.stream().allMatch(each -> each.store().callers().isConcealing()));

            assertEnded(ofGateway);
            clock.shift(Duration.ofHours(11).toMillis());
            write(token);
            final byte[] otherKey = new byte[KvPasswordKeys.SALT_LENGTH + KvPasswordKeys.KEY_LENGTH];
            final byte[] takeover = KvLogins.asUser(token, KvLogins.request(KvRequestLayout.REPLACE_KEY, otherKey));
            assertRefused(KvStatus.PERMISSION_DENIED, () -> KvResponses.checked(client.command(takeover)));
            final byte[] renewed = KvLogins.token(client::command, client::query, "root", "pw");
            write(login("root", LOGIN_KEY));
            snapshot(nodes.get(0), renewed);
            restartNode1();
            write(token);
            clock.shift(Duration.ofHours(13).toMillis());
            write(renewed);
            assertEnded(token);
            assertRefused(KvStatus.WRONG_PASSWORD, () -> login("root", LOGIN_KEY));
            for (final GatewayNode each : nodes) {
                Spin.poll(() -> each.get("/readyz").startsWith("200"));
                assertThat(each.post("kv/range", KEY, HexFormat.of().formatHex(token)))
                        .contains("invalid auth token");
                assertThat(each.post("kv/put", KEY, HexFormat.of().formatHex(login(each, "root"))))
                        .startsWith("200");
                assertThat(watch.next()).contains("events");
            }
        }
    }

    private void start() {
        nodes = GatewayNode.cluster(folder, 3, new Properties(), this::launch);
        connect();
        nodes.forEach(node -> Spin.poll(() -> node.get("/readyz").startsWith("200")));
        final List<String> root = List.of(KvRights.ROOT);
        final KvUsers users = new KvUsers(client::command, client::query);
        users.change(rights -> rights.withUser("root", new KvRights.User(PASSWORD, root))
                .withUser("imported", new KvRights.User(IMPORTED, root))
                .withUser("certified", new KvRights.User(null, root)));
        users.enable();
    }

    private void connect() {
        client = BalsaClient.open(ClientConfig.of(nodes.get(2).node()));
    }

    private RaftNode launch(final NodeConfig config, final KvStateMachine store) {
        final int version = config.nodeId() == 1 ? versionOfNode1 : KvRequestLayout.COMMAND_VERSION;
        return clock.launch(GatewayNode.upTo(version, config), store);
    }

    private void restartNode1() {
        nodes.get(0).close();
        nodes.set(0, nodes.get(0).restart(new Properties(), this::launch));
    }

    private byte[] login(final String user, final byte[] key) {
        return KvLogins.tokenForKey(client::command, client::query, user, (salt, iterations) -> key);
    }

    private static byte[] login(final GatewayNode node, final String user) {
        final String answer = node.post("auth/authenticate", "{'name':'" + user + "','password':'pw'}");
        assertThat(answer).startsWith("200");
        return HexFormat.of().parseHex(answer.replaceAll("(?s).*\"token\":\"(\\w+)\".*", "$1"));
    }

    private void write(final byte[] token) {
        KvResponses.checked(client.command(KvLogins.asUser(token, KvLeaseLayout.renew())));
    }

    private void assertEnded(final byte[] token) {
        assertRefused(KvStatus.INVALID_TOKEN, () -> write(token));
        assertRefused(
                KvStatus.INVALID_TOKEN,
                new KvUsers(client::command, query -> client.query(KvLogins.asUser(token, query)))::read);
        assertThatThrownBy(() -> snapshot(nodes.get(2), token)).hasMessageContaining("needs a user with the role root");
    }

    private static void assertRefused(final KvStatus status, final Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        KvException.class, e -> assertThat(e.status()).isEqualTo(status));
    }

    private static void snapshot(final GatewayNode node, final byte[] token) {
        Spin.poll(() -> node.get("/readyz").startsWith("200"));
        try (StatusProbe probe = StatusProbe.of(node.node().config().self().clientAddress(), 0)) {
            probe.credentials(token);
            probe.askForSnapshot(Duration.ofSeconds(30));
        }
        Spin.poll(() -> node.node().status().snapshotIndex() > 0);
    }

    private String files() throws IOException {
        final StringBuilder bytes = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder.resolve("node-3"))) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                bytes.append(Files.readString(file, ISO_8859_1));
            }
        }
        return bytes.toString();
    }
}
