package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.ColdDisk;
import io.balsa.disk.DiskMapping;
import io.balsa.disk.FileDisk;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No duty cycle reads a part of its log that is not in memory. With a {@link ColdDisk}, such a read stops the member. */
@Slow
class ColdLogTest {
    private static final int COMMAND_BYTES = 4000;
    private static final int COMMANDS = 1000;

    private static NodeConfig.Builder withSmallBuffer(final NodeConfig.Builder config) {
        return config.set(NodeSetting.APPEND_BUFFER_BYTES, 256 << 10);
    }

    abstract static class Members {
        private final List<ColdDisk> caches =
                Stream.generate(() -> new ColdDisk(new FileDisk())).limit(3).toList();
        private final Set<String> loadingThreads = ConcurrentHashMap.newKeySet();
        private final CompletableFuture<Void> diskAnswers = new CompletableFuture<>();

        @TempDir
        Path directory;

        int written;

        abstract void launch();

        abstract void start(int id);

        abstract void stop(int id);

        abstract CompletableFuture<?> submit(int number, byte[] command);

        abstract long appliedCount(int id);

        abstract Stream<Throwable> failures();

        abstract void close();

        @AfterEach
        void end() {
            diskAnswers.complete(null);
            close();
        }

        @Test
        void shouldCommitWhileAReturningMemberWaitsForTheDisk() {
            launch();
            write(10);
            stop(3);
            write(COMMANDS);
            evictAndHoldLoads();

            start(3);
            awaitUnharmed(() -> !loadingThreads.isEmpty());
            write(10);
            assertThat(appliedCount(3)).isLessThan(COMMANDS);

            diskAnswers.complete(null);
            awaitUnharmed(() -> appliedCount(3) == written);
            assertThat(loadingThreads).allMatch(name -> name.startsWith("balsa-segment-"));
            assertThat(caches)
                    .allMatch(cache -> cache.loadCount() <= COMMANDS * COMMAND_BYTES / DiskMapping.BLOCK_BYTES + 2);
        }

        /** The election also needs the first entry of the previous term. */
        @Test
        void shouldElectALeaderAndApplyAColdLogAfterARestart() {
            launch();
            write(COMMANDS);
            IntStream.of(1, 2, 3).forEach(this::stop);
            start(1);
            evictAndHoldLoads();

            start(2);
            awaitUnharmed(() -> loadingThreads.contains("balsa-segment-1"));
            diskAnswers.complete(null);

            awaitUnharmed(() -> appliedCount(1) == written);
        }

        ColdDisk cache(final int id) {
            return caches.get(id - 1);
        }

        private void evictAndHoldLoads() {
            for (final ColdDisk cache : caches) {
                cache.beforeLoad(() -> {
                    loadingThreads.add(Thread.currentThread().getName());
                    diskAnswers.join();
                });
                cache.evictUnused();
            }
        }

        /** Sends a few commands at a time, so that all readers find them in the append buffer. */
        void write(final int count) {
            for (int batch = 0; batch < count / 10; batch++) {
                final List<CompletableFuture<?>> sent = Stream.<CompletableFuture<?>>generate(this::send)
                        .limit(10)
                        .toList();
                awaitUnharmed(() -> sent.stream().allMatch(CompletableFuture::isDone));
                sent.forEach(Spin::join);
            }
        }

        private CompletableFuture<?> send() {
            return submit(written++, new byte[COMMAND_BYTES]);
        }

        void awaitUnharmed(final BooleanSupplier condition) {
            Spin.until(() -> {
                assertThat(failures()).allMatch(failure -> failure == null);
                return condition.getAsBoolean();
            });
        }
    }

    @Nested
    class Nodes extends Members {
        private final RaftNode[] nodes = new RaftNode[3];
        private final CountingMachine[] machines = new CountingMachine[3];
        private final Member[] members = LocalCluster.membersOnFreePorts(3);

        @Override
        void launch() {
            IntStream.of(1, 2, 3).forEach(this::start);
        }

        @Override
        void start(final int id) {
            machines[id - 1] = new CountingMachine();
            final NodeConfig.Builder config = SmallNode.config()
                    .clusterId(45)
                    .nodeId(id)
                    .members(members)
                    .dataDirectory(directory.resolve("node-" + id));
            nodes[id - 1] = RaftNode.launch(
                    new MachineEnvironment(cache(id).disk(), System::nanoTime),
                    withSmallBuffer(config).build(),
                    machines[id - 1],
                    FatalErrorPolicy.log());
        }

        @Override
        void stop(final int id) {
            nodes[id - 1].close();
        }

        @Override
        CompletableFuture<?> submit(final int number, final byte[] command) {
            return nodes[0].submit(command);
        }

        @Override
        long appliedCount(final int id) {
            return machines[id - 1].count;
        }

        @Override
        Stream<Throwable> failures() {
            return Stream.of(nodes).map(RaftNode::failure);
        }

        @Override
        void close() {
            CloseHelper.closeAll(nodes);
        }
    }

    @Nested
    class Hosts extends Members {
        private static final int GROUPS = 20;
        private static final int IDLE_GROUP = GROUPS;

        private final ConcurrentHashMap<List<Integer>, CountingMachine> machines = new ConcurrentHashMap<>();
        private final Set<Integer> runningIds = ConcurrentHashMap.newKeySet();
        private TestHosts hosts;

        @Override
        void launch() {
            launch(3, config -> config);
        }

        private void launch(final int count, final UnaryOperator<NodeConfig.Builder> settings) {
            hosts = new TestHosts(
                    directory, count, this::newMachine, config -> settings.apply(withSmallBuffer(config)));
            for (int id = 1; id <= count; id++) {
                stop(id);
                start(id);
            }
            hosts.create(
                    IntStream.range(0, GROUPS), IntStream.rangeClosed(1, count).toArray());
        }

        /** The collector must copy the entries of one idle group, and the snapshot of another. */
        @Test
        void shouldCompactAndCollectAColdLog() {
            launch(1, config -> config.set(NodeSetting.SNAPSHOT_LOG_BYTES, 4 << 20));
            hosts.create(IntStream.of(IDLE_GROUP, IDLE_GROUP + 1), 1);
            Spin.join(hosts.host(1).group(IDLE_GROUP).submit(CountingMachine.ADD));
            Spin.join(hosts.host(1).group(IDLE_GROUP + 1).submit(new byte[60_000]));

            while (hosts.metric(1, "balsa_log_collections_total") < 3) {
                write(50);
                cache(1).evictUnused();
            }

            assertThat(cache(1).loadCount()).isPositive();
            assertThat(hosts.host(1).group(0).status().firstIndex()).isGreaterThan(1);
            stop(1);
            start(1);
            awaitUnharmed(() -> appliedCount(1) == written + 2);
        }

        private CountingMachine newMachine(final int hostId, final int groupId) {
            final CountingMachine machine = new CountingMachine();
            machines.put(List.of(hostId, groupId), machine);
            return machine;
        }

        @Override
        void start(final int id) {
            hosts.start(id, cache(id).disk());
            runningIds.add(id);
        }

        @Override
        void stop(final int id) {
            runningIds.remove(id);
            hosts.stop(id);
            machines.keySet().removeIf(key -> key.get(0) == id);
        }

        @Override
        CompletableFuture<?> submit(final int number, final byte[] command) {
            return hosts.host(1).group(number % GROUPS).submit(command);
        }

        @Override
        long appliedCount(final int id) {
            return machines.entrySet().stream()
                    .filter(each -> each.getKey().get(0) == id)
                    .mapToLong(each -> each.getValue().count)
                    .sum();
        }

        @Override
        Stream<Throwable> failures() {
            return runningIds.stream().map(id -> hosts.host(id).failure());
        }

        @Override
        void close() {
            CloseHelper.close(hosts);
        }
    }
}
