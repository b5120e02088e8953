package io.balsa.ranges.simulation;

import io.balsa.apply.StateImage;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.UnknownGroupException;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.client.Groups;
import io.balsa.ranges.keeper.Keeper;
import io.balsa.ranges.keeper.KeeperRules;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.range.Range;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The store without Raft: each group is one state machine, and requests reach it late, out of order, or with an unknown outcome. Clients and
 * keepers pause and die, and the register's clock jumps. In some runs, the groups begin with the older command version, or a client has
 * the older release. A run takes a fraction of a second, so it tries many orders of events.
 */
final class ModelRun {
    private static final long MILLI_NS = 1_000_000;
    private static final long STORM_NS = 24_000 * MILLI_NS;
    private static final int CALLERS = 4;
    private static final int KEEPERS = 3;

    final Overseer overseer;

    private final long seed;
    private final SimScheduler scheduler = new SimScheduler();
    private final SimRandom random;
    private final Map<Integer, StateMachine> machines = new TreeMap<>();
    /** When each group gets the new command version. */
    final Map<Integer, Long> upgradeNs = new TreeMap<>();

    final Map<Integer, Long> thirdUpgradeNs = new TreeMap<>();
    private final Program[] programs = new Program[CALLERS + KEEPERS];
    private final Caller[] callers = new Caller[CALLERS];
    private final int valueBytes;
    private final long splitBytes;
    /** Whether the hosts of a removed group stay silent, instead of saying so. */
    boolean areRemovedSilent;

    /** How long the search for the middle of a range takes. */
    long middleNs;

    /** Requests to this group get no answer before their timeout. */
    int silentGroupId = -1;

    private double faultShare;
    private long index;
    private long clockOffsetMs;
    private int leaderTurn;

    ModelRun(final long seed) {
        this.seed = seed;
        random = SimRandom.of(seed, "model", 0);
        areRemovedSilent = seed % 5 == 1;
        overseer = new Overseer(scheduler, seed);
        // With long values, pages end early, and ranges refuse to freeze.
        valueBytes = seed % 8 == 0 ? 40_000 : 60;
        // In some runs, a single key can exceed the size of a range.
        splitBytes = seed % 16 == 8 ? valueBytes / 2 : 100L * valueBytes;
        machines.put(Route.REGISTER_GROUP, new WatchedRegister(overseer));
        machines.put(Route.FIRST_GROUP, new WatchedRange(Route.FIRST_GROUP, overseer));
        IntStream.range(0, programs.length).forEach(this::start);
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    Caller caller(final int number) {
        return callers[number];
    }

    void run() {
        faultShare = new double[] {0.002, 0.01, 0.04}[(int) (seed % 3)];
        for (long atNs = 0; atNs < STORM_NS; atNs += random.exponential(valueBytes > 100 ? 40e6 : 8e6)) {
            scheduler.at(atNs, this::call);
            if (random.happens(0.01)) {
                scheduler.at(atNs, this::strike);
            }
            if (seed % 2 == 0 && random.happens(0.03)) {
                scheduler.at(atNs, this::beginChange);
            }
            scheduler.runUntil(atNs);
        }
        faultShare = 0;
        callers[0].checkCalm(
                () -> Arrays.stream(callers).mapToInt(Caller::running).sum(),
                () -> machines.size() == overseer.serving().size() + 1 ? null : "groups=" + machines.keySet());
    }

    private int commandVersion(final int groupId) {
        final long atNs = upgradeNs.computeIfAbsent(
                groupId,
                id -> seed % 4 == 3
                        ? random.between(0, id == Route.REGISTER_GROUP ? STORM_NS / 3 : STORM_NS * 2 / 3)
                        : 0);
        final long thirdNs =
                thirdUpgradeNs.computeIfAbsent(groupId, id -> seed % 2 == 1 ? random.between(0, STORM_NS) : 0);
        return scheduler.nowNs() < atNs
                ? 0
                : scheduler.nowNs() < thirdNs ? Format.COMMAND_VERSION : Format.THIRD_COMMAND_VERSION;
    }

    private void call() {
        final int number = random.below(CALLERS);
        if (callers[number].running() < 6 && programs[number].pausedUntilNs <= scheduler.nowNs()) {
            callers[number].call();
        }
    }

    /** A keeper records a change for a range that has become busy meanwhile, and dies. */
    private void beginChange() {
        final List<Map.Entry<Integer, Span>> ranges =
                List.copyOf(overseer.serving().entrySet());
        if (!ranges.isEmpty()) {
            final Map.Entry<Integer, Span> range = ranges.get(random.below(ranges.size()));
            final Key start = range.getValue().from();
            final Out request = random.happens(0.6)
                    ? Out.of(RegisterOperation.BEGIN_MERGE)
                            .number(range.getKey())
                            .key(start)
                    : Out.of(RegisterOperation.BEGIN_SPLIT)
                            .number(range.getKey())
                            .key(callers[0].nextKey());
            sendToRegister(request);
        }
    }

    void sendToRegister(final Out request) {
        Futures.ignore(programs[CALLERS].command(Route.REGISTER_GROUP, request.toBytes()));
    }

    private void strike() {
        final int number = random.below(programs.length);
        switch (random.below(7)) {
            case 0, 1 -> start(number);
            case 2 -> programs[number].pausedUntilNs = scheduler.nowNs() + random.exponential(1.5e9);
            case 3 -> clockOffsetMs += random.happens(0.5) ? 0 : 1L << random.below(28);
            case 4 -> leaderTurn += random.happens(0.2) ? 1 : 0;
            case 5 -> Futures.ignore(callers[0].endSnapshots(0.3));
            default ->
                machines.values()
                        .forEach(machine ->
                                machine.loadSnapshot(StateImage.source(ByteBuffer.wrap(StateImage.of(machine)))));
        }
    }

    /** Starts a client or a keeper, and kills the one before it. */
    void start(final int number) {
        if (programs[number] != null) {
            programs[number].isDead = true;
        }
        final Program program = new Program();
        programs[number] = program;
        if (number < CALLERS) {
            callers[number] = new Caller(
                    number == 3 && seed % 3 == 0 ? new FormatOneGroups(program) : program,
                    overseer,
                    random,
                    valueBytes);
        } else {
            // A keeper sends few commands, and each late one is of interest.
            program.faultFactor = 10;
            final Keeper keeper =
                    new Keeper(program, new Host(number), new KeeperRules(splitBytes, 150, 1_000 * MILLI_NS));
            Futures.ignore(Futures.repeat(() -> program.pause(Keeper.TICK_NS)
                    .thenRun(keeper::tick)
                    .handle((none, error) -> {
                        overseer.judge.require(error == null, Invariant.SOUND, () -> "a keeper throws " + error);
                        return true;
                    })));
        }
    }

    /** Two of the three keepers believe that they lead each group. */
    private final class Host implements Keeper.Host {
        private final int number;

        Host(final int number) {
            this.number = number;
        }

        @Override
        public int[] groups() {
            return machines.keySet().stream().mapToInt(id -> id).toArray();
        }

        @Override
        public boolean leads(final int groupId) {
            return (groupId + leaderTurn + number) % KEEPERS != 0;
        }

        @Override
        public int commandVersion(final int groupId) {
            return ModelRun.this.commandVersion(groupId);
        }

        @Override
        public boolean hasHostOutside(final int groupId) {
            return true;
        }

        @Override
        public Range range(final int groupId) {
            return machines.get(groupId) instanceof WatchedRange machine ? machine.range : null;
        }

        @Override
        public int[] recordedGroups() {
            return groups();
        }

        @Override
        public CompletableFuture<?> end(final int groupId) {
            overseer.judge.require(
                    !overseer.serving().containsKey(groupId),
                    Invariant.ONE_OWNER,
                    () -> "a serving group is removed: " + groupId);
            machines.remove(groupId);
            return Futures.done();
        }
    }

    private final class Entry implements CommittedCommand {
        private final long entryIndex = ++index;
        private final UnsafeBuffer buffer;

        private final int version;

        Entry(final int groupId, final byte[] command) {
            version = commandVersion(groupId);
            buffer = new UnsafeBuffer(command);
        }

        @Override
        public long index() {
            return entryIndex;
        }

        @Override
        public long term() {
            return 1;
        }

        @Override
        public int version() {
            return version;
        }

        @Override
        public long sessionId() {
            return 1;
        }

        @Override
        public long timeMs() {
            return (scheduler.nowNs() / MILLI_NS + clockOffsetMs) / 100 * 100;
        }

        @Override
        public DirectBuffer buffer() {
            return buffer;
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
        public void split(final int groupId, final StateMachine part, final long... timerIds) {
            if (version > 0) {
                upgradeNs.put(groupId, 0L);
            }
            if (version == Format.THIRD_COMMAND_VERSION) {
                thirdUpgradeNs.put(groupId, 0L);
            }
            overseer.judge.require(
                    machines.put(groupId, part) == null, Invariant.ONE_OWNER, () -> "an id is used again: " + groupId);
        }
    }

    /** The process of a client or a keeper. */
    private final class Program implements Groups {
        private int faultFactor = 1;
        private boolean isDead;
        private long pausedUntilNs;

        private long delayNs() {
            return random.exponential(random.happens(faultShare) ? 700e6 : 1e6);
        }

        private void deliver(final long delayNs, final Runnable event) {
            scheduler.after(delayNs, () -> {
                if (scheduler.nowNs() < pausedUntilNs) {
                    deliver(pausedUntilNs - scheduler.nowNs(), event);
                } else if (!isDead) {
                    event.run();
                }
            });
        }

        private CompletableFuture<byte[]> send(
                final int groupId, final BiConsumer<StateMachine, ResponseWriter> request) {
            final CompletableFuture<byte[]> answer = new CompletableFuture<>();
            if (random.happens(faultShare / 8)) {
                deliver(delayNs(), () -> answer.completeExceptionally(new NoLeaderException("lost")));
                return answer;
            }
            scheduler.after(delayNs(), () -> {
                final StateMachine machine = machines.get(groupId);
                if (machine == null ? areRemovedSilent : groupId == silentGroupId) {
                    deliver(timeoutNs(), () -> answer.completeExceptionally(new NoLeaderException("silent")));
                    return;
                }
                try {
                    final byte[] response =
                            machine == null ? null : Answer.of(writer -> request.accept(machine, writer));
                    deliver(delayNs(), () -> {
                        if (response == null) {
                            answer.completeExceptionally(new UnknownGroupException("removed"));
                        } else {
                            answer.complete(response);
                        }
                    });
                } catch (final CommandRejectedException e) {
                    deliver(
                            delayNs(),
                            () -> answer.completeExceptionally(new RequestRejectedException(e.getMessage())));
                }
            });
            return answer;
        }

        @Override
        public CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
            final BiConsumer<StateMachine, ResponseWriter> request =
                    (machine, writer) -> machine.apply(new Entry(groupId, command), writer);
            if (!random.happens(faultShare * faultFactor)) {
                return send(groupId, request);
            }
            // The command may be applied long after its sender has given up.
            scheduler.after(
                    random.happens(0.5) ? 0 : random.exponential(random.happens(0.5) ? 5e6 : 1.5e9),
                    () -> Futures.ignore(send(groupId, request)));
            return pause(delayNs()).thenApply(none -> {
                throw new IndeterminateOutcomeException("no answer");
            });
        }

        @Override
        public CompletableFuture<byte[]> query(final int groupId, final byte[] query) {
            final CompletableFuture<byte[]> answer =
                    send(groupId, (machine, writer) -> machine.query(new UnsafeBuffer(query), 0, query.length, writer));
            return middleNs > 0 && groupId != Route.REGISTER_GROUP && query[0] == RangeOperation.MIDDLE.ordinal()
                    ? pause(middleNs).thenCompose(none -> answer)
                    : answer;
        }

        @Override
        public void forget(final int groupId) {}

        @Override
        public CompletableFuture<Void> pause(final long durationNs) {
            final CompletableFuture<Void> pause = new CompletableFuture<>();
            deliver(durationNs, () -> pause.complete(null));
            return pause;
        }

        @Override
        public long timeoutNs() {
            return 5_000 * MILLI_NS;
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
        public Key processName() {
            return Overseer.PROCESS_NAME;
        }
    }
}
