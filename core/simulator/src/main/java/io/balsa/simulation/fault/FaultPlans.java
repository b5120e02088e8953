package io.balsa.simulation.fault;

import static io.balsa.simulation.Moment.ACKNOWLEDGED;
import static io.balsa.simulation.Moment.APPLIED_AHEAD;
import static io.balsa.simulation.Moment.CAMPAIGN;
import static io.balsa.simulation.Moment.COMMIT;
import static io.balsa.simulation.Moment.DAMAGED;
import static io.balsa.simulation.Moment.ELECTED;
import static io.balsa.simulation.Moment.EMPTY_DISK;
import static io.balsa.simulation.Moment.LEADING;
import static io.balsa.simulation.Moment.LOADING_SNAPSHOT;
import static io.balsa.simulation.Moment.LOG_CUT;
import static io.balsa.simulation.Moment.MEMBERSHIP_APPLIED;
import static io.balsa.simulation.Moment.PRE_VOTE;
import static io.balsa.simulation.Moment.READ_REFUSED;
import static io.balsa.simulation.Moment.REFUSED;
import static io.balsa.simulation.Moment.REMOVED;
import static io.balsa.simulation.Moment.SNAPSHOT_INSTALLED;
import static io.balsa.simulation.Moment.SNAPSHOT_IN_PART;
import static io.balsa.simulation.Moment.SNAPSHOT_OFFERED;
import static io.balsa.simulation.Moment.SNAPSHOT_SERVED;
import static io.balsa.simulation.Moment.VOTE;
import static io.balsa.simulation.fault.FaultKind.BALANCE;
import static io.balsa.simulation.fault.FaultKind.BIT_ROT;
import static io.balsa.simulation.fault.FaultKind.BLACKOUT;
import static io.balsa.simulation.fault.FaultKind.BLOCKED_COMMAND;
import static io.balsa.simulation.fault.FaultKind.BREAK_CONNECTION;
import static io.balsa.simulation.fault.FaultKind.BRIDGE;
import static io.balsa.simulation.fault.FaultKind.CLIENT_DEAF;
import static io.balsa.simulation.fault.FaultKind.CLIENT_KILL;
import static io.balsa.simulation.fault.FaultKind.CLIENT_PAUSE;
import static io.balsa.simulation.fault.FaultKind.CLIENT_RESTART;
import static io.balsa.simulation.fault.FaultKind.CLOCK_DRIFT;
import static io.balsa.simulation.fault.FaultKind.CLOG;
import static io.balsa.simulation.fault.FaultKind.CRASH;
import static io.balsa.simulation.fault.FaultKind.CRASH_IN_OPERATION;
import static io.balsa.simulation.fault.FaultKind.CRASH_LOOP;
import static io.balsa.simulation.fault.FaultKind.DELAY;
import static io.balsa.simulation.fault.FaultKind.DISK_FULL;
import static io.balsa.simulation.fault.FaultKind.DOWNGRADE;
import static io.balsa.simulation.fault.FaultKind.DROP;
import static io.balsa.simulation.fault.FaultKind.ECHO;
import static io.balsa.simulation.fault.FaultKind.GUEST;
import static io.balsa.simulation.fault.FaultKind.ISOLATE;
import static io.balsa.simulation.fault.FaultKind.JOIN_GROUP;
import static io.balsa.simulation.fault.FaultKind.LOST_FILE;
import static io.balsa.simulation.fault.FaultKind.LOST_SYNC;
import static io.balsa.simulation.fault.FaultKind.MEMBERSHIP;
import static io.balsa.simulation.fault.FaultKind.MOVE;
import static io.balsa.simulation.fault.FaultKind.MUTE;
import static io.balsa.simulation.fault.FaultKind.OLD_COPY;
import static io.balsa.simulation.fault.FaultKind.OLD_FILE;
import static io.balsa.simulation.fault.FaultKind.ONE_WAY_CUT;
import static io.balsa.simulation.fault.FaultKind.OUT_OF_MEMORY;
import static io.balsa.simulation.fault.FaultKind.PARTITION;
import static io.balsa.simulation.fault.FaultKind.PAUSE;
import static io.balsa.simulation.fault.FaultKind.READ_ERROR;
import static io.balsa.simulation.fault.FaultKind.RELOCATE;
import static io.balsa.simulation.fault.FaultKind.RELOCATE_ALL;
import static io.balsa.simulation.fault.FaultKind.REMOVE_GROUP;
import static io.balsa.simulation.fault.FaultKind.REMOVE_REPLICA;
import static io.balsa.simulation.fault.FaultKind.RENEW;
import static io.balsa.simulation.fault.FaultKind.REORDER;
import static io.balsa.simulation.fault.FaultKind.REPEAT;
import static io.balsa.simulation.fault.FaultKind.REPLACE;
import static io.balsa.simulation.fault.FaultKind.RESTART;
import static io.balsa.simulation.fault.FaultKind.RETIRE;
import static io.balsa.simulation.fault.FaultKind.REUSE_ID;
import static io.balsa.simulation.fault.FaultKind.ROLLING_RESTART;
import static io.balsa.simulation.fault.FaultKind.SLOW_NODE;
import static io.balsa.simulation.fault.FaultKind.SLOW_SYNC;
import static io.balsa.simulation.fault.FaultKind.SNAPSHOT;
import static io.balsa.simulation.fault.FaultKind.SPLIT;
import static io.balsa.simulation.fault.FaultKind.SYNC_ERROR;
import static io.balsa.simulation.fault.FaultKind.TRANSFER;
import static io.balsa.simulation.fault.FaultKind.WIPE;
import static io.balsa.simulation.fault.FaultKind.WORN_PAGE;
import static io.balsa.simulation.fault.FaultKind.WRITE_ERROR;

import io.balsa.simulation.Moment;
import io.balsa.simulation.settings.SimLoad;
import java.util.EnumSet;
import java.util.List;

/** All plans, with the kinds of faults and their rates per second. */
public final class FaultPlans {
    public static final int STORY_NODES = 5;

    static final List<FaultPlan> ALL = List.of(
            new FaultPlan("calm", 4),
            new FaultPlan("network", 6)
                    .with(DROP, 0.4)
                    .with(REPEAT, 0.3)
                    .with(DELAY, 0.4)
                    .with(REORDER, 0.3)
                    .with(PARTITION, 0.5)
                    .with(ONE_WAY_CUT, 0.5)
                    .with(BRIDGE, 0.3)
                    .with(BREAK_CONNECTION, 1),
            new FaultPlan("crash", 6)
                    .with(CRASH, 0.6)
                    .with(CRASH_IN_OPERATION, 0.4)
                    .with(CRASH_LOOP, 0.1)
                    .with(BLACKOUT, 0.2)
                    .with(PAUSE, 0.4)
                    .with(SNAPSHOT, 0.4),
            new FaultPlan("clock", 6)
                    .with(PAUSE, 0.8)
                    .with(CLOCK_DRIFT, 0.8)
                    .with(SLOW_NODE, 0.5)
                    .with(SLOW_SYNC, 0.5)
                    .with(PARTITION, 0.6)
                    .with(ONE_WAY_CUT, 0.3),
            new FaultPlan("disk", 6)
                    .with(SYNC_ERROR, 0.6)
                    .with(SYNC_ERROR, LEADING, 0.4)
                    .with(WRITE_ERROR, 0.6)
                    .with(WRITE_ERROR, LEADING, 0.4)
                    .with(READ_ERROR, 0.2)
                    .with(DISK_FULL, 0.2)
                    .with(DISK_FULL, LEADING, 0.6)
                    .with(SLOW_SYNC, 0.4)
                    .with(BIT_ROT, 0.3)
                    .with(CRASH, 0.4)
                    .with(SNAPSHOT, 0.4),
            new FaultPlan("membership", 6)
                    .with(MEMBERSHIP, 2)
                    .with(TRANSFER, 1)
                    .with(CRASH, 0.3)
                    .with(PARTITION, 0.4)
                    .with(BREAK_CONNECTION, 0.4)
                    .with(SNAPSHOT, 0.4),
            new FaultPlan("restart", 6)
                    .with(RESTART, 0.5)
                    .with(ROLLING_RESTART, 0.2)
                    .with(MOVE, 0.2)
                    .with(TRANSFER, 0.3)
                    .with(CRASH, 0.2)
                    .with(DROP, 0.2)
                    .with(SNAPSHOT, 0.5),
            new FaultPlan("upgrade", 6)
                    .with(ROLLING_RESTART, 0.4)
                    .with(DOWNGRADE, 0.3)
                    .with(TRANSFER, 0.3)
                    .with(CRASH, 0.2)
                    .with(ISOLATE, 0.3)
                    .with(BREAK_CONNECTION, 0.4)
                    .with(SNAPSHOT, 0.3)
                    .withLateAlarms()
                    .withReaders(1),
            storm(),
            new FaultPlan("ambush", 6)
                    .with(ISOLATE, LEADING, 1.5)
                    .with(ISOLATE, ELECTED, 0.4)
                    .with(ISOLATE, COMMIT, 0.3)
                    .with(BRIDGE, PRE_VOTE, 0.6)
                    .with(CRASH, LEADING, 0.4)
                    .with(CRASH, VOTE, 0.6)
                    .with(CRASH, ELECTED, 0.3)
                    .with(CRASH, ACKNOWLEDGED, 0.3)
                    .with(CRASH, LOG_CUT, 0.3)
                    .with(CRASH, SNAPSHOT_INSTALLED, 0.2)
                    .with(TRANSFER, 0.4)
                    .with(SLOW_SYNC, 0.3)
                    .withReaders(2),
            new FaultPlan("echo", 6)
                    .with(ECHO, CAMPAIGN, 2)
                    .with(ECHO, ELECTED, 2)
                    .with(ISOLATE, PRE_VOTE, 0.3)
                    .with(ISOLATE, LEADING, 1)
                    .with(TRANSFER, 0.6)
                    .with(TRANSFER, LOG_CUT, 2)
                    .with(SLOW_SYNC, 0.4),
            new FaultPlan("mute", 6)
                    .with(MUTE, CAMPAIGN, 1)
                    .with(MUTE, LEADING, 0.4)
                    .with(ISOLATE, COMMIT, 1)
                    .with(CRASH, LEADING, 0.3),
            new FaultPlan("repair", 6)
                    .with(BIT_ROT, ACKNOWLEDGED, 0.5)
                    .with(WORN_PAGE, 0.2)
                    .with(LOST_FILE, 0.2)
                    .with(CRASH, DAMAGED, 0.7)
                    .with(ISOLATE, 0.7)
                    .with(ISOLATE, LEADING, 0.7),
            new FaultPlan("loss", 6)
                    .with(REPLACE, 0.3)
                    .with(WIPE, 0.3)
                    .with(OLD_COPY, 0.3)
                    .with(WORN_PAGE, 0.3)
                    .with(LOST_FILE, 0.3)
                    .with(LOST_SYNC, 0.3)
                    .with(OLD_FILE, 0.3)
                    .with(BIT_ROT, 0.3)
                    .with(CRASH, DAMAGED, 0.5)
                    .with(SYNC_ERROR, EMPTY_DISK, 2)
                    .with(WRITE_ERROR, EMPTY_DISK, 2)
                    .with(SYNC_ERROR, SNAPSHOT_OFFERED, 0.5)
                    .with(WRITE_ERROR, SNAPSHOT_OFFERED, 0.5)
                    .with(ISOLATE, LEADING, 0.4)
                    .with(SNAPSHOT, 0.5)
                    .with(MEMBERSHIP, 0.4),
            new FaultPlan("retire", 6)
                    .with(MEMBERSHIP, 2)
                    .with(RENEW, 0.4)
                    .with(RETIRE, REMOVED, 3)
                    .with(CRASH, MEMBERSHIP_APPLIED, 2)
                    .with(BLACKOUT, 0.4)
                    .with(ISOLATE, LEADING, 0.3),
            new FaultPlan("join", 6)
                    .with(MEMBERSHIP, 3)
                    .with(CRASH, 0.3)
                    .with(CRASH, MEMBERSHIP_APPLIED, 1)
                    .with(ISOLATE, LEADING, 0.3)
                    .with(SNAPSHOT, 0.5)
                    .with(WIPE, 0.5)
                    .with(BLACKOUT, EMPTY_DISK, 1)
                    .withFewFounders(),
            new FaultPlan("move", 5)
                    .with(RELOCATE, 1)
                    .with(RELOCATE, EMPTY_DISK, 2)
                    .with(RELOCATE_ALL, 0.15)
                    .with(MEMBERSHIP, 1.5)
                    .with(TRANSFER, 0.5)
                    .with(WIPE, 1)
                    .with(CRASH, 0.3)
                    .with(CRASH, MEMBERSHIP_APPLIED, 0.3)
                    .with(CRASH_IN_OPERATION, 0.2)
                    .with(BLACKOUT, 0.1)
                    .with(PARTITION, 0.3)
                    .with(ISOLATE, LEADING, 0.2)
                    .with(SNAPSHOT, 0.3)
                    .withMovingNodes(),
            new FaultPlan("overload", 3)
                    .with(SLOW_NODE, 0.4)
                    .with(SLOW_SYNC, 0.4)
                    .with(PAUSE, 0.5)
                    .with(ISOLATE, 0.7)
                    .with(CRASH, 0.4)
                    .with(CRASH, SNAPSHOT_IN_PART, 2)
                    .with(BREAK_CONNECTION, SNAPSHOT_IN_PART, 2)
                    .with(CRASH, SNAPSHOT_SERVED, 1)
                    .with(READ_ERROR, SNAPSHOT_SERVED, 2)
                    .with(CRASH, READ_REFUSED, 2)
                    .with(PAUSE, SNAPSHOT_SERVED, 2)
                    .with(CRASH, SNAPSHOT_INSTALLED, 1)
                    .with(DISK_FULL, LEADING, 0.5)
                    .with(CLIENT_DEAF, REFUSED, 1)
                    .with(RENEW, 0.4)
                    .with(SNAPSHOT, 0.5)
                    .withHeavyLoad(),
            new FaultPlan("clients", 6)
                    .with(CLIENT_DEAF, LEADING, 1)
                    .with(CLIENT_PAUSE, 0.6)
                    .with(CLIENT_KILL, 0.6)
                    .with(CLIENT_RESTART, 0.6)
                    .with(GUEST, 1)
                    .with(GUEST, LEADING, 1)
                    .with(SLOW_NODE, 0.3)
                    .with(ISOLATE, 0.3)
                    .with(CRASH, LEADING, 0.2)
                    .withReaders(1),
            new FaultPlan("clog", 6)
                    .with(CLOG, 2)
                    .with(CLOG, ELECTED, 3)
                    .with(CLOG, LEADING, 2)
                    .with(CLOG, COMMIT, 1)
                    .with(ISOLATE, ELECTED, 0.5)
                    .with(ISOLATE, LEADING, 0.5)
                    .with(TRANSFER, 0.3)
                    .withNodes(5),
            new FaultPlan("any", 6).withAllMixed(),
            new FaultPlan("minority", 2)
                    .with(CRASH, 0.3)
                    .with(PAUSE, 0.3)
                    .with(BREAK_CONNECTION, 0.3)
                    .with(ISOLATE, LEADING, 0.5)
                    .withMinorityLeftOut(),
            new FaultPlan("full", 1)
                    .with(CRASH, 0.3)
                    .with(SNAPSHOT, 0.5)
                    .with(TRANSFER, 0.5)
                    .withFullDisks(),
            new FaultPlan("small", 2)
                    .with(CRASH, 0.3)
                    .with(RESTART, 0.2)
                    .with(ISOLATE, 0.3)
                    .with(ISOLATE, LEADING, 0.3)
                    .with(TRANSFER, 0.3)
                    .withHeavyLoad()
                    .withSmallDisks(),
            new FaultPlan("listeners", 6)
                    .with(ISOLATE, LEADING, 1.5)
                    .with(MUTE, LEADING, 0.6)
                    .with(PAUSE, LEADING, 0.4)
                    .with(BRIDGE, 0.3)
                    .with(CRASH, 0.3)
                    .with(TRANSFER, 0.6)
                    .withListeners(),
            new FaultPlan("callers", 6)
                    .with(CRASH, 0.4)
                    .with(ISOLATE, LEADING, 1)
                    .withCallers(SimLoad.WRITERS),
            new FaultPlan("reads", 6)
                    .with(ISOLATE, LEADING, 1.5)
                    .with(ISOLATE, 0.5)
                    .with(MUTE, LEADING, 0.6)
                    .with(PAUSE, LEADING, 0.4)
                    .with(PAUSE, 0.4)
                    .with(CRASH, 0.3)
                    .with(TRANSFER, 0.6)
                    .with(SNAPSHOT, 0.3)
                    .withReadModes()
                    .withReaders(2),
            new FaultPlan("preferred", 8)
                    .with(CRASH, LEADING, 0.4)
                    .with(ISOLATE, LEADING, 0.4)
                    .with(PAUSE, 0.3)
                    .with(DISK_FULL, LEADING, 0.4)
                    .with(SLOW_SYNC, 0.4)
                    .with(TRANSFER, 0.4)
                    .with(SNAPSHOT, 0.3)
                    .withMinorityLeftOut()
                    .withPreferredLeader(),
            new FaultPlan("commands", 4)
                    .with(BLOCKED_COMMAND, 0.4)
                    .with(BLOCKED_COMMAND, LEADING, 0.4)
                    .with(OUT_OF_MEMORY, 0.5)
                    .with(OUT_OF_MEMORY, LEADING, 0.3)
                    .with(SNAPSHOT, 0.5)
                    .withReaders(1),
            new FaultPlan("typed", 3)
                    .with(CRASH, 0.6)
                    .with(RESTART, 0.4)
                    .with(ISOLATE, 0.5)
                    .with(BREAK_CONNECTION, 0.4)
                    .with(SNAPSHOT, 1.5)
                    .withTypedMachines(),
            new FaultPlan("zones", 5)
                    .with(CRASH, 0.4)
                    .with(CRASH, MEMBERSHIP_APPLIED, 0.6)
                    .with(ISOLATE, 0.5)
                    .with(ISOLATE, LEADING, 0.3)
                    .with(DROP, 0.2)
                    .with(BREAK_CONNECTION, 0.4)
                    .with(SLOW_SYNC, 0.3)
                    .with(MEMBERSHIP, 0.6)
                    .with(TRANSFER, 0.5)
                    .with(SNAPSHOT, 0.5)
                    .withZones(),
            new FaultPlan("witness", 6)
                    .with(CRASH, 0.4)
                    .with(CRASH, LEADING, 0.3)
                    .with(CRASH, MEMBERSHIP_APPLIED, 0.5)
                    .with(CRASH, SNAPSHOT_INSTALLED, 0.5)
                    .with(CRASH_IN_OPERATION, 0.2)
                    .with(BLACKOUT, 0.1)
                    .with(ISOLATE, 0.5)
                    .with(ISOLATE, LEADING, 0.3)
                    .with(DROP, 0.2)
                    .with(BREAK_CONNECTION, 0.4)
                    .with(SLOW_SYNC, 0.3)
                    .with(DISK_FULL, 0.1)
                    .with(WIPE, 0.4)
                    .with(MEMBERSHIP, 1)
                    .with(TRANSFER, 0.5)
                    .with(SNAPSHOT, 0.5)
                    .withReadModes()
                    .withReaders(1)
                    .withWitnesses(),
            new FaultPlan("idle", 12)
                    .with(ISOLATE, LEADING, 0.2)
                    .with(MUTE, LEADING, 0.2)
                    .with(PAUSE, 0.4)
                    .with(ONE_WAY_CUT, 0.2)
                    .with(BRIDGE, 0.1)
                    .with(CRASH, 0.1)
                    .with(TRANSFER, 0.2)
                    .with(SNAPSHOT, 0.2)
                    .withReadModes()
                    .withReaders(1)
                    .withIdleTimes(),
            new FaultPlan("spare", 4)
                    .with(CRASH, ACKNOWLEDGED, 0.5)
                    .with(CRASH, COMMIT, 0.4)
                    .with(CRASH_IN_OPERATION, 0.3)
                    .with(BLACKOUT, 0.3)
                    .with(SLOW_SYNC, 0.4)
                    .with(PAUSE, 0.3)
                    .with(TRANSFER, 0.4)
                    .withMinorityLeftOut()
                    .withSpareFollowers(),
            new FaultPlan("beside", 5)
                    .with(BLOCKED_COMMAND, 0.8)
                    .with(BLOCKED_COMMAND, LEADING, 0.3)
                    .with(OUT_OF_MEMORY, 0.2)
                    .with(CRASH, 0.3)
                    .with(ISOLATE, 0.5)
                    .with(ISOLATE, LEADING, 0.3)
                    .with(MEMBERSHIP, 0.6)
                    .with(TRANSFER, 0.4)
                    .with(SNAPSHOT, 0.5)
                    .withReadModes()
                    .withReaders(2)
                    .withApplyThreads(),
            new FaultPlan("stalls", 6)
                    .with(BLOCKED_COMMAND, 0.6)
                    .with(BLOCKED_COMMAND, LEADING, 0.6)
                    .withReaders(1)
                    .withIdleTimes()
                    .withApplyThreads(),
            new FaultPlan("state", 5)
                    .with(CRASH, 0.3)
                    .with(CRASH, APPLIED_AHEAD, 0.8)
                    .with(CRASH, MEMBERSHIP_APPLIED, 0.3)
                    .with(CRASH, SNAPSHOT_IN_PART, 0.5)
                    .with(CRASH_IN_OPERATION, 0.2)
                    .with(CRASH_IN_OPERATION, LOADING_SNAPSHOT, 3)
                    .with(CRASH_LOOP, 0.1)
                    .with(BLACKOUT, 0.1)
                    .with(RESTART, 0.3)
                    .with(ISOLATE, 0.5)
                    .with(BREAK_CONNECTION, SNAPSHOT_IN_PART, 0.5)
                    .with(SLOW_SYNC, LEADING, 0.3)
                    .with(DISK_FULL, 0.2)
                    .with(WIPE, 0.6)
                    .with(MEMBERSHIP, 0.5)
                    .with(TRANSFER, 0.3)
                    .with(SNAPSHOT, 0.5)
                    .withReaders(1)
                    .withStateOnDisk(),
            refusing("failover", LEADING)
                    .with(MEMBERSHIP, 0.4)
                    .with(SLOW_SYNC, 0.3)
                    .withReaders(1),
            refusing("firewall", LEADING).withReadModes().withReaders(2),
            refusing("outage", Moment.NONE).with(SPLIT, 0.3).withGroups(),
            groups("groups", 6, 0.08).with(SPLIT, 0.5).with(MEMBERSHIP, 0.5),
            new FaultPlan("rest", 10)
                    .with(ISOLATE, 0.2)
                    .with(MUTE, 0.1)
                    .with(ONE_WAY_CUT, 0.1)
                    .with(BRIDGE, 0.1)
                    .with(CLOG, 0.2)
                    .with(PAUSE, 0.2)
                    .with(BREAK_CONNECTION, 0.2)
                    .with(CRASH, 0.1)
                    .with(OUT_OF_MEMORY, 0.1)
                    .with(TRANSFER, 0.5)
                    .with(MEMBERSHIP, 0.3)
                    .withReadModes()
                    .withGroups(),
            new FaultPlan("splits", 6)
                    .with(SPLIT, 1.5)
                    .with(CRASH, Moment.SPLITTING, 0.3)
                    .with(CRASH_IN_OPERATION, Moment.SPLITTING, 0.3)
                    .with(MEMBERSHIP, 1.5)
                    .with(CRASH, 0.3)
                    .with(CRASH, ACKNOWLEDGED, 0.2)
                    .with(CRASH, VOTE, 0.2)
                    .with(CRASH_IN_OPERATION, 0.4)
                    .with(BLACKOUT, 0.1)
                    .with(ISOLATE, 0.3)
                    .with(CLIENT_DEAF, 0.5)
                    .with(SLOW_SYNC, 0.2)
                    .withGroups(),
            new FaultPlan("salvage", 6)
                    .with(BIT_ROT, 0.2)
                    .with(WORN_PAGE, 0.1)
                    .with(LOST_FILE, 0.1)
                    .with(WIPE, 0.1)
                    .with(SPLIT, 0.7)
                    .with(MEMBERSHIP, 0.5)
                    .with(ISOLATE, 0.3)
                    .with(CRASH, 0.2)
                    .withGroups(),
            reshaping(),
            reusing(),
            groups("placement", 12, 0.03)
                    .with(SPLIT, 0.5)
                    .with(ISOLATE, 0.2)
                    .with(TRANSFER, 0.5)
                    .with(BALANCE, 0.2)
                    .with(REMOVE_GROUP, 0.05)
                    .with(WIPE, 0.1)
                    .with(BIT_ROT, 0.03)
                    .with(LOST_FILE, 0.03)
                    .withPlacement(),
            new FaultPlan("fleet", 0).withPlacement().withNodes(6),
            new FaultPlan("trouble", 0).withBadHosts().withNodes(7),
            new FaultPlan("tenants", 0).withTenants().withNodes(6),
            new FaultPlan("beyond", 0).withLostMajorities(),
            new FaultPlan("log", 0).withALogAlone(),
            new FaultPlan("slow", 0).withSlowLinks().withNodes(3),
            new FaultPlan("stories", 0).withStories().withNodes(STORY_NODES));

    private FaultPlans() {}

    /** Nodes are killed, and firewalls pretend the same. */
    private static FaultPlan refusing(final String name, final Moment moment) {
        return new FaultPlan(name, 6)
                .with(FaultKind.KILL, moment, 0.5)
                .with(FaultKind.FIREWALL, moment, 1)
                .with(BREAK_CONNECTION, 0.3)
                .with(PAUSE, 0.2)
                .with(TRANSFER, 0.3);
    }

    /** Everything that an operator of hosts can do, in any order, also in the middle of a split. */
    private static FaultPlan reshaping() {
        return new FaultPlan("reshape", 8)
                .with(SPLIT, 1.5)
                .with(MEMBERSHIP, 0.5)
                .with(BALANCE, 0.6)
                .with(JOIN_GROUP, 0.5)
                .with(JOIN_GROUP, Moment.SPLITTING, 0.5)
                .with(REMOVE_REPLICA, 0.2)
                .with(REMOVE_REPLICA, Moment.SPLITTING, 0.1)
                .with(REMOVE_GROUP, 0.2)
                .with(REMOVE_GROUP, Moment.SPLITTING, 0.2)
                .with(WIPE, 0.2)
                .with(WIPE, Moment.SPLITTING, 0.1)
                .with(DISK_FULL, 0.2)
                .with(DISK_FULL, Moment.SPLITTING, 0.2)
                .with(CRASH, 0.2)
                .with(CRASH_IN_OPERATION, Moment.SPLITTING, 0.3)
                .with(ISOLATE, 0.4)
                .with(BLOCKED_COMMAND, 0.1)
                .withGroups();
    }

    /** Splits with used ids. With four hosts, each majority of a parent has a replica of each other group, and so can know its id. */
    private static FaultPlan reusing() {
        return new FaultPlan("reuse", 8)
                .with(REUSE_ID, 1)
                .with(SPLIT, 0.7)
                .with(MEMBERSHIP, 1)
                .with(MEMBERSHIP, Moment.SPLITTING, 0.3)
                .with(TRANSFER, Moment.SPLITTING, 0.1)
                .with(CRASH, 0.2)
                .with(CRASH, Moment.SPLITTING, 0.2)
                .with(CRASH_IN_OPERATION, Moment.SPLITTING, 0.1)
                .with(BLACKOUT, 0.1)
                .with(ISOLATE, 0.2)
                .with(ISOLATE, Moment.SPLITTING, 0.2)
                .with(DISK_FULL, 0.1)
                .with(SLOW_SYNC, 0.2)
                .withGroups()
                .withNodes(4);
    }

    /** All faults of networks, machines, disks and clients together, for hosts with many groups. */
    private static FaultPlan groups(final String name, final int seconds, final double perSecond) {
        final FaultPlan groups = new FaultPlan(name, seconds).withGroups();
        final EnumSet<FaultKind> kinds = EnumSet.range(DROP, GUEST);
        kinds.addAll(EnumSet.of(ROLLING_RESTART, BLOCKED_COMMAND, OUT_OF_MEMORY));
        kinds.remove(BIT_ROT);
        kinds.forEach(kind -> groups.with(kind, perSecond));
        return groups;
    }

    /** All random faults together, for nodes that stay members at the same address. */
    private static FaultPlan storm() {
        final FaultPlan storm = new FaultPlan("storm", 8);
        for (final FaultKind kind : EnumSet.range(DROP, RESTART)) {
            storm.with(kind, kind == BLACKOUT || kind == CRASH_LOOP ? 0.05 : 0.15);
        }
        return storm.with(CRASH, 0.3)
                .with(PARTITION, 0.3)
                .with(CRASH_IN_OPERATION, 0.3)
                .with(MEMBERSHIP, 0.6);
    }
}
