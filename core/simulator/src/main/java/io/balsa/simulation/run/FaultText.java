package io.balsa.simulation.run;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.fault.DiskError;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Describes faults for readers of a run. Crashes and starts are not included, because the machines report those themselves. */
final class FaultText {
    private FaultText() {}

    /** Reports the start of a fault. */
    @SuppressWarnings("ReferenceEquality")
    static void tellBegin(final SimCluster cluster, final Fault fault) {
        if (cluster.trace() != RunTrace.NONE) {
            tell(
                    cluster,
                    fault,
                    kind(fault.kind()),
                    text(fault, cluster.settings().nodeCount()));
        }
    }

    /** Reports the end of a fault with a duration. */
    @SuppressWarnings("ReferenceEquality")
    static void tellEnd(final SimCluster cluster, final Fault fault) {
        if (cluster.trace() == RunTrace.NONE) {
            return;
        }
        final String kind = switch (fault.kind()) {
            case PARTITION, ISOLATE -> "heal";
            case PAUSE -> "resume";
            default -> kind(fault.kind());
        };
        tell(
                cluster,
                fault,
                kind,
                "ends: " + fault.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    private static void tell(
            final SimCluster cluster, final Fault fault, final @Nullable String kind, final String text) {
        if (kind != null) {
            cluster.trace().onFault(cluster.scheduler().nowNs(), node(fault), kind, text);
        }
    }

    private static int node(final Fault fault) {
        return switch (fault.kind()) {
            case DROP, REPEAT, DELAY, REORDER, PARTITION, MEMBERSHIP -> 0;
            default -> fault.node();
        };
    }

    private static @Nullable String kind(final FaultKind kind) {
        return switch (kind) {
            case CRASH,
                    CRASH_IN_OPERATION,
                    CRASH_LOOP,
                    KILL,
                    BLACKOUT,
                    RESTART,
                    RETIRE,
                    ROLLING_RESTART,
                    DOWNGRADE,
                    REPLACE,
                    RENEW,
                    WIPE,
                    CLIENT_PAUSE,
                    CLIENT_KILL,
                    CLIENT_RESTART,
                    OUT_OF_MEMORY,
                    GUEST -> null;
            case PARTITION, ISOLATE -> "partition";
            case CLIENT_DEAF, ONE_WAY_CUT, BRIDGE, MUTE, BREAK_CONNECTION, DROP, REPEAT, DELAY, REORDER, ECHO, CLOG ->
                "network";
            case FIREWALL -> "network";
            case PAUSE -> "pause";
            case SLOW_NODE, BLOCKED_COMMAND -> "slow";
            case CLOCK_DRIFT -> "clock";
            case SYNC_ERROR, WRITE_ERROR, READ_ERROR, DISK_FULL, SLOW_SYNC -> "disk";
            case BIT_ROT, WORN_PAGE, LOST_FILE, LOST_SYNC, OLD_FILE, OLD_COPY -> "disk";
            case MOVE, RELOCATE, RELOCATE_ALL -> "address";
            case MEMBERSHIP, SPLIT, REUSE_ID, BALANCE, JOIN_GROUP, REMOVE_REPLICA, REMOVE_GROUP -> "membership";
            case TRANSFER -> "transfer";
            case SNAPSHOT -> "snapshot";
        };
    }

    private static String text(final Fault fault, final int nodeCount) {
        final long parameter = fault.parameter();
        return switch (fault.kind()) {
            case DROP -> parameter / 10.0 + " % of messages are lost";
            case REPEAT -> parameter / 10.0 + " % of messages arrive twice";
            case REORDER -> parameter / 10.0 + " % of messages overtake others";
            case DELAY -> "messages take " + parameter + " us longer on average";
            case PARTITION -> sides(parameter, nodeCount);
            case ISOLATE -> sides(FaultInjector.isolated(fault, nodeCount), nodeCount);
            case MUTE -> "no node hears node " + fault.node();
            case FIREWALL -> "seems dead to " + (parameter % 2 == 1 ? "all nodes" : "node " + fault.other());
            case ECHO -> "old messages arrive again";
            case ONE_WAY_CUT -> "node " + fault.node() + " is not heard by node " + fault.other();
            case CLOG -> "messages are held back on ways from or to it";
            case CLIENT_DEAF -> "is not heard by some clients";
            case BRIDGE -> "nodes " + fault.node() + " and " + fault.other() + " do not hear each other";
            case BREAK_CONNECTION -> "the connection to node " + fault.other() + " is lost";
            case SLOW_NODE -> "everything takes " + parameter + " times as long";
            case SLOW_SYNC -> "syncs take " + parameter + " times as long";
            case CLOCK_DRIFT -> "its clock runs at " + parameter + " %";
            case DISK_FULL -> parameter + " bytes are left";
            case SYNC_ERROR, WRITE_ERROR -> DiskError.of(fault).toString();
            case MOVE, RELOCATE -> "moves to another address";
            case RELOCATE_ALL -> "all nodes move to other addresses";
            case OLD_FILE -> "a copy of a file is made";
            case OLD_COPY -> "a copy of the disk is made";
            default -> fault.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    /** Returns the nodes on each side of a partition, in the format of {@link RunTrace#onFault}. */
    private static String sides(final long mask, final int nodeCount) {
        final StringBuilder one = new StringBuilder();
        final StringBuilder other = new StringBuilder();
        for (int nodeId = 1; nodeId <= nodeCount; nodeId++) {
            (((mask >> (nodeId - 1)) & 1) != 0 ? one : other).append(nodeId).append(' ');
        }
        return one + "| " + other.toString().strip();
    }
}
