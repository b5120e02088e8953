package io.balsa.simulation.groups;

import io.balsa.disk.SimDisk.Survival;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultKind;

/**
 * Lets one host at a time lose acknowledged data, at any moment, and acts as its operator. Another host can follow when all groups have
 * their voters back. No loss takes the majority of a group, because such a group must not elect a leader.
 *
 * <p>Threading: one thread.
 */
final class HostLoss {
    private final SimCluster cluster;
    private final GroupTable groups;
    private final HostDamage damage;
    private int victimId;
    private boolean areGroupsFounded;

    HostLoss(final SimCluster cluster, final GroupTable groups) {
        this.cluster = cluster;
        this.groups = groups;
        damage = new HostDamage(cluster);
    }

    /** Returns the host whose loss is not yet made good, 0 for none. */
    int victimId() {
        return victimId;
    }

    boolean hasStruck(final SimMachine machine) {
        return damage.hasStruck(machine);
    }

    boolean areGroupsFounded() {
        return areGroupsFounded;
    }

    /** Called when every group has all its voters. */
    void onWhole() {
        areGroupsFounded = true;
        victimId = damage.hasStruckAny() ? victimId : 0;
    }

    /** Returns whether a host may lose replicas now, and if so, excludes all other hosts. */
    boolean tryChoose(final int hostId) {
        victimId = areGroupsFounded && victimId == 0 ? hostId : victimId;
        return victimId == hostId && groups.alive().stream().noneMatch(group -> group.needsForEachMajority(hostId));
    }

    void strike(final Fault fault) {
        final SimMachine machine = cluster.machine(fault.node());
        if (hasStruck(machine) || !machine.isRunning() || !tryChoose(fault.node())) {
            return;
        }
        machine.cutPower(Survival.ALL, 0);
        groups.all().forEach(group -> group.on(machine.nodeId()).onDestroyed());
        if (fault.kind() == FaultKind.WIPE) {
            groups.all().forEach(group -> group.on(machine.nodeId()).onWiped());
        }
        damage.strike(machine, fault.kind());
    }

    /** Follows the advice of a host that does not start. Afterwards, {@link GroupOperator} joins the missing groups. */
    boolean mend(final SimMachine machine, final Throwable complaint) {
        final boolean isMended = damage.mend(machine, complaint);
        if (isMended) {
            groups.all().forEach(group -> group.on(machine.nodeId()).onDestroyed());
            if (HostDamage.advisesRepair(complaint)) {
                groups.all().forEach(group -> group.on(machine.nodeId()).onRepaired());
            }
        }
        return isMended;
    }
}
