package io.balsa.ranges.simulation;

import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.client.RegisterClient;
import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.server.Machines;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.simulation.SimScheduler;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rocksdb.RocksDB;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/** The groups of three hosts in real databases, without Raft. Each command is a batch of its own, which costs the most. */
final class CountedGroups implements Groups, AutoCloseable {
    private static final int HOSTS = 3;
    private static final int MEMORY_BYTES = 128 << 20;
    private static final long QUERY_NS = 500_000;
    private static final long COMMAND_NS = 1_500_000;

    private final SimScheduler scheduler = new SimScheduler();
    private final Random random = new Random(1);
    private final Path folder;
    private final Statistics statistics;
    private final List<SharedDatabase> databases = new ArrayList<>();
    private final List<Machines> hosts = new ArrayList<>();
    private final Map<Integer, List<StateMachine>> replicas = new HashMap<>();
    private final List<DiskStateMachine.Part> parts = new ArrayList<>();

    /** Time for which each request occupies the store, which then serves one at a time. */
    long serviceNs;

    /** Whether the commands to the register never arrive, and end with an unknown outcome. */
    boolean losesRegisterCommands;

    /** How many commands a leader has not taken. */
    int refusals;

    private long busyUntilNs;
    private long commands;
    private long queries;
    private int commandBytes;
    private int mostCommandBytes;

    CountedGroups(final Path folder) throws IOException {
        this(folder, MEMORY_BYTES);
    }

    CountedGroups(final Path folder, final int memoryBytes) throws IOException {
        this.folder = folder;
        RocksDB.loadLibrary();
        statistics = new Statistics();
        for (int host = 0; host < HOSTS; host++) {
            databases.add(SharedDatabase.open(
                    folder.resolve("database-" + host), memoryBytes, options -> options.setStatistics(statistics)));
            hosts.add(new Machines(databases.get(host), memoryBytes));
        }
        create(Route.REGISTER_GROUP);
        create(Route.FIRST_GROUP);
        final RegisterClient register = new RegisterClient(this);
        await(register.horizon());
        await(command(
                Route.FIRST_GROUP,
                Out.of(RangeOperation.IDENTIFY).number(register.storeId()).toBytes()));
    }

    private void create(final int groupId) throws IOException {
        replicas.put(groupId, new ArrayList<>());
        for (int host = 0; host < HOSTS; host++) {
            final StateMachine machine = hosts.get(host).create(groupId);
            replicas.get(groupId).add(machine);
            if (machine instanceof DiskStateMachine onDisk) {
                onDisk.open(Files.createDirectory(folder.resolve(host + "-" + groupId)));
            }
        }
    }

    /** Splits the range of the highest keys, as a keeper and the hosts do. */
    void splitLastAt(final byte[] key) throws IOException {
        splitLastAt(key, () -> {});
    }

    /** @param beforeEnd runs while no range in the directory has the keys */
    void splitLastAt(final byte[] key, final Runnable beforeEnd) throws IOException {
        final Out begin = Out.of(RegisterOperation.BEGIN_SPLIT)
                .number(replicas.size() - 1)
                .key(Key.of(key));
        final Change change = new In(await(command(Route.REGISTER_GROUP, begin.toBytes())))
                .list(Change::read)
                .get(0);
        create(change.rightGroupId());
        await(command(
                change.leftGroupId(),
                change.writeTo(Out.of(RangeOperation.SPLIT)).toBytes()));
        beforeEnd.run();
        await(command(
                Route.REGISTER_GROUP,
                Out.of(RegisterOperation.END_CHANGE)
                        .number(change.id())
                        .flag(true)
                        .toBytes()));
    }

    <T> T await(final CompletableFuture<T> future) {
        Spin.stepUntil(() -> scheduler.runUntil(scheduler.nowNs() + COMMAND_NS), future::isDone);
        return future.join();
    }

    /** Returns the highest sum of the lengths of unanswered commands. */
    int mostCommandBytes() {
        return mostCommandBytes;
    }

    Map<String, Long> counts() {
        return new TreeMap<>(Map.of(
                "commands",
                commands,
                "queries",
                queries,
                "rocksdb.gets",
                statistics.getTickerCount(TickerType.NUMBER_KEYS_READ),
                "rocksdb.rows",
                statistics.getTickerCount(TickerType.NUMBER_KEYS_WRITTEN)));
    }

    private CompletableFuture<byte[]> send(final long roundNs, final Supplier<byte[]> work) {
        busyUntilNs = Math.max(busyUntilNs, nanoTime()) + serviceNs;
        return pause(busyUntilNs - nanoTime() + roundNs / 2)
                .thenApply(none -> work.get())
                .thenCompose(answer -> pause(roundNs / 2).thenApply(none -> answer));
    }

    @Override
    public CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
        if (losesRegisterCommands && groupId == Route.REGISTER_GROUP) {
            return pause(COMMAND_NS).thenApply(none -> {
                throw new IndeterminateOutcomeException("lost");
            });
        }
        if (!replicas.get(groupId).get(groupId % HOSTS).canTake(new UnsafeBuffer(command), 0, command.length, 0)) {
            refusals++;
            return pause(QUERY_NS).thenApply(none -> {
                throw new LeaderDiskFullException("refused");
            });
        }
        final Entry entry = new Entry(++commands, nanoTime() / 1_000_000, new UnsafeBuffer(command), parts);
        commandBytes += command.length;
        mostCommandBytes = Math.max(mostCommandBytes, commandBytes);
        return send(COMMAND_NS, () -> {
                    try {
                        byte[] answer = null;
                        for (int host = 0; host < HOSTS; host++) {
                            answer = apply(host, replicas.get(groupId).get(host), entry);
                        }
                        return answer;
                    } catch (final IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .whenComplete((answer, error) -> commandBytes -= command.length);
    }

    private byte[] apply(final int host, final StateMachine machine, final Entry entry) throws IOException {
        final byte[] answer = Answer.of(writer -> machine.apply(entry, writer));
        if (!parts.isEmpty()) {
            final Path files = folder.resolve("part-" + host + "-" + entry.index);
            parts.remove(0).write(files);
            ((DiskStateMachine) replicas.get(replicas.size() - 1).get(host)).restore(files);
        }
        if (machine instanceof DiskStateMachine onDisk) {
            onDisk.writeBatch(entry.index, new UnsafeBuffer(answer), 0, answer.length);
        }
        return answer;
    }

    @Override
    public CompletableFuture<byte[]> query(final int groupId, final byte[] query) {
        queries++;
        final StateMachine leader = replicas.get(groupId).get(groupId % HOSTS);
        return send(
                QUERY_NS, () -> Answer.of(writer -> leader.query(new UnsafeBuffer(query), 0, query.length, writer)));
    }

    @Override
    public void forget(final int groupId) {}

    @Override
    public CompletableFuture<Void> pause(final long durationNs) {
        final CompletableFuture<Void> pause = new CompletableFuture<>();
        scheduler.after(durationNs, () -> pause.complete(null));
        return pause;
    }

    @Override
    public long timeoutNs() {
        return 1_000 * (COMMAND_NS + serviceNs);
    }

    @Override
    public long nanoTime() {
        return scheduler.nowNs();
    }

    @Override
    public long random() {
        return random.nextLong() & Long.MAX_VALUE;
    }

    @Override
    public void close() {
        replicas.values().forEach(CloseHelper::closeAll);
        CloseHelper.closeAll(databases);
        statistics.close();
    }

    private record Entry(long index, long timeMs, DirectBuffer buffer, List<DiskStateMachine.Part> parts)
            implements CommittedCommand {
        @Override
        public long term() {
            return 1;
        }

        @Override
        public long sessionId() {
            return 1;
        }

        @Override
        public int version() {
            return Format.THIRD_COMMAND_VERSION;
        }

        @Override
        public int offset() {
            return 0;
        }

        @Override
        public int length() {
            return buffer.capacity();
        }

        @Override
        public void splitFiles(final int groupId, final DiskStateMachine.Part part, final long... timerIds) {
            parts.add(part);
        }
    }
}
