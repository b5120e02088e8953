package io.balsa.simulation.pressure;

import io.balsa.disk.SimDisk;
import io.balsa.monitoring.Metric;
import io.balsa.node.FatalErrorPolicy;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedAgents;
import io.balsa.node.SteppedEnvironment;
import io.balsa.node.SteppedHost;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimClock;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.tcp.SimTcp;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/** A node, or a host with one group. Its syncs and its service take simulated time. Each request says how long its work takes. */
final class LoadedMember implements StateMachine {
    static final int WORK_OFFSET = 0;
    static final int NUMBER_OFFSET = 8;

    /** In place of the work: the query gets a late answer after {@link #POLL_NS}. */
    static final long POLLS = -1;
    /** In place of the work: the query never gets its late answer. */
    static final long HANGS = -2;

    static final long POLL_NS = 3_000_000_000L;
    private static final long CYCLE_NS = 100_000;

    long syncNs = 1_000_000;
    /** Returns what the command at an index takes on this member, beyond its own work. */
    LongUnaryOperator serviceNs = index -> 0;
    /** What the end of each batch takes. */
    long batchEndNs;
    /** What it takes for each command of the batch. */
    long flushNs;

    int answerBytes;
    boolean isStopped;
    final StateMachine machine;

    private final Long2LongHashMap lastNumbers = new Long2LongHashMap(0);
    private final SimScheduler scheduler;
    private final SimClock clock;
    private final SteppedAgents agents;
    private Throwable failure;
    private boolean isCyclePlanned;
    private boolean isSyncPlanned;
    private boolean isTurnPlanned;
    private int batchCount;
    private long cycleFreeNs;
    private long turnFreeNs;

    /** @param machines returns the service of this member, which may be the member itself */
    LoadedMember(
            final NodeConfig config,
            final boolean isHost,
            final SimScheduler scheduler,
            final SimTcp tcp,
            final Function<LoadedMember, StateMachine> machines) {
        machine = machines.apply(this);
        this.scheduler = scheduler;
        clock = new SimClock(scheduler, 0);
        final SteppedEnvironment environment =
                new SteppedEnvironment(
                        new SimDisk(),
                        clock,
                        SimRandom.of(1, "member", config.nodeId())::nextLong,
                        tcp.join(config.self().host(), this::wakeUp)) {
                    @Override
                    public long timeMs() {
                        return 1 + scheduler.nowNs() / 1_000_000;
                    }
                };
        final FatalErrorPolicy policy = (id, reason) -> failure = reason;
        if (isHost) {
            final RaftHost host = RaftHost.launch(environment, config, groupId -> machine, policy);
            agents = new SteppedHost(host);
            final var unused = host.create(0, 1, 2, 3);
        } else {
            agents = SteppedNode.launch(environment, config, machine, policy);
        }
        tick();
    }

    ReplicaView replica() {
        return agents instanceof SteppedHost host ? host.replica(0) : (SteppedNode) agents;
    }

    List<Metric> metrics() {
        return agents instanceof SteppedHost host
                ? host.host().metrics()
                : ((SteppedNode) agents).node().metrics();
    }

    void stop() {
        isStopped = true;
        agents.close();
    }

    /** Lets the next turn of the apply thread wait. */
    void pauseApplyThread(final int seconds) {
        turnFreeNs = scheduler.nowNs() + seconds * 1_000_000_000L;
    }

    private void tick() {
        if (isStopped) {
            return;
        }
        agents.doSnapshotWork();
        wakeUp();
        scheduler.after(5_000_000, this::tick);
    }

    private void wakeUp() {
        if (!isCyclePlanned) {
            isCyclePlanned = true;
            scheduler.at(cycleFreeNs, this::cycle);
        }
    }

    private void cycle() {
        if (isStopped) {
            return;
        }
        final int work = agents.doConsensusWork();
        if (failure != null) {
            throw SimViolation.unexpected(failure);
        }
        cycleFreeNs = scheduler.nowNs() + CYCLE_NS + clock.takeSpent();
        isCyclePlanned = false;
        if (work > 0 || agents.untilRequestsDueNs() != Long.MAX_VALUE) {
            wakeUp();
        }
        if (!isSyncPlanned && agents.isSyncRequested()) {
            isSyncPlanned = true;
            scheduler.after(syncNs, this::sync);
        }
        if (!isTurnPlanned && agents.hasApplyTurn()) {
            isTurnPlanned = true;
            scheduler.at(turnFreeNs, this::turn);
        }
    }

    private void sync() {
        isSyncPlanned = false;
        if (!isStopped) {
            agents.doSyncWork();
        }
        wakeUp();
    }

    private void turn() {
        isTurnPlanned = false;
        if (!isStopped) {
            agents.doApplyWork();
        }
        turnFreeNs = scheduler.nowNs() + clock.takeSpent();
        wakeUp();
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        clock.spend(command.buffer().getLong(command.offset() + WORK_OFFSET) + serviceNs.applyAsLong(command.index()));
        batchCount++;
        final long number = command.buffer().getLong(command.offset() + NUMBER_OFFSET);
        if (lastNumbers.put(command.sessionId(), number) >= number) {
            failure = new AssertionError("applied twice or out of order: number=" + number);
        }
    }

    @Override
    public void onBatchEnd(final long appliedIndex) {
        clock.spend(batchEndNs + batchCount * flushNs);
        batchCount = 0;
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        final long workNs = query.getLong(offset + WORK_OFFSET);
        if (workNs >= 0) {
            clock.spend(workNs);
            response.length(answerBytes);
        } else {
            response.later(workNs == POLLS ? task -> scheduler.after(POLL_NS, task) : task -> {}, late -> {});
        }
    }

    @Override
    public void close() {}
}
