package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.disk.FileDisk;
import io.balsa.node.host.HostProbe;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One member and its clients share the test's thread and a simulated clock. Each test runs on a node (0 groups), and on hosts. */
@Slow
class SharedRoundsTest implements ReplyHandler {
    private static final long STEP_NS = 50_000;
    private static final int SYNC_STEPS = 6;
    private static final int COMMANDS = 1_000;
    private static final UnsafeBuffer REQUEST = new UnsafeBuffer(new byte[4_000]);

    private final List<PipelinedClient> clients = new ArrayList<>();
    private SteppedAgents member;
    private long nowNs = STEP_NS;
    private int syncSteps = SYNC_STEPS;
    private int syncAge;
    private int syncs;
    private int answers;
    private int commandBytes = 8;

    @TempDir
    private Path directory;

    private void start(final int groups, final UnaryOperator<NodeConfig.Builder> settings) {
        final NodeConfig config = settings.apply(SmallNode.config())
                .clusterId(42)
                .nodeId(1)
                .members(LocalCluster.membersOnFreePorts(1))
                .dataDirectory(directory)
                .threadingMode(ThreadingMode.INVOKER)
                .set(NodeSetting.SNAPSHOT_ENTRIES, 0)
                .build();
        final Environment environment = new MachineEnvironment(new FileDisk(), () -> nowNs);
        final ClientConfig.Builder client =
                ClientConfig.builder().members(config.self().clientAddress());
        if (groups == 0) {
            member = SteppedNode.launch(environment, config, new CountingMachine(), FatalErrorPolicy.log());
            clients.add(new PipelinedClient(client.build(), this));
        } else {
            final RaftHost host =
                    RaftHost.launch(environment, config, groupId -> new CountingMachine(), FatalErrorPolicy.log());
            member = new SteppedHost(host);
            for (int groupId = 0; groupId < groups; groupId++) {
                final CompletableFuture<?> created = host.create(groupId, 1);
                Spin.until(() -> host.doWork() >= 0 && step() && created.isDone());
                clients.add(new PipelinedClient(client.group(groupId).build(), this));
            }
        }
        Spin.until(() -> step() && clients.stream().allMatch(PipelinedClient::isConnected));
        // Only then does a group count as alone.
        for (int i = 0; i < 10_000; i++) {
            step();
        }
    }

    @AfterEach
    void stop() {
        clients.forEach(PipelinedClient::close);
        member.close();
    }

    private boolean step() {
        nowNs += STEP_NS;
        clients.forEach(PipelinedClient::poll);
        if (member.isSyncRequested() && ++syncAge >= syncSteps) {
            syncAge = 0;
            syncs++;
            member.doSyncWork();
        }
        for (int work = 1; work > 0; ) {
            work = member.doConsensusWork();
        }
        return true;
    }

    /** Sends 10,000 commands a second, and returns the syncs that they needed. */
    private int sendAtAFixedRate(final boolean withQueries) {
        syncs = 0;
        answers = 0;
        for (int i = 0; i < COMMANDS; i++) {
            final PipelinedClient client = clients.get(i % clients.size());
            assertThat(client.offerCommand(REQUEST, 0, commandBytes)).isPositive();
            if (withQueries && i % 100 == 0) {
                assertThat(client.offerQuery(REQUEST, 0, 1)).isPositive();
            }
            step();
            step();
        }
        Spin.until(() -> step() && answers == COMMANDS);
        return syncs;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void shouldLetTheDiskRestAThirdOfTheTimeUnlessClientsRead(final int groups) {
        start(groups, config -> config);
        final int backToBack = 2 * COMMANDS / SYNC_STEPS;

        assertThat(sendAtAFixedRate(false)).isLessThan(backToBack * 7 / 10);
        assertThat(sendAtAFixedRate(true)).isGreaterThan(backToBack * 4 / 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldHoldNoCommandOnAMemberThatSpins(final int groups) {
        start(groups, config -> config.set(NodeSetting.IDLE_SPIN_US, 1));

        assertThat(sendAtAFixedRate(false)).isGreaterThan(2 * COMMANDS / SYNC_STEPS * 4 / 5);
    }

    @Test
    void shouldNotPauseWhenALimitCutsTheBatches() {
        start(0, config -> config.set(NodeSetting.INGRESS_BATCH, 2));

        assertThat(sendAtAFixedRate(false)).isGreaterThan(2 * COMMANDS / SYNC_STEPS * 4 / 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldNotPauseWhenTheBatchesWouldFillTheRing(final int groups) {
        start(
                groups,
                config -> config.set(NodeSetting.INGRESS_RING_BYTES, 64 << 10)
                        .set(NodeSetting.MAX_COMMAND_BYTES, REQUEST.capacity()));
        commandBytes = REQUEST.capacity();
        syncSteps = 2 * SYNC_STEPS;

        assertThat(sendAtAFixedRate(false)).isGreaterThan(2 * COMMANDS / syncSteps * 4 / 5);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldIgnoreTheSocketsOnlyIfNoOtherLoopNeedsThem(final int loops) {
        start(1, config -> config.set(NodeSetting.HOST_LOOPS, loops));
        sendAtAFixedRate(false);

        assertThat(HostProbe.mayPause(((SteppedHost) member).host().host())).isEqualTo(loops == 1);
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        assertThat(status).isEqualTo(ResponseStatus.OK);
        answers++;
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        assertThat(status).isEqualTo(ResponseStatus.OK);
    }
}
