package io.balsa.simulation.cluster;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.directory.LocationMark;
import io.balsa.node.NodeConfig;
import io.balsa.node.SteppedHost;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.Moment;
import io.balsa.simulation.SimClock;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.DiskTrouble;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.service.CommandTrouble;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimSockets;
import io.balsa.statemachine.UnknownVersionException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The machine of one node: its disk and clock, which remain when a process ends, and its current speed.
 *
 * <p>Threading: one thread.
 */
public final class SimMachine implements RegisterMachine.Listener {
    private static final double AVERAGE_SYNC_NS = 300_000;
    private static final long LEAST_SYNC_NS = 50_000;
    private static final long RESTART_NS = 30_000_000L;

    private final int nodeId;
    private final SimCluster cluster;
    private final SimRandom random;
    private final SimClock clock;
    private final DiskTrouble diskTrouble;
    private final CommandTrouble commandTrouble;
    private final MachineDamage damage;
    private SimDisk disk = new SimDisk();
    private NodeConfig config;
    private @Nullable SimProcess process;
    private double slowness = 1;
    private double syncSlowness = 1;

    private boolean isRetired;
    private @Nullable Replacement replacement;
    private long downUntilNs;
    private Survival survival = Survival.FORCED_ONLY;
    private int starts;
    private int mostSegments;

    SimMachine(final int nodeId, final SimCluster cluster) {
        this.nodeId = nodeId;
        this.cluster = cluster;
        random = cluster.random("machine", nodeId);
        diskTrouble = new DiskTrouble(cluster.effects(), () -> cluster.moments().on(Moment.READ_REFUSED, nodeId));
        damage = new MachineDamage(this, cluster, cluster.random("machine faults", nodeId));
        clock = new SimClock(cluster.scheduler(), random.between(0, 1L << 40));
        commandTrouble = new CommandTrouble(cluster.scheduler(), clock);
        config = cluster.settings().configOf(nodeId, random);
    }

    public int nodeId() {
        return nodeId;
    }

    public SimClock clock() {
        return clock;
    }

    public SimDisk disk() {
        return disk;
    }

    public DiskTrouble diskTrouble() {
        return diskTrouble;
    }

    public CommandTrouble commandTrouble() {
        return commandTrouble;
    }

    /** Returns the damage of the disk. */
    public MachineDamage damage() {
        return damage;
    }

    /** Returns whether another node is in the settings of this one. */
    public boolean knows(final int otherId) {
        final SteppedNode running = node();
        final NodeConfig used = running == null ? config : running.node().config();
        return used.members().stream().anyMatch(member -> member.nodeId() == otherId);
    }

    /** Returns the directory of the node's files. */
    Path dataDirectory() {
        return config.dataDirectory();
    }

    /** Returns access to the disk for inspection or repair while the node is stopped. */
    public OfflineDirectory directory() {
        return new OfflineDirectory(disk, config);
    }

    /** Returns the running node, or null. */
    public @Nullable SteppedNode node() {
        return process == null ? null : process.node();
    }

    /** Returns the running host with many groups, or null. */
    public @Nullable SteppedHost host() {
        return process != null && process.agents() instanceof SteppedHost host ? host : null;
    }

    /** Returns the active version of commands on the node, 0 if it is not running. */
    public int commandVersion() {
        final SteppedNode node = node();
        return node == null ? 0 : node.node().status().commandVersion();
    }

    /** Returns a duration adjusted to the speed of the machine. */
    long slowed(final long ns) {
        return (long) (ns * slowness);
    }

    /** Returns the time until another thread has done a piece of work. It is sometimes longer than a tick. */
    long threadDelayNs() {
        return slowed(random.exponential(50_000)) + (random.happens(0.02) ? random.exponential(5_000_000) : 0);
    }

    /** Returns the duration of the next sync. */
    long syncNs() {
        return (long) (Math.max(slowness, syncSlowness) * (LEAST_SYNC_NS + random.exponential(AVERAGE_SYNC_NS)));
    }

    /** Records the length of the node's log, which may have grown. */
    void measureLog() {
        final SteppedNode running = node();
        if (running != null) {
            mostSegments =
                    Math.max(mostSegments, running.node().status().logUsage().segments() + 1);
        }
    }

    /** Returns the most segments that a log on this machine has had, including the spare. */
    int mostSegments() {
        return mostSegments;
    }

    boolean hasSlowDisk() {
        return syncSlowness > 1;
    }

    /** Records an effect on this machine. */
    void count(final Effect effect) {
        cluster.effects().on(effect);
    }

    /** Returns true with the given probability. */
    boolean happens(final double probability) {
        return random.happens(probability);
    }

    /** Makes everything on this machine slower by a factor. */
    public void slow(final double factor) {
        slowness = factor;
    }

    /** Makes syncs slower by a factor. */
    public void slowSyncs(final double factor) {
        syncSlowness = factor;
    }

    /** Starts a process, unless one is running or the machine is kept down. */
    void start() {
        if (process != null || cluster.scheduler().nowNs() < downUntilNs || isRetired) {
            return;
        }
        starts++;
        allowMove();
        diskTrouble.onStart(disk);
        disk.limitTo(cluster.settings().diskBytes());
        final SimProcess started = new SimProcess(cluster, this);
        process = started;
        final SimSockets sockets = cluster.clientNetwork().join(SimSettings.hostOf(nodeId), started::wakeUp);
        final SimEnvironment environment =
                new SimEnvironment(disk, clock, random, cluster.network(), sockets, started::wakeUp);
        started.start(environment, config);
        if (process == started) {
            damage.onStarted();
            if (starts > 1) {
                cluster.trace().onFault(cluster.scheduler().nowNs(), nodeId, "restart", "start " + starts);
            }
        }
    }

    /** Takes the operator's step for a node that starts at another address. */
    private void allowMove() {
        final Path mark = LocationMark.pathIn(config.dataDirectory());
        if (disk.files().contains(mark)
                && !new String(disk.contentOf(mark), StandardCharsets.UTF_8).contains("self=" + config.self() + "\n")) {
            disk.lose(mark);
        }
    }

    @Override
    public void beforeCommand() {
        commandTrouble.beforeCommand();
    }

    @Override
    public @Nullable Executor lateExecutor() {
        return cluster.settings().hasApplyThreads() && cluster.settings().service() == null && random.happens(0.5)
                ? task -> cluster.scheduler().after(threadDelayNs(), task)
                : null;
    }

    @Override
    public void onQuery() {
        clock.spend(cluster.settings().queryNs());
    }

    @Override
    public void onApplied(final long index, final long sessionId, final long operationId, final long hash) {
        clock.spend(cluster.settings().commandNs());
        cluster.checkers().stateMachineSafety().onApplied(nodeId, index, hash);
        cluster.checkers().exactlyOnce().onApplied(nodeId, operationId, index);
        cluster.checkers().sessionOrder().onApplied(index, sessionId, operationId);
    }

    /** Cuts the power for a while. {@code newSurvival} decides which unsynced data survives. */
    public void cutPower(final Survival newSurvival, final long downNs) {
        crash(newSurvival);
        stayDown(downNs);
    }

    /** Keeps the machine down for a while. Then starts a process, unless another fault still keeps it down. */
    private void stayDown(final long ns) {
        downUntilNs = Math.max(downUntilNs, cluster.scheduler().nowNs() + ns);
        cluster.scheduler().after(ns, this::start);
    }

    /** Cuts the power during one of the next disk operations. */
    public void cutPowerAtOperation(final int operation, final Survival newSurvival) {
        survival = newSurvival;
        disk.cutPowerAfter(operation);
    }

    /** Kills the process. */
    void kill() {
        crash(Survival.ALL);
    }

    /** Kills the process; the machine starts another one as soon as it can. */
    void startLater() {
        stayDown(RESTART_NS);
    }

    private void crash(final Survival newSurvival) {
        final SimProcess ended = process;
        if (ended != null) {
            ended.end();
            leave();
            cluster.trace().onFault(cluster.scheduler().nowNs(), nodeId, "crash", "left on disk: " + newSurvival);
        }
        reboot(newSurvival);
    }

    /** Returns the disk after the end of a process. */
    private void reboot(final Survival wanted) {
        disk = damage.afterReboot(disk, wanted);
        damage.onReboot(wanted);
    }

    private void leave() {
        process = null;
        cluster.actingLeader().onEnd(nodeId);
        cluster.network().leave(nodeId);
        cluster.clientNetwork().leave(SimSettings.hostOf(nodeId));
    }

    /** Switches the machine off until it is needed again. */
    public void retire() {
        isRetired = true;
        kill();
    }

    /** Switches the machine on again if it was off. */
    public void comeBack() {
        isRetired = false;
        start();
    }

    /** Draws new settings for the next process. */
    public void configure() {
        config = cluster.settings().configOf(nodeId, random);
    }

    /** Shuts the node down normally, and starts it again with other settings. */
    public void restart(final long downNs) {
        configure();
        final SimProcess ended = process;
        if (ended != null) {
            final SteppedNode closed = node();
            ended.close(() -> {
                leave();
                cluster.requests().onClosed(closed);
                damage.onStopped();
                cluster.trace().onFault(cluster.scheduler().nowNs(), nodeId, "crash", "stopped to change its settings");
                stayDown(downNs);
            });
        }
    }

    /** Pauses or resumes the process. */
    public void pause(final boolean on) {
        if (process != null) {
            process.pause(on);
        }
    }

    /** The disk is lost, and the operator replaces the node. */
    public void replace() {
        retire();
        renew();
    }

    /** Returns whether this machine is off, and all others show that their cluster has not begun. They wait for this node then. */
    boolean isAwaitedToBegin() {
        return isRetired
                && cluster.checkers().committed().lastIndex() == 0
                && cluster.machines().stream().allMatch(any -> any == this || any.awaitsFirstTerm());
    }

    private boolean awaitsFirstTerm() {
        final SteppedNode running = node();
        return running != null && running.raft().term() == 0;
    }

    /** The operator gives the node an empty disk. The node runs until it is no longer a member. */
    public void renew() {
        if (replacement == null) {
            replacement = new Replacement(cluster, this);
            replacement.proceed();
        } else {
            replacement.startOver();
        }
    }

    /** The node is no longer a member, and starts again with an empty disk. */
    public void startEmpty() {
        isRetired = false;
        restartWith(new SimDisk());
    }

    /** The node is a member again. */
    void onReplaced() {
        replacement = null;
    }

    public boolean isBeingReplaced() {
        return replacement != null;
    }

    /** The machine starts with a different disk. */
    void restartWith(final SimDisk other) {
        kill();
        disk = other;
        configure();
        damage.onExchanged();
        cluster.trace()
                .onFault(
                        cluster.scheduler().nowNs(),
                        nodeId,
                        "disk",
                        "another disk, files: " + disk.files().size());
        if (disk.files().size() == 0) {
            cluster.moments().on(Moment.EMPTY_DISK, nodeId);
        }
        startLater();
    }

    /** From now on, the disk has no errors and the machine is running. */
    public void heal() {
        if (disk.hasLostPower()) {
            // The process may still run, because a future can catch the disk's error.
            crash(survival);
        }
        disk.heal();
        commandTrouble.heal();
        downUntilNs = 0;
        start();
    }

    public boolean isRunning() {
        return process != null && process.agents() != null;
    }

    /** The node returned to an older build too late, or was not a member when the others activated a new version. */
    private boolean mayBeTooOld() {
        return cluster.settings().builds().hasGoneBack(nodeId)
                || cluster.effects().hasStruck(FaultKind.MEMBERSHIP);
    }

    /** The process cannot continue. */
    void onFailed(final SimProcess failed, final Throwable reason) {
        if (failed != process) {
            return;
        }
        leave();
        final Ending ending = cluster.hosts().onDied(this, failed.agents(), reason);
        final Throwable cause = ending.root();
        if (cause instanceof SimViolation violation) {
            throw violation;
        }
        cluster.trace().onFault(cluster.scheduler().nowNs(), nodeId, "crash", String.valueOf(reason.getMessage()));
        if (cause instanceof SimDisk.PowerCut) {
            reboot(survival);
        } else if (cause instanceof CommandTrouble.NoMemory) {
            count(Effect.STOPPED_WITHOUT_MEMORY);
            reboot(Survival.ALL);
        } else if (cause instanceof UnknownVersionException && mayBeTooOld()) {
            count(Effect.STOPPED_AS_TOO_OLD);
            cluster.settings().builds().upgrade(nodeId);
            configure();
            reboot(Survival.ALL);
        } else if (!ending.isStorageFailure() || !cluster.hosts().mend(this, reason)) {
            if (!ending.isExcusedByDisk()
                    && !ending.isExcusedByState(dataDirectory())
                    && !ending.hadNoRoomToBegin(directory())) {
                throw new SimViolation(Ending.PROPERTY, "node=" + nodeId + " ends: " + reason, reason);
            }
            reboot(Survival.ANY);
        }
        startLater();
    }
}
