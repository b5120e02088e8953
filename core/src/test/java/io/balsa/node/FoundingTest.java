package io.balsa.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterInit;
import io.balsa.client.GroupClient;
import io.balsa.client.HostAdmin;
import io.balsa.client.Impairment;
import io.balsa.client.hosts.FoundingDesk.Stage;
import io.balsa.client.hosts.Inventory;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.FileDisk;
import io.balsa.kv.tools.cluster.ClusterProgram;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.tools.CommandLines;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What nodes and hosts without data say while they wait, and what {@code cluster init} does. They act as if they ran beyond loopback. */
@Slow
class FoundingTest {
    private static final String INIT = "balsa cluster init --at 127.0.0.1:";

    private final Member[] members = LocalCluster.membersOnFreePorts(3);
    private final List<AutoCloseable> started = new ArrayList<>();

    @RegisterExtension
    private final CapturedLog events = new CapturedLog("io.balsa.node");

    @TempDir
    private Path directory;

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(started);
    }

    @Test
    void shouldNameTheMissingMemberAndBeginWhenItAnswers() {
        node(config(1, 3));
        node(config(2, 3));

        Spin.poll(() -> !events.linesWith("nodeId=1, awaited=[3]").isEmpty());
        assertThat(run(1, "status --check", 1, 2)).contains("all first members have answered");
        assertThatThrownBy(() -> new ClusterInit(impatient(1, 2)).run(reason -> {}))
                .hasMessageContaining("awaited=[3]");
        try (BalsaClient client = BalsaClient.open(impatient(1))) {
            assertThatThrownBy(() -> client.command(CountingMachine.ADD)).hasMessageContaining("awaited=[3]");
        }

        node(config(3, 3));
        assertThat(run(0, "init", 1, 2, 3)).contains("nothing was changed");
    }

    @Test
    void shouldFoundASoleMemberOnlyOnItsOrderAndOnlyOnce() {
        final RaftNode first = node(config(1, 1));
        Spin.poll(() -> !events.linesWith(INIT).isEmpty());
        assertThat(run(1, "status --check", 1)).contains(INIT);
        assertThat(first.status().term()).isZero();

        assertThat(run(0, "init", 1)).contains("the cluster is founded");
        Spin.join(first.submit(CountingMachine.ADD));
        first.close();
        final RaftNode again = node(config(1, 1));

        assertThat(CountingMachine.countOf(again.submit(CountingMachine.ADD))).isEqualTo(2);
        assertThat(run(0, "init", 1)).contains("nothing was changed");
        Spin.join(again.initCluster());
    }

    @Test
    void shouldRefuseTheOrderWhenALaterMemberHasData() {
        final RaftNode first = node(config(1, 1));
        Spin.join(first.initCluster());
        final RaftNode second = node(config(2, 1));
        Spin.poll(() -> first.addresses().members().size() == 2);
        Spin.join(
                first.changeMembership(MembershipChange.builder().addLearner(2).build()));
        Spin.poll(() -> second.appliedIndex() == first.appliedIndex());
        first.close();

        final RaftNode emptied = node(config(1, 1).dataDirectory(directory.resolve("empty")));

        Spin.poll(() -> emptied.host().founding().status().stage() == Stage.REFUSED);
        assertThat(run(1, "init", 1)).contains("no second cluster is founded");
        assertThatThrownBy(() -> Spin.join(emptied.initCluster())).hasMessageContaining("another member has");
        assertThat(emptied.status().lastIndex()).isZero();
    }

    @Test
    void shouldGiveNoOrderWhenANodeWithDataCannotReachTheEmptyOne() {
        final RaftNode first = node(config(1, 1));
        final NodeConfig apart = config(2, 2).members(members[1]).build();
        started.add(RaftNode.launch(apart, new CountingMachine()));
        Spin.join(((RaftNode) started.getLast()).initCluster());

        assertThat(run(1, "init", 1, 2)).contains("some nodes have data");

        assertThat(first.host().founding().status().stage()).isEqualTo(Stage.AWAITS_ORDER);
    }

    @Test
    void shouldGiveNoOrderWhileAGivenAddressIsSilent() {
        final RaftNode first = node(config(1, 1));

        assertThatThrownBy(() -> new ClusterInit(impatient(1, 2)).run(reason -> {}))
                .hasMessageContaining(members[1].clientAddress());

        Spin.poll(() -> first.host().founding().status().stage() == Stage.AWAITS_ORDER);
        final CompletableFuture<Void> order = first.initCluster();
        first.close();
        assertThat(order).isDone();
    }

    @Test
    void shouldRefuseTheOrderWhenTheSettingsSayThatTheClusterExists() {
        node(config(1, 1).set(NodeSetting.CLUSTER_EXISTS, 1));

        assertThat(run(1, "init", 1)).contains("cluster.exists=1");
    }

    @Test
    void shouldCreateNoGroupOnASoleHostBeforeItsOrder() {
        final RaftHost host = host(config(1, 1));
        final CompletableFuture<Void> created = host.create(7, 1);

        Spin.poll(() -> !events.linesWith(INIT).isEmpty());
        assertThat(run(1, "status --check", 1)).contains(INIT);
        try (GroupClient client = GroupClient.open(impatient(1))) {
            assertThatThrownBy(() -> client.group(7).command(CountingMachine.ADD))
                    .hasMessageContaining(INIT);
        }
        assertThatThrownBy(() -> HostAdmin.of(impatient(1)).create(8, 1, 1)).hasMessageContaining(INIT);
        assertThat(created).isNotDone();

        assertThat(run(0, "init", 1)).contains("the cluster is founded");
        Spin.join(created);
        host.close();
        Spin.join(host(config(1, 1)).create(8, 1));
    }

    @Test
    void shouldJoinTheirGroupWhenTwoEmptyHostsMeetTheThird() {
        final List<RaftHost> hosts =
                IntStream.of(1, 2, 3).mapToObj(id -> host(config(id, 3))).toList();
        hosts.stream().map(host -> host.create(7, 1, 2, 3)).toList().forEach(Spin::join);
        Spin.join(hosts.get(2).group(7).submit(CountingMachine.ADD));
        Spin.poll(() -> inventoryOf(3).holdersOf(7).count() == 3);
        hosts.forEach(RaftHost::close);
        final List<RaftHost> emptied = IntStream.of(1, 2)
                .mapToObj(id -> host(config(id, 3).dataDirectory(directory.resolve("mistyped-" + id))))
                .toList();

        final List<CompletableFuture<Void>> created =
                emptied.stream().map(host -> host.create(7, 1, 2, 3)).toList();

        Spin.poll(() -> events.linesWith("awaited=[3]").size() >= 2);
        assertThat(created).noneMatch(CompletableFuture::isDone);
        host(config(3, 3));
        created.forEach(Spin::join);
        assertThat(emptied)
                .extracting(host -> host.group(7).status().impairment().cause())
                .containsOnly(Impairment.Cause.REJOIN);
    }

    /** A node above the number of first members joins with its own address. */
    private NodeConfig.Builder config(final int nodeId, final int firstCount) {
        return SmallNode.config()
                .clusterId(42)
                .nodeId(nodeId)
                .members(List.of(members).subList(0, firstCount).toArray(Member[]::new))
                .advertise(nodeId > firstCount ? members[nodeId - 1].address() : "")
                .adminUsers("*")
                .dataDirectory(directory.resolve("node-" + nodeId));
    }

    private RaftNode node(final NodeConfig.Builder config) {
        final RaftNode node =
                RaftNode.launch(beyondLoopback(), config.build(), new CountingMachine(), FatalErrorPolicy.log());
        started.add(node);
        return node;
    }

    private RaftHost host(final NodeConfig.Builder config) {
        final RaftHost host =
                RaftHost.launch(beyondLoopback(), config.build(), id -> new CountingMachine(), FatalErrorPolicy.log());
        started.add(host);
        return host;
    }

    private static Environment beyondLoopback() {
        return new MachineEnvironment(new FileDisk(), System::nanoTime) {
            @Override
            public boolean isLoopback(final NodeConfig config) {
                return false;
            }
        };
    }

    private Inventory inventoryOf(final int hostId) {
        return TestHosts.inventory(hostId, addresses(hostId));
    }

    private String addresses(final int... nodeIds) {
        return IntStream.of(nodeIds)
                .mapToObj(id -> members[id - 1].clientAddress())
                .collect(Collectors.joining(","));
    }

    private ClientConfig impatient(final int... nodeIds) {
        return ClientConfig.builder()
                .members(addresses(nodeIds))
                .requestTimeout(Duration.ofSeconds(1))
                .build();
    }

    private String run(final int exitCode, final String words, final int... nodeIds) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(bytes, true, UTF_8);
        final String[] arguments = (words + " --at " + addresses(nodeIds)).split(" ", -1);
        final int found = CommandLines.run(
                ClusterProgram.commandLine(out, arguments).setErr(new PrintWriter(out, true, UTF_8)), out, arguments);
        assertThat(found).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }
}
