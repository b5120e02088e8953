package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.client.ReadMode;
import io.balsa.consensus.Role;
import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.WatchedDisk;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes whose state machine on disk blocks in one kind of call. With {@code -Dbalsa.long=true}, it blocks for ten seconds. */
@Thorough
class ApplyThreadTest {
    /** Longer than the longest election timeout. */
    private static final long BLOCK_MS = Boolean.getBoolean("balsa.long") ? 10_000 : 1_000;
    /** The commands of one burst do not fit into the ingress ring. */
    private static final int BURST = 200;

    private static final byte[] REQUEST = new byte[1000];

    @TempDir
    private Path directory;

    private final Member[] members = LocalCluster.membersOnFreePorts(3);
    private final List<RaftNode> nodes = new ArrayList<>();
    private final CompletableFuture<Void> entered = new CompletableFuture<>();
    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final BalsaClient client = BalsaClient.open(ClientConfig.builder()
            .members(Arrays.stream(members).map(Member::clientAddress).collect(Collectors.joining(",")))
            .requestTimeout(Duration.ofSeconds(30).plusMillis(3 * BLOCK_MS))
            .build());
    /** Pattern for the kind of the slow call and the id of its node. */
    private volatile String slowCall = "";
    /** Time of a slow call, 0 if it lasts until the release. */
    private volatile long slowCallMs;

    /** The ids of the leaders that were offered commands, in the order of their terms. */
    private final Deque<Integer> askedLeaders = new ConcurrentLinkedDeque<>();

    private volatile IntPredicate isFull = nodeId -> false;
    private Disk disk = new FileDisk();
    private long stallMs = NodeSetting.APPLY_STALL_MS.defaultValue();

    @AfterEach
    void close() {
        release.complete(null);
        client.close();
        nodes.forEach(RaftNode::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "query", "late", "timer", "write", "hash", "checkpoint", "finish"})
    void shouldKeepTheLeaderDuringASlowCall(final String kind) {
        final NodeStatus leader = start(3).status();
        final long term = leader.term();
        slowCall = kind + leader.leaderId();

        final CompletableFuture<?> before = CompletableFuture.allOf(client.queryAsync(REQUEST), burst());
        Spin.join(entered);
        final CompletableFuture<?> during = burst();
        block();
        if (kind.equals("late") || kind.equals("finish")) {
            Spin.join(during);
        } else {
            assertThat(during).isNotDone();
            assertThat(leader.lastIndex() - leader.appliedIndex()).isLessThan(2 * BURST);
        }
        release.complete(null);

        Spin.join(CompletableFuture.allOf(before, during));
        assertThat(countIn(client.query(REQUEST))).isEqualTo(1 + 2 * BURST);
        assertThat(nodes).allMatch(node -> node.status().term() == term);
    }

    @Test
    void shouldCommitWithAFollowerThatRestoresSlowly() {
        start(3);
        nodes.removeLast().close();
        client.command(REQUEST);
        final RaftNode leader = leader();
        while (leader.status().firstIndex() <= 1) {
            Spin.join(burst());
        }
        final long term = leader.status().term();
        slowCall = "restore3";
        final RaftNode late = launch(3);
        Spin.join(entered);
        Spin.until(() -> late.status().lastIndex() == leader.status().lastIndex());

        nodes.get(2 - leader.config().nodeId()).close();
        block();
        Spin.join(burst());
        release.complete(null);

        Spin.until(() -> late.appliedIndex() == leader.appliedIndex());
        assertThat(Spin.join(late.query(REQUEST, ReadMode.LOCAL))).isEqualTo(client.query(REQUEST));
        assertThat(leader.status().term()).isEqualTo(term);
    }

    @Test
    void shouldHandOverWhenACallHangs() {
        stallMs = 500;
        slowCall = "apply" + start(3).config().nodeId();

        Spin.join(burst());

        assertThat(entered).isDone();
        assertThat(countIn(client.query(REQUEST))).isEqualTo(1 + BURST);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 300})
    void shouldHandOverEachTimeALaggingNodeBecomesLeader(final long callMs) {
        final int slowId = start(3).config().nodeId() % 3 + 1;
        slowCallMs = callMs;
        slowCall = "apply" + slowId;
        Spin.join(burst());

        for (int time = 0; time < 3; time++) {
            Spin.join(leader().transferLeadership(slowId));
            client.command(REQUEST);
            assertThat(leader().config().nodeId()).isNotEqualTo(slowId);
        }
    }

    @Test
    void shouldNotChooseALaggingSuccessorWhenTheLeaderStops() {
        stallMs = 500;
        final RaftNode first = start(3);
        final long term = first.status().term();
        slowCall = "apply" + (first.config().nodeId() == 1 ? 2 : 1);
        client.command(REQUEST);
        block();

        first.close();

        client.command(REQUEST);
        assertThat(leader().status().term()).isEqualTo(term + 1);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 20})
    void shouldKeepEvenANewLeaderWhenAllNodesLag(final long callMs) {
        stallMs = 1_000;
        final RaftNode first = start(3);
        final long term = first.status().term();
        slowCallMs = callMs;
        slowCall = "apply.";
        final CompletableFuture<?> commands = burst();
        Spin.join(entered);
        block();

        Spin.join(first.transferLeadership(first.config().nodeId() % 3 + 1));
        block();
        block();

        release.complete(null);
        Spin.join(commands);
        assertThat(nodes).allMatch(node -> node.status().term() == term + 1);
    }

    @Test
    void shouldLimitTheLogOfALaggingFollowerByItsFreeSpace() {
        disk = WatchedDisk.withFreeBytes(4 << 20);
        final RaftNode follower = nodes.get(start(3).config().nodeId() % 3);
        slowCall = "apply" + follower.config().nodeId();

        for (int i = 0; i < 50; i++) {
            Spin.join(burst());
        }
        block();

        assertThat(follower.status().lastIndex()).isLessThan(40 * BURST);
        release.complete(null);
        Spin.until(() -> follower.appliedIndex() == leader().appliedIndex());
        assertThat(countIn(Spin.join(follower.query(REQUEST, ReadMode.LOCAL)))).isEqualTo(1 + 50 * BURST);
    }

    @Test
    void shouldHandOverWhenLateAnswersHang() {
        stallMs = 500;
        final RaftNode first = start(3);
        slowCall = "late" + first.config().nodeId();

        assertThat(countIn(client.query(REQUEST))).isOne();

        assertThat(leader()).isNotSameAs(first);
    }

    @Test
    void shouldHandOverOnlyWhenAFullDiskIsTheReasonForARejection() {
        final RaftNode first = start(3);
        assertThatThrownBy(() -> client.command(new byte[1])).isInstanceOf(LeaderDiskFullException.class);
        block();
        assertThat(leader()).isSameAs(first);

        isFull = nodeId -> nodeId == first.config().nodeId();
        Spin.until(this::tryCommand);

        assertThat(leader()).isNotSameAs(first);
    }

    @Test
    void shouldKeepALeaderWhenTheDisksOfAllStatesAreFull() {
        final long term = start(3).status().term();
        isFull = nodeId -> true;

        // The nodes notice their full disks at different times. So the leadership returns after two or three steps.
        Spin.until(() ->
                !tryCommand() && askedLeaders.size() > Set.copyOf(askedLeaders).size());
        final int handOvers = askedLeaders.size() - 1;
        block();

        assertThat(tryCommand()).isFalse();
        assertThat(handOvers).isBetween(2, 3);
        assertThat(leader().status().term()).isEqualTo(term + handOvers);
        assertThat(leader().status().rejectsWrites()).isTrue();
        assertThat(leader().status().whyNoWrites()).isNotEmpty();
        isFull = nodeId -> false;
        Spin.until(() -> !leader().status().rejectsWrites());
    }

    @ParameterizedTest
    @ValueSource(strings = {"query", "late"})
    void shouldStopWhenAQueryMeetsADiskError(final String kind) throws InterruptedException {
        final RaftNode leader = start(3);
        release.completeExceptionally(new ApplyException("bad sector", new IOException()));
        slowCall = kind + leader.config().nodeId();

        assertThat(countIn(client.query(REQUEST))).isOne();

        leader.awaitStop();
        assertThat(leader.failure()).hasMessageContaining("bad sector");
    }

    private static void block() {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BLOCK_MS);
        Spin.until(() -> System.nanoTime() - endNs > 0);
    }

    private CompletableFuture<?> burst() {
        return CompletableFuture.allOf(
                Stream.generate(() -> client.commandAsync(REQUEST)).limit(BURST).toArray(CompletableFuture<?>[]::new));
    }

    private static long countIn(final byte[] response) {
        return new UnsafeBuffer(response).getLong(0);
    }

    /** Starts nodes, sends one command, and returns the leader. */
    private RaftNode start(final int count) {
        IntStream.rangeClosed(1, count).forEach(this::launch);
        client.command(REQUEST);
        return leader();
    }

    private RaftNode leader() {
        final List<RaftNode> leaders = new ArrayList<>();
        Spin.until(() -> leaders.addAll(nodes.stream()
                .filter(node -> node.status().role() == Role.LEADER)
                .toList()));
        return leaders.get(0);
    }

    private boolean tryCommand() {
        try {
            client.command(REQUEST);
            return true;
        } catch (final LeaderDiskFullException e) {
            return false;
        }
    }

    private RaftNode launch(final int nodeId) {
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(directory.resolve("node-" + nodeId))
                .threadingMode(ThreadingMode.SHARED_ADAPTIVE_SYNC)
                .set(NodeSetting.MAX_COMMAND_BYTES, 4 << 10)
                .set(NodeSetting.INGRESS_RING_BYTES, 64 << 10)
                .set(NodeSetting.SNAPSHOT_ENTRIES, BURST / 2)
                .set(NodeSetting.LOG_TAIL_ENTRIES, 0)
                .set(NodeSetting.STATE_COMPARE_ENTRIES, BURST / 2)
                .set(NodeSetting.APPLY_STALL_MS, stallMs)
                .build();
        nodes.add(RaftNode.launch(
                new MachineEnvironment(disk, SystemNanoClock.INSTANCE),
                config,
                new Counter(nodeId),
                FatalErrorPolicy.log()));
        return nodes.get(nodeId - 1);
    }

    /** Counts commands. Only its checkpoints are durable. */
    private final class Counter implements DiskStateMachine, TimedStateMachine {
        private final int nodeId;
        private Timers timers;
        private long count;
        private long writtenIndex;
        private byte[] lastRecord = {};

        Counter(final int nodeId) {
            this.nodeId = nodeId;
        }

        private void call(final String kind) {
            if ((kind + nodeId).matches(slowCall)) {
                entered.complete(null);
                Spin.join(
                        (slowCallMs == 0
                                ? release
                                : release.copy().completeOnTimeout(null, slowCallMs, TimeUnit.MILLISECONDS)));
            }
        }

        @Override
        public boolean canTake(
                final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
            if (!Objects.equals(askedLeaders.peekLast(), nodeId)) {
                askedLeaders.add(nodeId);
            }
            return length == REQUEST.length && !isDiskFull();
        }

        @Override
        public boolean isDiskFull() {
            return isFull.test(nodeId);
        }

        @Override
        public void useTimers(final Timers clock) {
            timers = clock;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            call("apply");
            count++;
            timers.schedule(1, 0);
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            call("timer");
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            call("query");
            final long view = count;
            response.later(task -> new Thread(task).start(), late -> {
                call("late");
                late.buffer().putLong(0, view);
                late.length(Long.BYTES);
            });
        }

        @Override
        public long quickHash() {
            call("hash");
            return count;
        }

        @Override
        public long open(final Path folder) {
            return 0;
        }

        @Override
        public void writeBatch(final long index, final DirectBuffer record, final int offset, final int length) {
            call("write");
            writtenIndex = index;
            lastRecord = new byte[length];
            record.getBytes(offset, lastRecord);
        }

        @Override
        public byte[] readRecord(final long index) {
            return writtenIndex == 0 || index > writtenIndex ? null : lastRecord;
        }

        @Override
        public void deleteRecords(final long untilIndexExclusive) {}

        @Override
        public Checkpoint beginCheckpoint(final Path folder) throws IOException {
            call("checkpoint");
            final ByteBuffer state = ByteBuffer.allocate(2 * Long.BYTES + lastRecord.length);
            Files.write(
                    Files.createDirectory(folder).resolve("state"),
                    state.putLong(writtenIndex).putLong(count).put(lastRecord).array());
            return () -> call("finish");
        }

        @Override
        public long restore(final Path checkpoint) throws IOException {
            call("restore");
            final ByteBuffer state = ByteBuffer.wrap(Files.readAllBytes(checkpoint.resolve("state")));
            writtenIndex = state.getLong();
            count = state.getLong();
            lastRecord = new byte[state.remaining()];
            state.get(lastRecord);
            return writtenIndex;
        }

        @Override
        public void close() {}
    }
}
