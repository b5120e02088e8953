package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.example.ReplicatedCounter;
import io.balsa.log.directory.LocationMark;
import io.balsa.rig.Background;
import io.balsa.rig.Ports;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Nodes join and move, and the other nodes keep running with their settings. */
@Slow
class NodeAddressTest {
    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final Map<Integer, NodeConfig.Builder> settings = new HashMap<>();
    private final Map<Integer, RaftNode> nodes = new HashMap<>();

    @TempDir
    private Path directory;

    @AfterEach
    void closeNodes() {
        CloseHelper.closeAll(nodes.values());
    }

    @Thorough
    @Test
    void shouldKeepDataAndClientsWhenAllFirstMembersAreReplaced() {
        begin(1);
        try (TypedClient<Long, String, Long> client = client()) {
            client.command(5L);
            assertThat(List.of(join(), join(), join())).containsExactly(2, 3, 4);
            change(ClusterOperation.REMOVE, 1);
            stop(1);
            client.command(1L);
            change(ClusterOperation.LEAD, 2);
            client.command(0L);
            // The other nodes need their time-out to elect a leader, so node 2 cannot name it to the client.
            node(2).host().dutyCycle().stop(new IllegalStateException("planted"));
            stop(2);

            assertThat(client.command(1L)).isEqualTo(7);
        }
    }

    @Thorough
    @Test
    void shouldKeepAClientWhenItsOnlyLeaderFailsAfterOthersHaveJoined() {
        begin(1);
        try (TypedClient<Long, String, Long> client = client()) {
            client.command(5L);
            join();
            join();
            awaitSameAddresses();
            client.command(1L);
            client.command(0L);
            node(1).host().dutyCycle().stop(new IllegalStateException("planted"));
            stop(1);

            assertThat(client.command(1L)).isEqualTo(7);
        }
    }

    /** Node 1 announces no address, and is not in the settings of node 4. */
    @Thorough
    @Test
    void shouldConnectToAFirstMemberThatWasAwayWhenTheNodeJoined() {
        begin(3);
        // The leader refuses the removal until the remaining voters have caught up.
        Spin.until(() -> nodes.values().stream().allMatch(node -> node.appliedIndex() > 0));
        change(ClusterOperation.REMOVE, 1);
        assertThat(join()).isEqualTo(4);

        change(ClusterOperation.ADD_VOTER, 1);
        awaitSameAddresses();
        List.of(2, 3, 4).forEach(this::stop);
        start(4);

        Spin.until(() -> node(4).status().members().contains(self(1)));
    }

    /** The successor has an empty disk and the lowest id, so it depends on the settings of the others. */
    @Thorough
    @Test
    void shouldUseTheSettingsWhenTheOperatorChangesThemNodeByNode() {
        begin(3);
        stop(1);
        move(1, newAddress());
        start(1);
        awaitSameAddresses();
        stop(1);
        final Member[] changed = {Member.parse("1=" + newAddress()), self(2), self(3)};

        for (final int nodeId : List.of(2, 3)) {
            stop(nodeId);
            settingsOf(nodeId).members(changed);
            start(nodeId);
            add(nodeId, 1);
        }
        settings.put(1, config(1).members(changed).dataDirectory(directory.resolve("successor")));
        start(1);

        awaitSameAddresses();
        assertThat(add(1, 1)).isEqualTo(3);
    }

    @Thorough
    @Test
    void shouldFindEachOtherWhenTheMembersInTheSettingsAreGone() {
        begin(1);
        join();
        join();
        change(ClusterOperation.REMOVE, 1);
        stop(1);
        stop(2);
        stop(3);

        start(2);
        start(3);

        assertThat(add(2, 1)).isEqualTo(1);
        assertThat(node(2).status().members()).containsExactly(self(2), self(3));
    }

    @Thorough
    @Test
    void shouldFollowALeaderThatJoinedWhileThisNodeWasDown() {
        begin(3);
        stop(3);
        join();
        join();
        change(ClusterOperation.LEAD, 5);
        stop(1);
        stop(2);

        start(3);

        assertThat(add(3, 1)).as("needs the acknowledgement of node 3").isEqualTo(1);
    }

    @Thorough
    @Test
    void shouldReachALeaderThatIsNotInItsSettingsWhenItWaitsToBeAdded() {
        begin(1);
        change(ClusterOperation.LEAD, join());
        settings.put(3, config(3).members(self(1)).advertise(newAddress()));
        start(3);

        Spin.until(() ->
                !log.linesWith("node 2 uses an announced address: member=3=").isEmpty());
        change(ClusterOperation.ADD_VOTER, 3);

        awaitSameAddresses();
    }

    @Test
    void shouldReachEachNodeWhenItMoves() {
        begin(3);
        for (int nodeId = 1; nodeId <= 3; nodeId++) {
            stop(nodeId);
            move(nodeId, newAddress());
            start(nodeId);

            change(ClusterOperation.LEAD, nodeId);
            assertThat(add(nodeId % 3 + 1, 1)).isEqualTo(nodeId);
        }
        awaitSameAddresses();
    }

    @Thorough
    @Test
    void shouldTakeTheNewAddressWhenAMovedNodeHasLostItsDisk() {
        begin(3);
        add(1, 5);
        for (int move = 0; move < 3; move++) {
            stop(1);
            if (move == 2) {
                IoUtil.delete(directory.resolve("node-1").toFile(), false);
            }
            move(1, newAddress());
            start(1);
            awaitSameAddresses();
        }

        assertThat(add(1, 1)).isEqualTo(6);
    }

    @Thorough
    @Test
    void shouldWithdrawAnAddressWhenTheNodeReturnsToThatOfTheSettings() {
        begin(3);
        for (final String address : List.of(newAddress(), "")) {
            stop(1);
            move(1, address);
            start(1);
            awaitSameAddresses();
        }

        assertThat(node(3).status().members()).isEqualTo(settingsOf(3).build().members());
    }

    /** Each node knows its own new address, and that of one other node. */
    @Thorough
    @Test
    void shouldElectALeaderWhenAllNodesComeBackWithNewAddresses() {
        begin(3);
        join();
        add(1, 5);
        List.of(1, 2, 3, 4).forEach(this::stop);
        settings.keySet().forEach(nodeId -> move(nodeId, newAddress()));
        final Member seed = settingsOf(2).build().self();
        for (final int nodeId : List.of(1, 3, 4)) {
            settingsOf(nodeId).members(seed).firstMembers(1, 2, 3);
        }

        List.of(1, 2, 3, 4).forEach(this::start);

        awaitSameAddresses();
        assertThat(add(4, 1)).isEqualTo(6);
    }

    @Thorough
    @Test
    void shouldUseTheSettingsWhenTheOperatorHasChangedThemAfterAnAnnouncement() {
        begin(1);
        join();
        awaitSameAddresses();
        stop(1);
        stop(2);
        final Member[] moved = LocalCluster.membersOnFreePorts(2);

        settingsOf(1).members(moved).firstMembers(1);
        start(1);

        Spin.until(() -> node(1).status().members().size() == 2);
        assertThat(node(1).status().members()).containsExactly(moved);
    }

    @Thorough
    @Test
    void shouldStartNoSecondClusterWhenTheOnlyFirstMemberLosesItsDisk() {
        begin(1);
        join();
        join();
        add(1, 5);
        stop(1);
        IoUtil.delete(directory.resolve("node-1").toFile(), false);
        settingsOf(1).set(NodeSetting.ELECTION_TICKS, 200);

        start(1);

        assertThat(add(1, 1)).isEqualTo(6);
    }

    @Thorough
    @Test
    void shouldLeaveTheAddressToItsSuccessorWhenAReplacedNodeComesBack() {
        begin(3);
        stop(3);
        settingsOf(3).advertise(newAddress()).dataDirectory(directory.resolve("successor"));
        start(3);
        awaitSameAddresses();
        final Member successor = self(3);
        stop(3);

        settingsOf(3).advertise("").dataDirectory(directory.resolve("node-3"));
        start(3);

        Spin.until(() -> node(3).failure() != null);
        assertThat(node(3).failure()).hasMessageContaining("if another machine has replaced this one");
        assertThat(node(1).status().members()).contains(successor);
    }

    @Thorough
    @Test
    void shouldGiveEachNodeItsOwnIdWhenSeveralJoinAtOnce() {
        begin(3);
        final ClientConfig cluster = cluster();

        final List<CompletableFuture<Properties>> joins = Stream.generate(
                        () -> Background.supply(() -> ClusterChange.join(cluster, 0)))
                .limit(6)
                .toList();

        assertThat(joins.stream().map(join -> Spin.join(join).getProperty("node.id")))
                .doesNotHaveDuplicates();
    }

    @Thorough
    @Test
    void shouldNotUseAnIdAgainWhenItsNodeWasRemoved() {
        begin(1);
        join();
        change(ClusterOperation.REMOVE, 2);
        stop(2);
        stop(1);
        start(1);

        assertThat(join()).isEqualTo(3);
    }

    /** The first node may only be late, and still start with its id. */
    @Thorough
    @Test
    void shouldNotUseAnIdAgainWhenItsNodeWasRemovedBeforeItStarted() {
        begin(1);
        assertThat(ClusterChange.join(cluster(), 0)).containsEntry("node.id", "2");
        change(ClusterOperation.REMOVE, 2);
        stop(1);
        start(1);

        assertThat(join()).isEqualTo(3);
    }

    @Test
    void shouldAddOneLearnerWhenTheAnswerToAJoinIsLost() throws IOException {
        begin(1);
        assertThat(ClusterChange.join(cluster(), 0)).containsEntry("node.id", "2");
        try (ServerSocket relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final CompletableFuture<?> lost = Background.supply(() -> relayUntil(relay, "node.id=3"));
            final CompletableFuture<?> unused = lost.thenRun(() -> relayUntil(relay, "never"));

            assertThat(ClusterChange.join(ClientConfig.of("127.0.0.1:" + relay.getLocalPort()), 0))
                    .containsEntry("node.id", "3");
        }
        assertThat(ClusterChange.join(cluster(), 0)).containsEntry("node.id", "4");
    }

    /** Connects clients to node 1, one after the other. Breaks the connection instead of passing on a text. */
    private boolean relayUntil(final ServerSocket relay, final String text) {
        while (true) {
            try (Socket client = relay.accept();
                    Socket node = new Socket(
                            relay.getInetAddress(), node(1).config().self().clientPort())) {
                final CompletableFuture<?> unused = Background.supply(() -> copyUntil(client, node, text));
                if (copyUntil(node, client, text)) {
                    return true;
                }
            } catch (final IOException e) {
                return false;
            }
        }
    }

    /** Returns whether the text has arrived. */
    private static boolean copyUntil(final Socket from, final Socket to, final String text) {
        final byte[] bytes = new byte[4096];
        try (to) {
            for (int count; (count = from.getInputStream().read(bytes)) > 0; ) {
                if (new String(bytes, 0, count, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
                to.getOutputStream().write(bytes, 0, count);
            }
            return false;
        } catch (final IOException e) {
            return false;
        }
    }

    @Test
    void shouldRejectAJoinWhenTheIdBelongsToAMember() {
        begin(1);
        assertThat(ClusterChange.join(cluster(), 9)).containsEntry("node.id", "9");
        assertThat(ClusterChange.join(cluster(), 9))
                .as("repeated before the node has run")
                .containsEntry("node.id", "9");

        assertThatThrownBy(() -> ClusterChange.join(cluster(), 1))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("this id belongs to a member: nodeId=1");
    }

    @Thorough
    @Test
    void shouldListenOnTheBoundAddressWhenAnotherOneIsAdvertised() {
        final Member bound = LocalCluster.membersOnFreePorts(1)[0];
        final Member advertised = new Member(1, "127.0.0.2", Ports.free(), Ports.free());
        settings.put(1, config(1).members(advertised).bind(bound.address()));
        start(1);

        try (TypedClient<Long, String, Long> client = new TypedClient<>(
                BalsaClient.connect(ClientConfig.of(bound.clientAddress())), ReplicatedCounter.CODECS)) {
            assertThat(client.command(1L)).isEqualTo(1);
        }
        assertThat(add(1, 1)).isEqualTo(2);
        assertThat(node(1).status().members()).containsExactly(advertised);
    }

    private void begin(final int size) {
        final Member[] members = LocalCluster.membersOnFreePorts(size);
        for (int nodeId = 1; nodeId <= size; nodeId++) {
            settings.put(nodeId, config(nodeId).members(members));
            start(nodeId);
        }
        // A test may stop a member at once, and the cluster needs all of them to begin.
        nodes.values().forEach(node -> Spin.join(node.initCluster()));
    }

    private NodeConfig.Builder config(final int nodeId) {
        return SmallNode.config().clusterId(7).nodeId(nodeId).dataDirectory(directory.resolve("node-" + nodeId));
    }

    /** Starts a new voter, and returns its id. */
    private int join() {
        final Properties given = ClusterChange.join(cluster(), 0);
        final int nodeId = Integer.parseInt(given.getProperty("node.id"));
        settings.put(nodeId, config(nodeId).properties(given).advertise(newAddress()));
        start(nodeId);
        Spin.until(() -> node(nodeId).status().membership().isLearner(nodeId));
        change(ClusterOperation.ADD_VOTER, nodeId);
        return nodeId;
    }

    /** Takes the operator's steps for a stopped node. */
    private void move(final int nodeId, final String address) {
        final NodeConfig config = settingsOf(nodeId).advertise(address).build();
        IoUtil.deleteIfExists(LocationMark.pathIn(config.dataDirectory()).toFile());
    }

    private void start(final int nodeId) {
        nodes.put(nodeId, RaftNode.launch(settingsOf(nodeId).build(), new ReplicatedCounter()));
    }

    private void stop(final int nodeId) {
        node(nodeId).close();
        nodes.remove(nodeId);
    }

    private Member self(final int nodeId) {
        return node(nodeId).config().self();
    }

    private void awaitSameAddresses() {
        final List<Member> expected =
                nodes.keySet().stream().sorted().map(this::self).toList();
        Spin.until(() ->
                nodes.values().stream().allMatch(node -> node.status().members().equals(expected)));
    }

    private void change(final ClusterOperation operation, final int nodeId) {
        ClusterChange.send(cluster(), operation, nodeId);
    }

    /** Adds a number with a client in the process of a node, and returns the sum. */
    private long add(final int nodeId, final long amount) {
        try (TypedClient<Long, String, Long> client =
                new TypedClient<>(BalsaClient.of(node(nodeId)), ReplicatedCounter.CODECS)) {
            return client.command(amount);
        }
    }

    private TypedClient<Long, String, Long> client() {
        return new TypedClient<>(BalsaClient.connect(cluster()), ReplicatedCounter.CODECS);
    }

    private ClientConfig cluster() {
        return ClientConfig.of(nodes.values().stream()
                .map(node -> node.config().self().clientAddress())
                .collect(Collectors.joining(",")));
    }

    private static String newAddress() {
        return "127.0.0.1:" + Ports.free() + ":" + Ports.free();
    }

    private RaftNode node(final int nodeId) {
        return Objects.requireNonNull(nodes.get(nodeId));
    }

    private NodeConfig.Builder settingsOf(final int nodeId) {
        return Objects.requireNonNull(settings.get(nodeId));
    }
}
