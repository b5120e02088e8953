package io.balsa.simulation.run;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.node.NodeConfig;
import io.balsa.node.SteppedEnvironment;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.Ending;
import io.balsa.simulation.cluster.SimClient;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.FileKind;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.network.OrderedNetwork;
import io.balsa.simulation.safety.ExactlyOnceChecker;
import io.balsa.simulation.safety.History;
import io.balsa.simulation.safety.OriginChecker;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimSockets;
import io.balsa.simulation.tcp.SimTcp;
import io.balsa.statemachine.StateHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A run that loses more disks than a cluster can tolerate. Majorities start again with empty disks, meet nodes that still have the old log,
 * and get old disks back. The cluster may stop working; {@link OriginChecker} defines what must still hold. The clients continue all the time,
 * and each command that is acknowledged must have been applied, once.
 *
 * <p>A disk does not come back after its log has continued without it. {@code LastCopyStory} has that fault.
 *
 * <p>Threading: one thread.
 */
final class BeyondRun {
    private static final long ROUND_NS = 500_000;
    private static final int EPISODES = 8;
    private static final int ROUNDS = 1_500;
    private static final int LOOK_ROUNDS = 100;
    private static final int MOST_CYCLES = 16;
    private static final int MANY_IDS = 1 << 20;
    private static final int CLIENTS = 3;
    private static final double THINK_NS = 10_000_000;
    /** Probability of a power cut at each step of a node that receives a snapshot. */
    private static final double CRASHES = 0.05;

    private final OrderedNetwork network;
    private final SimScheduler scheduler = new SimScheduler();
    private final SimTcp clientNetwork;
    private final SimRandom random;
    private final SimSettings settings;
    private final OriginChecker checker = new OriginChecker();
    private final ExactlyOnceChecker exactlyOnce = new ExactlyOnceChecker();
    private final List<SimClient> clients = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>();
    private @Nullable Throwable failure;
    /** The node whose power was cut before a received snapshot has replaced its log. */
    private @Nullable Machine interrupted;
    /** The new node whose power was cut before its first snapshot has arrived. */
    private @Nullable Machine leftEmpty;

    private long nowNs;
    private long acknowledged;

    BeyondRun(final long seed, final int nodeCount) {
        random = SimRandom.of(seed, "beyond", 0);
        network = new OrderedNetwork(SimRandom.of(seed, "beyond network", 0), nodeCount);
        clientNetwork = new SimTcp(scheduler, SimRandom.of(seed, "client network", 0));
        settings = new SimSettings(nodeCount, SimLoad.ofLongCommands(THINK_NS), SimRandom.of(seed, "settings", 0));
        settings.keepShortLogs();
        for (int nodeId = 1; nodeId <= nodeCount; nodeId++) {
            machines.add(new Machine(nodeId));
        }
        final History history = new History(scheduler, exactlyOnce);
        for (int id = 1; id <= CLIENTS; id++) {
            clients.add(new SimClient(
                    id,
                    scheduler,
                    SimRandom.of(seed, "client", id),
                    clientNetwork,
                    settings,
                    history,
                    new Effects(),
                    RunTrace.NONE,
                    false));
        }
    }

    /** Runs to the end, or to the first violation. */
    RunResult run() {
        SimViolation violation = null;
        try {
            machines.forEach(Machine::start);
            clients.forEach(SimClient::start);
            pass(2 * ROUNDS);
            for (int episode = 0; episode < EPISODES; episode++) {
                if (random.happens(0.5)) {
                    beginAnew();
                } else {
                    putBack();
                }
                pass(ROUNDS);
            }
            machines.forEach(Machine::stop);
        } catch (final SimViolation found) {
            violation = found;
        } catch (final RuntimeException | Error thrown) {
            violation = SimViolation.unexpected(thrown);
        }
        return new RunResult(
                violation,
                StateHash.mix(checker.committedCount(), network.messageCount()),
                nowNs,
                network.messageCount(),
                acknowledged,
                checker.ledTerms(),
                checker.committedCount(),
                new Effects());
    }

    /**
     * Replaces the disks of a majority with empty ones. The other nodes come back later, when there is a new log. In some cases, one of the
     * nodes gets an empty disk again.
     * A leader that keeps its disk is only paused, so the old and the new log may each have a leader in the same term.
     */
    private void beginAnew() {
        final List<Machine> emptied = new ArrayList<>(machines);
        while (2 * (emptied.size() - 1) > machines.size()) {
            emptied.remove(random.below(emptied.size()));
        }
        for (final Machine machine : machines) {
            machine.isPaused = machine.isLeading() && !emptied.contains(machine);
            if (!machine.isPaused) {
                machine.stop();
            }
        }
        emptied.forEach(Machine::empty);
        emptied.forEach(Machine::start);
        pass(ROUNDS);
        if (emptied.stream().anyMatch(machine -> machine.seenIndex > 0)) {
            if (random.happens(0.5)) {
                passUntilCompacted();
                final Machine late = machines.get(random.below(machines.size()));
                late.stop();
                late.empty();
            }
            machines.forEach(Machine::start);
        }
    }

    /** Waits until a new node needs a snapshot. */
    private void passUntilCompacted() {
        for (int left = 2 * ROUNDS;
                left > 0 && machines.stream().noneMatch(Machine::hasCompacted);
                left -= LOOK_ROUNDS) {
            pass(LOOK_ROUNDS);
        }
    }

    /** Gives nodes the disks that they had under an earlier origin. */
    private void putBack() {
        machines.forEach(Machine::stop);
        final long origin = machines.get(random.below(machines.size())).anyShelvedOrigin();
        for (final Machine machine : machines) {
            machine.shelf.stream()
                    .filter(shelved -> shelved.origin == origin && shelved.isNewest())
                    .findFirst()
                    .ifPresent(shelved -> {
                        machine.shelf.remove(shelved);
                        machine.exchange(shelved);
                    });
        }
        machines.forEach(Machine::start);
    }

    private void pass(final int rounds) {
        for (int round = 0; round < rounds; round++) {
            nowNs += ROUND_NS;
            network.passTo(nowNs);
            scheduler.runUntil(nowNs);
            for (final Machine machine : machines) {
                machine.step(round);
            }
            if (failure != null) {
                if (Ending.of(null, failure).root() instanceof SimViolation violation) {
                    throw violation;
                }
                throw new SimViolation("no node fails without cause", "it ends with " + failure, failure);
            }
            if (interrupted != null) {
                meetOthers(interrupted);
                interrupted = null;
            }
            if (leftEmpty != null) {
                meetEmptied(leftEmpty);
                leftEmpty = null;
            }
        }
    }

    /** A node that has only heard of a log starts again, after all others have lost their disks. */
    private void meetEmptied(final Machine started) {
        machines.forEach(Machine::stop);
        machines.stream().filter(machine -> machine != started).forEach(Machine::empty);
        machines.forEach(Machine::start);
    }

    /**
     * A node that has just received a snapshot starts again, without the nodes that have the same log. Before it has replaced its own log, it meets
     * those with another one.
     */
    private void meetOthers(final Machine started) {
        machines.stream()
                .filter(Machine::isLeading)
                .mapToLong(leader -> leader.origin)
                .findFirst()
                .ifPresent(origin -> machines.stream()
                        .filter(machine -> machine.origin == origin)
                        .forEach(Machine::stop));
        started.start();
    }

    /** A disk that was taken out of its machine, with the state of its origin at that time. */
    private final class Shelved {
        private final SimDisk disk;
        private final long origin;
        private final long progress;

        private Shelved(final SimDisk disk, final long origin, final long progress) {
            this.disk = disk;
            this.origin = origin;
            this.progress = progress;
        }

        private boolean isNewest() {
            return checker.progressOf(origin) == progress;
        }
    }

    private final class Machine {
        private final int nodeId;
        private final List<Shelved> shelf = new ArrayList<>();
        private SimDisk disk = new SimDisk();
        private long origin;
        private long seenIndex;
        private long ledTerm;
        /** Whether the process is paused until the next {@link #start}. */
        private boolean isPaused;

        private @Nullable SteppedNode node;
        private @Nullable CompletableFuture<Membership> asked;

        private Machine(final int nodeId) {
            this.nodeId = nodeId;
        }

        private void start() {
            isPaused = false;
            if (node == null) {
                seenIndex = 0;
                ledTerm = 0;
                final NodeConfig config = settings.configOf(nodeId, random);
                final SimSockets sockets = clientNetwork.join(SimSettings.hostOf(nodeId), () -> {});
                node = SteppedNode.launch(
                        new Surroundings(disk, sockets),
                        config,
                        new RegisterMachine(
                                settings.load().registers(), settings.load()::responseBytes, this::onApplied),
                        (id, reason) -> failure = reason);
            }
        }

        private void onApplied(final long index, final long sessionId, final long operationId, final long hash) {
            exactlyOnce.onApplied(nodeId, operationId, index);
            checker.onApplied(nodeId, origin, index, hash);
        }

        private void stop() {
            if (node != null) {
                node.node().close();
                end(Survival.ALL);
            }
        }

        private void end(final Survival survival) {
            node = null;
            asked = null;
            network.leave(nodeId);
            clientNetwork.leave(SimSettings.hostOf(nodeId));
            disk = disk.afterPowerCut(survival, new Random(nodeId));
        }

        private void empty() {
            exchange(new Shelved(new SimDisk(), 0, 0));
        }

        private void exchange(final Shelved other) {
            shelf.add(new Shelved(disk, origin, checker.progressOf(origin)));
            disk = other.disk;
            origin = other.origin;
        }

        private long anyShelvedOrigin() {
            return shelf.isEmpty() ? 0 : shelf.get(random.below(shelf.size())).origin;
        }

        private void step(final int round) {
            final SteppedNode running = node;
            if (running == null || isPaused) {
                return;
            }
            int cycles = 1;
            while (running.doConsensusWork() > 0 && cycles < MOST_CYCLES) {
                cycles++;
            }
            seenIndex = checker.look(nodeId, running, seenIndex);
            origin = running.node().status().logOrigin();
            if (running.raft().leaderId() == nodeId && running.raft().term() > ledTerm) {
                ledTerm = running.raft().term();
                checkVoters();
            }
            write(running);
            if (running.isSyncRequested()) {
                running.doSyncWork();
            }
            if (round % 4 == 0) {
                running.doSnapshotWork();
                if (isAwaitingAll(running.raft()) && random.happens(CRASHES)) {
                    end(Survival.FORCED_ONLY);
                    leftEmpty = this;
                } else if (running.raft().pendingSnapshotIndex() > 0) {
                    crashInTransfer(running.raft().baseIndex() == 0 && hasSnapshot());
                }
            }
        }

        private boolean isAwaitingAll(final RaftStatus raft) {
            return raft.pendingSnapshotIndex() > 0 && raft.lastIndex() == 0 && raft.mayVote() && !hasSnapshot();
        }

        private void crashInTransfer(final boolean isFirstReceived) {
            if (random.happens(isFirstReceived ? 0.8 : CRASHES)) {
                end(Survival.FORCED_ONLY);
                if (isFirstReceived) {
                    interrupted = this;
                } else if (random.happens(0.5)) {
                    start();
                }
            }
        }

        private boolean hasSnapshot() {
            return disk.files().stream().anyMatch(FileKind.SNAPSHOT::includes);
        }

        private boolean hasCompacted() {
            return node != null && node.raft().baseIndex() > 0;
        }

        private boolean isLeading() {
            return node != null && node.raft().leaderId() == nodeId;
        }

        /** A node that has committed entries under another origin has not voted for this leader. */
        private void checkVoters() {
            final long others = machines.stream()
                    .filter(other -> other.seenIndex > 0 && other.origin != origin)
                    .count();
            if (seenIndex > 0 && 2 * others >= machines.size()) {
                throw new SimViolation(
                        "a leader is elected by its own",
                        "node=" + nodeId + " leads: term=" + ledTerm + ", nodes with another origin=" + others);
            }
        }

        /** Proposes entries: membership changes without effect, each a different one. */
        private void write(final SteppedNode running) {
            if (asked != null && asked.isDone()) {
                if (!asked.isCompletedExceptionally()) {
                    acknowledged++;
                    checker.onAcknowledged(running);
                }
                asked = null;
            }
            if (asked == null && running.raft().leaderId() == nodeId) {
                asked = running.node()
                        .changeMembership(MembershipChange.of(Operation.UPDATE, 1 + random.below(MANY_IDS)));
            }
        }
    }

    /** The environment of a node. */
    private final class Surroundings extends SteppedEnvironment {
        private Surroundings(final SimDisk disk, final SimSockets sockets) {
            super(disk, () -> nowNs, random::nextLong, sockets);
        }

        @Override
        public Transport openTransport(
                final NodeConfig config,
                final NodeIdentity identity,
                final FrameHandler handler,
                final int maxMessageLength,
                final NetworkCounters counters) {
            return network.join(identity.nodeId(), handler);
        }
    }
}
