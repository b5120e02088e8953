package io.balsa.kv.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.client.ForeignFrames;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SnapshotRequest;
import io.balsa.client.StatusReport;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.codec.sbe.client.CommandReplyDecoder;
import io.balsa.codec.sbe.client.LeaderChangeDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import io.balsa.codec.sbe.client.SessionOpenedDecoder;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvException;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvStatus;
import io.balsa.kv.tools.data.StoreLog;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows the user in a client's certificate: into its session, the rights of the store, snapshots, and {@code scripts/log}. */
@Slow
class CertificateUsersTest {
    private static final long CLUSTER_ID = 7;
    private static final byte[] KEY = "shop/1".getBytes(UTF_8);
    private static final byte[] VALUE = "tea".getBytes(UTF_8);

    @TempDir
    private static Path certificates;

    private static TestAuthority authority;

    @TempDir
    private Path data;

    private final Member member = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void createAuthority() {
        authority = new TestAuthority(certificates.resolve("tls"));
    }

    @AfterEach
    void closeNewestFirst() {
        while (!opened.isEmpty()) {
            CloseHelper.close(opened.remove(opened.size() - 1));
        }
    }

    @Thorough
    @Test
    void shouldGiveACertificateTheRightsOfItsUser() {
        final RaftNode node = start(config(TlsMode.REQUIRED));
        final KvClient ann = client("ann");
        final KvClient admin = client("admin");
        admin.users().putRole("shop", new KvRights.Permission(KvRange.key(KEY), true, true));
        addUser(admin, "ann", "shop");
        admin.users().putUser("admin", "secret", KvRights.ROOT);
        addUser(admin, "node-1", KvRights.ROOT);
        admin.users().enable();

        ann.put(KEY, VALUE);

        assertThat(ann.get(KEY)).isNotNull();
        assertRefused(() -> ann.put(VALUE, VALUE), KvStatus.PERMISSION_DENIED);
        assertRefused(() -> ann.get(VALUE), KvStatus.PERMISSION_DENIED);
        assertRefused(() -> client("stranger").get(KEY), KvStatus.USER_REQUIRED);
        final KvClient ofNode = closing(KvClient.open(clientConfig(node.tls())));
        assertRefused(() -> ofNode.put(KEY, VALUE), KvStatus.USER_REQUIRED);
        assertThatThrownBy(() -> SnapshotRequest.send(clientConfig(tls("ann")))).hasMessageContaining("user=ann");
        assertThatThrownBy(() -> ClusterChange.send(clientConfig(tls("ann")), ClusterOperation.ADD_VOTER, 1))
                .hasMessageContaining("user=ann");
        assertThat(SnapshotRequest.send(clientConfig(tls("admin"))).index()).isPositive();
        final ClientConfig inProcess =
                ClientConfig.builder().node(node).tls(tls("ann")).build();
        assertThat(closing(KvClient.open(inProcess)).get(KEY)).isNotNull();
    }

    @Thorough
    @Test
    void shouldKeepOtherClientsOutOfASessionEvenAfterASnapshot() {
        final NodeConfig.Builder config = config(TlsMode.OPTIONAL);
        start(config);
        final long sessionId = connect(tls("ann")).openSession();
        assertOnlyAnnUses(sessionId, 1);

        snapshot();
        closeNewestFirst();
        start(config);

        assertOnlyAnnUses(sessionId, 2);
        assertThat(connect(tls("ann")).replyTo(ForeignFrames.sessionClose(1, sessionId)))
                .isEqualTo(ResponseStatus.OK);
    }

    private void assertOnlyAnnUses(final long sessionId, final long sequence) {
        // This waits for a leader.
        client("ann").put(KEY, VALUE);
        final Connection ann = connect(tls("ann"));
        assertThat(ann.command(sessionId, sequence)).isEqualTo(ResponseStatus.OK);
        for (final TlsConfig other : List.of(tls("admin"), TlsConfig.OFF)) {
            final Connection stranger = connect(other);
            assertThat(stranger.command(sessionId, sequence)).isEqualTo(ResponseStatus.SESSION_UNKNOWN);
            assertThat(stranger.replyTo(ForeignFrames.sessionClose(1, sessionId)))
                    .isEqualTo(ResponseStatus.SESSION_UNKNOWN);
            assertThat(stranger.replyTo(ForeignFrames.receiveEvents(sessionId)))
                    .isEqualTo(ResponseStatus.SESSION_UNKNOWN);
        }
        assertThat(ann.command(sessionId, sequence)).isEqualTo(ResponseStatus.OK);
    }

    @Thorough
    @Test
    void shouldKeepAUserOutOfTheSessionOfANode() {
        final RaftNode node = start(config(TlsMode.REQUIRED));
        final long sessionId = connect(node.tls()).openSession();

        assertThat(connect(tls("ann")).command(sessionId, 1)).isEqualTo(ResponseStatus.SESSION_UNKNOWN);
        assertThat(connect(node.tls()).command(sessionId, 1)).isEqualTo(ResponseStatus.OK);
    }

    @Thorough
    @Test
    void shouldNotAdmitAClientToASessionBeforeItIsOpened() {
        final RaftNode node = start(config(TlsMode.REQUIRED));
        client("ann").put(KEY, VALUE);
        final List<Connection> early = new ArrayList<>();
        final long first = node.appliedIndex() + 1;
        for (int i = 0; i < 3; i++) {
            early.add(connect(tls("admin")));
            assertThat(early.get(i).command(first + i, 1)).isEqualTo(ResponseStatus.SESSION_UNKNOWN);
        }

        final long sessionId = connect(tls("ann")).openSession();

        assertThat(early.get((int) (sessionId - first)).command(sessionId, 1))
                .isEqualTo(ResponseStatus.SESSION_UNKNOWN);
    }

    /** The client would give up its session, and a command of it could still be applied after those of the next one. */
    @Thorough
    @Test
    void shouldNotDenyTheSessionOfANewerLeaderWhenItIsCutOff(@TempDir final Path otherData) {
        final Member other = new Member(2, "127.0.0.1", Ports.free(), Ports.free());
        final NodeConfig follower = config(TlsMode.REQUIRED)
                .nodeId(2)
                .members(member, other)
                .dataDirectory(otherData)
                .tls(authority.node(TlsMode.REQUIRED, CLUSTER_ID, 2))
                .set(NodeSetting.ELECTION_TICKS, 100_000)
                .build();
        final RaftNode second = closing(RaftNode.launch(follower, new KvStateMachine()));
        start(config(TlsMode.REQUIRED).members(member, other).set(NodeSetting.ELECTION_TICKS, 150));
        final Connection ann = connect(tls("ann"));
        second.close();

        final UnsafeBuffer answer = ann.exchange(ForeignFrames.command(1_000, 1, "anything"));

        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(answer, WireFrame.HEADER_LENGTH);
        assertThat(
                        header.templateId() == LeaderChangeDecoder.TEMPLATE_ID
                                ? ResponseStatus.NOT_LEADER
                                : ResponseStatus.of(new CommandReplyDecoder()
                                        .wrapAndApplyHeader(answer, WireFrame.HEADER_LENGTH, header)
                                        .status()))
                .isEqualTo(ResponseStatus.NOT_LEADER);
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void shouldIgnoreTheUserWhileOldNodesMayApplyTheLog(final int commandVersion) {
        start(config(TlsMode.OPTIONAL).set(NodeSetting.MAX_COMMAND_VERSION, commandVersion));
        final long sessionId = connect(tls("ann")).openSession();
        client("ann").put(KEY, VALUE);

        assertThat(connect(TlsConfig.OFF).command(sessionId, 1)).isEqualTo(ResponseStatus.OK);
        assertThat(log("who", data.toString(), "shop/1")).containsPattern("put +- +none");
    }

    @Test
    void shouldShowWhoChangedAKey() {
        start(config(TlsMode.REQUIRED));
        final KvClient ann = client("ann");
        client("admin").users().putUser("bob", "secret");
        ann.put(KEY, VALUE);
        ann.put(VALUE, VALUE);
        client("admin").compareAndSet(KEY, KEY, KEY);
        ann.login("bob", "secret").delete(KEY);

        assertThat(log("who", data.toString(), "shop/1").lines().skip(1))
                .satisfiesExactly(
                        line -> assertThat(line).containsPattern("put +ann +certificate +PUT \"shop/1\" \"tea\""),
                        line -> assertThat(line).containsPattern("delete +bob +login +AS USER DELETE \"shop/1\""));
        assertThat(log("who", data.toString(), "shop/1", "--json"))
                .contains("\"change\":\"delete\",\"user\":\"bob\",\"by\":\"login\"");
        assertThat(log("who", data.toString(), "other")).contains("no entry of the log has changed this key");
        assertThat(log("dump", data.toString()))
                .containsPattern("SESSION_OPEN.* user=ann")
                .contains("LOGIN bob");
    }

    @Thorough
    @Test
    void shouldShowWhoChangedAKeyWhenSessionAndLoginAreOnlyInASnapshot() {
        start(config(TlsMode.REQUIRED)
                .set(NodeSetting.SEGMENT_BYTES, 64 << 10)
                .set(NodeSetting.MAX_COMMAND_BYTES, 4096)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                .set(NodeSetting.SNAPSHOT_RETAINED, 1));
        final KvClient ann = client("ann");
        client("admin").users().putUser("bob", "secret");
        final KvClient bob = ann.login("bob", "secret");
        final long oldIndex = ann.put(KEY, VALUE).version();
        for (int i = 0; i < 100; i++) {
            ann.put(VALUE, new byte[2000]);
        }
        snapshot();
        // The status shows the new start of the log before the files do.
        Spin.until(() -> !log("dump", data.toString()).contains("shop/1"));
        ann.put(KEY, VALUE);
        bob.put(KEY, VALUE);

        assertThat(log("who", data.toString(), "shop/1").lines().skip(1))
                .satisfiesExactly(
                        line -> assertThat(line).containsPattern("put +ann +certificate"),
                        line -> assertThat(line).containsPattern("put +bob +login"),
                        line -> assertThat(line).contains("only in a snapshot", "last changed at index " + oldIndex));
    }

    private NodeConfig.Builder config(final TlsMode mode) {
        return SmallNode.config()
                .clusterId(CLUSTER_ID)
                .nodeId(1)
                .members(member)
                .dataDirectory(data)
                .adminUsers("admin")
                .tls(authority.node(mode, CLUSTER_ID, 1));
    }

    private RaftNode start(final NodeConfig.Builder config) {
        final RaftNode node = closing(RaftNode.launch(config.build(), new KvStateMachine()));
        Spin.until(() -> node.status().leaderId() != 0);
        return node;
    }

    private void snapshot() {
        final long index = SnapshotRequest.send(clientConfig(tls("admin"))).index();
        Spin.until(() -> status().snapshotIndex() >= index);
    }

    private StatusReport status() {
        try (BalsaClient client = BalsaClient.open(clientConfig(tls("admin")))) {
            return client.status(member.clientAddress());
        }
    }

    private static TlsConfig tls(final String user) {
        return authority.issue(TlsMode.REQUIRED, user);
    }

    private ClientConfig clientConfig(final TlsConfig tls) {
        return ClientConfig.builder()
                .members(member.clientAddress())
                .requestTimeout(Duration.ofSeconds(30))
                .tls(tls)
                .build();
    }

    private KvClient client(final String user) {
        return closing(KvClient.open(clientConfig(tls(user))));
    }

    private <T extends AutoCloseable> T closing(final T resource) {
        opened.add(resource);
        return resource;
    }

    private static void addUser(final KvClient client, final String name, final String role) {
        client.users().change(rights -> rights.withUser(name, new KvRights.User(null, List.of(role))));
    }

    private static void assertRefused(final Runnable request, final KvStatus status) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        KvException.class, e -> assertThat(e.status()).isEqualTo(status));
    }

    private static String log(final String... arguments) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(bytes, true, UTF_8);
        final int exitCode = StoreLog.commandLine(out, () -> 0)
                .setErr(new PrintWriter(out, true, UTF_8))
                .execute(arguments);
        assertThat(exitCode).as(bytes.toString(UTF_8)).isZero();
        return bytes.toString(UTF_8);
    }

    private Connection connect(final TlsConfig tls) {
        final SocketChannel channel =
                closing(io(() -> tls.over(SelectorProvider.provider()).openSocketChannel()));
        io(() -> channel.configureBlocking(false));
        io(() -> channel.connect(new InetSocketAddress("127.0.0.1", member.clientPort())));
        Spin.until(() -> io(channel::finishConnect));
        final Connection connection = new Connection(channel);
        connection.exchange(ForeignFrames.hello(CLUSTER_ID));
        return connection;
    }

    private static <T> T io(final Callable<T> action) {
        try {
            return action.call();
        } catch (final Exception e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }

    /** A client that can name any session. */
    private record Connection(SocketChannel channel) {
        long openSession() {
            return new SessionOpenedDecoder()
                    .wrapAndApplyHeader(
                            exchange(ForeignFrames.sessionOpen(1)), WireFrame.HEADER_LENGTH, new MessageHeaderDecoder())
                    .sessionId();
        }

        ResponseStatus command(final long sessionId, final long sequence) {
            final UnsafeBuffer reply = exchange(ForeignFrames.command(sessionId, sequence, "anything"));
            return ResponseStatus.of(new CommandReplyDecoder()
                    .wrapAndApplyHeader(reply, WireFrame.HEADER_LENGTH, new MessageHeaderDecoder())
                    .status());
        }

        ResponseStatus replyTo(final byte[] request) {
            return ResponseStatus.of(new ReplyDecoder()
                    .wrapAndApplyHeader(exchange(request), WireFrame.HEADER_LENGTH, new MessageHeaderDecoder())
                    .status());
        }

        UnsafeBuffer exchange(final byte[] frame) {
            final ByteBuffer request = ByteBuffer.wrap(frame);
            Spin.until(() -> io(() -> channel.write(request)) >= 0 && !request.hasRemaining());
            final ByteBuffer answer = ByteBuffer.allocate(4096);
            Spin.until(() -> io(() -> channel.read(answer)) < 0
                    || ForeignFrames.wholeFrame(answer.slice(0, answer.position())) > 0);
            return new UnsafeBuffer(answer.array());
        }
    }
}
