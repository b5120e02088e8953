package io.balsa.simulation.run;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.simulation.Moment;
import io.balsa.simulation.SimClock;
import io.balsa.simulation.cluster.ClientProcess;
import io.balsa.simulation.cluster.Losses;
import io.balsa.simulation.cluster.MachineDamage;
import io.balsa.simulation.cluster.SimClient;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.DiskError;
import io.balsa.simulation.fault.DiskTrouble;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.fault.LastingFaults;
import io.balsa.simulation.network.NetworkWeather;
import io.balsa.simulation.settings.AddressSettings;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the faults of a run, and ends them after their duration.
 *
 * <p>Threading: one thread.
 */
public final class FaultInjector {
    private static final double PER_MILLE = 1_000;
    private static final long MICRO_NS = 1_000;
    private static final int CRASHES_OF_A_LOOP = 4;
    /** Longer than an election. */
    private static final long ALONE_NS = 1_000_000_000L;

    /** The bit in the parameter of an isolation, counted from 1, that also isolates another node if a majority remains. */
    private static final int WITH_ANOTHER = 9;

    private static final int LEAST_FOR_TWO = 5;
    /** The bit in the parameter of a disk error, counted from 1, that kills the process at once. */
    private static final int TO_THE_NEXT_PROCESS = 20;

    private static final long LOOP_NS = 60_000_000L;
    /** Average time until an operator adds the nodes that did not found the cluster to the settings. */
    private static final double INTRODUCTION_NS = 1e9;

    private final SimCluster cluster;
    private final MembershipFaults memberships;
    private final LastingFaults lasting;
    private final Losses losses;
    private final @Nullable AddressOperator mover;

    private boolean calm;

    public FaultInjector(final SimCluster cluster) {
        this.cluster = cluster;
        memberships = new MembershipFaults(cluster);
        lasting = new LastingFaults(cluster.scheduler());
        losses = new Losses(cluster);
        final AddressSettings addresses = cluster.settings().addresses();
        mover = addresses == null ? null : new AddressOperator(cluster, addresses, losses);
    }

    /** Schedules all faults. */
    public void plan(final List<Fault> faults) {
        if (faults.stream().anyMatch(fault -> fault.kind() == FaultKind.ECHO)) {
            cluster.network().keepOld();
        }
        for (final Fault fault : faults) {
            cluster.scheduler().at(fault.atNs(), () -> arm(fault));
        }
        if (cluster.settings().areOthersUnknown()) {
            lasting.later(cluster.random("introduction", 0).exponential(INTRODUCTION_NS), this::introduceOthers);
        }
    }

    /** All nodes restart one after another, each with the addresses of all nodes. */
    private void introduceOthers() {
        cluster.settings().introduceOthers();
        for (final SimMachine machine : cluster.machines()) {
            lasting.later(2 * LOOP_NS * machine.nodeId(), () -> machine.restart(LOOP_NS));
        }
    }

    private void arm(final Fault fault) {
        final SimMachine leader = fault.moment() == Moment.LEADING ? cluster.leader() : null;
        if (fault.moment() == Moment.NONE) {
            begin(fault);
        } else if (leader != null) {
            begin(fault.on(leader.nodeId()));
        } else {
            final Moment moment = fault.moment() == Moment.LEADING ? Moment.ELECTED : fault.moment();
            cluster.moments().await(moment, fault.lagNs(), nodeId -> begin(fault.on(nodeId)));
        }
    }

    /** Ends all faults and repairs their effects. */
    public void calm() {
        calm = true;
        if (mover != null) {
            mover.calm();
        }
        lasting.endAll();
        cluster.machines().forEach(SimMachine::heal);
        upgradeTooOld();
        cluster.trace().onFault(cluster.scheduler().nowNs(), 0, "heal", "all faults end");
    }

    /** Completes a rolling upgrade: the nodes that still have the first build of the state machine restart one after another. */
    void completeUpgrade() {
        for (final SimMachine machine : cluster.machines()) {
            if (cluster.settings().builds().of(machine.nodeId()) == 0) {
                upgrade(machine.nodeId(), LOOP_NS);
                cluster.scheduler().runUntil(cluster.scheduler().nowNs() + 4 * LOOP_NS);
            }
        }
    }

    /** An operator upgrades the nodes that are too old according to the status of the cluster. */
    private void upgradeTooOld() {
        final int inForce = cluster.machines().stream()
                .mapToInt(SimMachine::commandVersion)
                .max()
                .orElse(0);
        for (final SimMachine machine : cluster.machines()) {
            if (machine.commandVersion() < inForce
                    && cluster.settings().builds().isOutdated(machine.nodeId())) {
                upgrade(machine.nodeId(), LOOP_NS);
            }
        }
    }

    private void begin(final Fault fault) {
        if (calm) {
            return;
        }
        cluster.effects().onFault(fault);
        if (cluster.hosts().strike(fault)) {
            return;
        }
        if (fault.moment() == Moment.SNAPSHOT_SERVED) {
            cluster.settings().loseSource();
        }
        if (fault.kind() == FaultKind.RENEW) {
            if (losses.mayBeRenewed(fault.node())) {
                FaultText.tellBegin(cluster, fault);
                machine(fault).renew();
            }
            return;
        }
        if (FaultKind.LOSSES.contains(fault.kind())) {
            final int struck = losses.strike(fault.node());
            if (struck > 0) {
                lose(fault.on(struck));
            }
            return;
        }
        FaultText.tellBegin(cluster, fault);
        switch (fault.kind()) {
            case DROP, REPEAT, DELAY, REORDER -> weather(fault);
            case PARTITION, ONE_WAY_CUT, BRIDGE, ISOLATE, MUTE, BREAK_CONNECTION, CLOG -> cut(fault);
            case CLIENT_DEAF, CLIENT_PAUSE, CLIENT_KILL, CLIENT_RESTART, GUEST -> client(fault);
            case CRASH, CRASH_IN_OPERATION, CRASH_LOOP, BLACKOUT -> crash(fault);
            case KILL -> {
                machine(fault).cutPower(Survival.ALL, fault.durationNs());
                forPeers(fault, true, cluster.clientNetwork()::reset);
            }
            case FIREWALL -> {
                firewall(fault, true);
                afterwards(fault, () -> firewall(fault, false));
            }
            case PAUSE, SLOW_NODE, CLOCK_DRIFT, SLOW_SYNC -> time(fault);
            case SYNC_ERROR, WRITE_ERROR, READ_ERROR, DISK_FULL -> disk(fault);
            case MEMBERSHIP -> {
                if (losses.mayMembersChange()) {
                    memberships.change(fault.parameter());
                }
            }
            case TRANSFER ->
                memberships.transfer(fault.node(), fault.parameter() % 4 == 0 ? fault.other() : fault.node());
            case SNAPSHOT -> cluster.operator().takeSnapshot(fault.node());
            case RESTART -> machine(fault).restart(fault.durationNs());
            case ROLLING_RESTART -> {
                cluster.settings().builds().release();
                restartInTurn(fault, this::beforeTheCalm);
            }
            case DOWNGRADE -> {
                cluster.settings().builds().goBack(fault.node());
                machine(fault).restart(fault.durationNs());
            }
            case BLOCKED_COMMAND -> machine(fault).commandTrouble().blockUntil(fault.atNs() + fault.durationNs());
            case OUT_OF_MEMORY -> machine(fault).commandTrouble().exhaustMemory();
            case ECHO -> cluster.network().echo(fault.node());
            case RETIRE -> machine(fault).retire();
            case MOVE -> move(fault);
            case RELOCATE -> Objects.requireNonNull(mover).relocate(fault);
            case RELOCATE_ALL -> Objects.requireNonNull(mover).relocateAll(fault);
            default -> throw new IllegalArgumentException("unknown kind of fault: " + fault);
        }
    }

    private void weather(final Fault fault) {
        final NetworkWeather weather = cluster.weather();
        final double share = fault.parameter() / PER_MILLE;
        switch (fault.kind()) {
            case DROP -> hold(fault, weather, () -> weather.drop(share), () -> weather.drop(0));
            case REPEAT -> hold(fault, weather, () -> weather.repeat(share), () -> weather.repeat(0));
            case REORDER -> hold(fault, weather, () -> weather.reorder(share), () -> weather.reorder(0));
            default -> hold(fault, weather, () -> weather.delay(fault.parameter() * MICRO_NS), () -> weather.delay(0));
        }
    }

    private void cut(final Fault fault) {
        switch (fault.kind()) {
            case PARTITION -> {
                cutGroups(fault.parameter(), true);
                afterwards(fault, () -> cutGroups(fault.parameter(), false));
            }
            case ONE_WAY_CUT -> {
                cut(fault.node(), fault.other(), true);
                afterwards(fault, () -> cut(fault.node(), fault.other(), false));
            }
            case CLOG -> clog(fault);
            case BRIDGE -> {
                cutBothWays(fault.node(), fault.other(), true);
                afterwards(fault, () -> cutBothWays(fault.node(), fault.other(), false));
            }
            case MUTE -> {
                mute(fault.node(), true);
                afterwards(fault, () -> mute(fault.node(), false));
            }
            case ISOLATE -> {
                isolate(fault, true);
                afterwards(fault, () -> isolate(fault, false));
            }
            default -> {
                if (fault.node() != fault.other()) {
                    cluster.network().breakConnection(cluster.network().connection(fault.node(), fault.other()));
                }
            }
        }
    }

    /** Blocks the path to another node, all paths from the node, or all paths to it. Each path is released at a different time. */
    private void clog(final Fault fault) {
        final boolean isOne = fault.parameter() % 3 == 0;
        final boolean isFromNode = fault.parameter() % 3 != 1;
        for (int peerId = 1; peerId <= cluster.settings().nodeCount(); peerId++) {
            if (!isOne || peerId == fault.other()) {
                final int fromId = isFromNode ? fault.node() : peerId;
                final int toId = isFromNode ? peerId : fault.node();
                cluster.network().clog(fromId, toId, true);
                lasting.later(
                        fault.durationNs() / (1 + (fault.parameter() >> peerId) % 4),
                        () -> cluster.network().clog(fromId, toId, false));
            }
        }
    }

    private void client(final Fault fault) {
        final List<? extends ClientProcess> clients = cluster.clientProcesses();
        final ClientProcess client = clients.get((int) (fault.parameter() % clients.size()));
        switch (fault.kind()) {
            case CLIENT_DEAF -> {
                final SimTcp network = cluster.clientNetwork();
                forClients(fault, (host, node) -> network.deafen(host, node, true));
                afterwards(fault, () -> forClients(fault, (host, node) -> network.deafen(host, node, false)));
            }
            case CLIENT_PAUSE -> hold(fault, client, () -> client.pause(true), () -> client.pause(false));
            case CLIENT_KILL -> client.kill();
            case CLIENT_RESTART -> client.restart();
            default -> cluster.addGuest(fault.node(), fault.parameter());
        }
    }

    private void firewall(final Fault fault, final boolean begins) {
        final SimTcp network = cluster.clientNetwork();
        forPeers(fault, fault.parameter() % 2 == 1, (host, peer) -> network.firewall(host, peer, begins));
    }

    /** Runs an action for the host of a fault's node, together with the host of its other node or of each other node. */
    private void forPeers(final Fault fault, final boolean isAll, final BiConsumer<String, String> action) {
        for (int peerId = 1; peerId <= cluster.settings().nodeCount(); peerId++) {
            if (peerId != fault.node() && (isAll || peerId == fault.other())) {
                action.accept(SimSettings.hostOf(fault.node()), SimSettings.hostOf(peerId));
            }
        }
    }

    private void mute(final int nodeId, final boolean begins) {
        for (int peerId = 1; peerId <= cluster.settings().nodeCount(); peerId++) {
            cut(nodeId, peerId, begins);
        }
    }

    private void isolate(final Fault fault, final boolean begins) {
        cutGroups(isolated(fault, cluster.settings().nodeCount()), begins);
        forClients(fault, (host, node) -> cluster.clientNetwork().cut(host, node, begins));
    }

    /** Runs an action for the hosts of each client that a fault names, together with the host of its node. */
    private void forClients(final Fault fault, final BiConsumer<String, String> action) {
        for (final ClientProcess client : cluster.clientProcesses()) {
            if (isIn(fault.parameter(), client.id())) {
                action.accept(client.host(), SimSettings.hostOf(fault.node()));
            }
        }
    }

    /** Returns a bit set with the nodes on the smaller side. */
    static long isolated(final Fault fault, final int nodeCount) {
        final boolean two = nodeCount >= LEAST_FOR_TWO && isIn(fault.parameter(), WITH_ANOTHER);
        return 1L << (fault.node() - 1) | (two ? 1L << (fault.other() - 1) : 0);
    }

    private void cutGroups(final long mask, final boolean begins) {
        final int count = cluster.settings().nodeCount();
        for (int nodeId = 1; nodeId <= count; nodeId++) {
            for (int peerId = nodeId + 1; peerId <= count; peerId++) {
                if (isIn(mask, nodeId) != isIn(mask, peerId)) {
                    cutBothWays(nodeId, peerId, begins);
                }
            }
        }
    }

    private static boolean isIn(final long mask, final int id) {
        return ((mask >> (id - 1)) & 1) == 1;
    }

    private void cutBothWays(final int nodeId, final int peerId, final boolean begins) {
        cut(nodeId, peerId, begins);
        cut(peerId, nodeId, begins);
    }

    private void cut(final int fromId, final int toId, final boolean begins) {
        if (fromId != toId) {
            cluster.network().cut(fromId, toId, begins);
        }
    }

    private void crash(final Fault fault) {
        final Survival survival = survivalOf(fault.parameter());
        switch (fault.kind()) {
            case CRASH -> machine(fault).cutPower(survival, fault.durationNs());
            case CRASH_IN_OPERATION -> machine(fault).cutPowerAtOperation((int) fault.parameter(), Survival.ANY);
            case BLACKOUT ->
                cluster.machines().forEach(machine -> machine.cutPower(survival, downNs(fault, machine.nodeId())));
            default -> crashAgain(machine(fault), survival, CRASHES_OF_A_LOOP);
        }
    }

    /** Returns how long a node is down in a blackout. If a moment determines a node, this one is alone for a while. */
    private static long downNs(final Fault fault, final int nodeId) {
        final long downNs = fault.durationNs() / nodeId;
        if (fault.moment() == Moment.NONE) {
            return downNs;
        }
        return nodeId == fault.node() ? 0 : ALONE_NS + downNs;
    }

    private void crashAgain(final SimMachine machine, final Survival survival, final int times) {
        if (times > 0 && !calm) {
            machine.cutPower(survival, LOOP_NS / 4);
            cluster.scheduler().after(LOOP_NS, () -> crashAgain(machine, survival, times - 1));
        }
    }

    private void time(final Fault fault) {
        final SimMachine machine = machine(fault);
        final double factor = fault.parameter();
        switch (fault.kind()) {
            case PAUSE -> hold(fault, machine, () -> machine.pause(true), () -> machine.pause(false));
            case SLOW_NODE -> hold(fault, machine, () -> machine.slow(factor), () -> machine.slow(1));
            case CLOCK_DRIFT -> {
                final SimClock clock = machine.clock();
                hold(fault, clock, () -> clock.rate(factor / 100), () -> clock.rate(1));
            }
            default -> hold(fault, machine, () -> machine.slowSyncs(factor), () -> machine.slowSyncs(1));
        }
    }

    /**
     * Full disks and read errors affect the current disk. If the process ends because of them, the machine gets a new disk for the next
     * start.
     */
    private void disk(final Fault fault) {
        final SimDisk disk = machine(fault).disk();
        switch (fault.kind()) {
            case READ_ERROR -> disk.failReadAfter(1 + fault.parameter() % 20);
            case DISK_FULL ->
                hold(fault, disk, () -> disk.leaveRoom(fault.parameter()), () -> disk.leaveRoom(Long.MAX_VALUE));
            default -> refuse(fault);
        }
    }

    private void refuse(final Fault fault) {
        final DiskTrouble trouble = machine(fault).diskTrouble();
        final DiskError error = DiskError.of(fault);
        hold(fault, trouble, () -> trouble.begin(error), () -> trouble.end(error.refusal()));
        if (fault.moment() == Moment.NONE && isIn(fault.parameter(), TO_THE_NEXT_PROCESS)) {
            machine(fault).cutPower(Survival.ALL, 0);
        } else if (error.file().isOfSnapshots()) {
            cluster.operator().takeSnapshot(fault.node());
        }
    }

    /** A disk loses acknowledged entries. */
    private void lose(final Fault fault) {
        FaultText.tellBegin(cluster, fault);
        final SimMachine machine = machine(fault);
        final MachineDamage damage = machine.damage();
        switch (fault.kind()) {
            case BIT_ROT -> {
                if (damage.rot()) {
                    cluster.moments().on(Moment.DAMAGED, fault.node());
                }
            }
            case WORN_PAGE -> damage.wearOut();
            case LOST_FILE -> damage.loseFile();
            case LOST_SYNC -> {
                damage.loseSyncs();
                afterwards(fault, () -> machine.cutPower(survivalOf(fault.parameter()), 0));
            }
            case OLD_FILE -> damage.turnBackFile(lasting, fault.durationNs());
            case REPLACE -> {
                // A cluster begins only with all its first members, and before that it cannot replace any.
                if (cluster.checkers().electionSafety().ledTerms() > 0) {
                    machine.replace();
                }
            }
            case WIPE -> damage.wipe();
            default -> damage.turnBack(lasting, fault.durationNs());
        }
    }

    /** Restarts all nodes one after another. Each one must be running before the next one stops; {@code plan} schedules an action. */
    private void restartInTurn(final Fault fault, final BiConsumer<Long, Runnable> plan) {
        final int count = cluster.settings().nodeCount();
        final long betweenNs = fault.durationNs() + fault.parameter() * MICRO_NS;
        for (int i = 0; i < count; i++) {
            final int next = 1 + (fault.node() - 1 + i) % count;
            plan.accept(i * betweenNs, () -> upgrade(next, fault.durationNs()));
        }
    }

    private void upgrade(final int nodeId, final long downNs) {
        cluster.settings().builds().upgrade(nodeId);
        cluster.machine(nodeId).restart(downNs);
    }

    private void beforeTheCalm(final long ns, final Runnable step) {
        cluster.scheduler().after(ns, () -> {
            if (!calm) {
                step.run();
            }
        });
    }

    /** The node does not announce its address. So the other nodes must restart with the new address to find the node, which restarts first. */
    private void move(final Fault fault) {
        cluster.settings().move(fault.node());
        // Until then, clients find the node only if another node tells them its address.
        lasting.later(
                fault.durationNs() + fault.parameter() * MICRO_NS,
                () -> cluster.clients().forEach(SimClient::restart));
        // The remaining nodes are restarted when the calm starts. Otherwise, they would never find the node.
        restartInTurn(fault, lasting::later);
    }

    private SimMachine machine(final Fault fault) {
        return cluster.machine(fault.node());
    }

    private static Survival survivalOf(final long parameter) {
        return Survival.values()[(int) (parameter % Survival.values().length)];
    }

    private void hold(final Fault fault, final Object held, final Runnable begin, final Runnable end) {
        afterwards(fault, lasting.hold(fault.kind(), held, begin, end));
    }

    /** Schedules the end of a fault, after its duration or when all faults end. */
    private void afterwards(final Fault fault, final Runnable end) {
        lasting.later(fault.durationNs(), () -> {
            FaultText.tellEnd(cluster, fault);
            end.run();
        });
    }
}
