package io.balsa.bench.peers.trial;

import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.compare.report.Format;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One case of the plan in {@code peers.json}, which is the same for all compared systems: the clients, and what happens to the cluster.
 * {@link TrialPlan#loadOf} returns the load that they send.
 *
 * @param outstanding number of outstanding commands in a closed loop. For an open loop, those of a greedy client beside it, or 0
 * @param ratePerSecond commands per second in an open loop; 0 for a closed loop
 * @param commandBytes size of each command
 * @param killsLeader whether the leader is killed during the load. If so, the load measures only the time from the kill
 *     until a new command is answered. In a store, each round kills another node, and the load measures the longest latency.
 * @param logMegabytes size of the log that the nodes must recover after all of them were killed; 0 for other loads. If the size is above 0,
 *     the load measures only the time from the restart until a command is answered.
 * @param store what the load does in a key-value store; null if the load sends plain commands. Each value in the store has
 *     {@code commandBytes} bytes.
 * @param delayMs one-way delay between nodes
 * @param groupCase null if all groups only get this load
 * @param event what an {@link io.balsa.bench.peers.system.EventSystem} causes during the load, or what happens right before a closed loop
 *     on {@linkplain #isCold cold} code; null for nothing
 */
public record PeerLoad(
        int outstanding,
        int ratePerSecond,
        int commandBytes,
        boolean killsLeader,
        int logMegabytes,
        @Nullable StoreLoad store,
        double delayMs,
        @Nullable GroupCase groupCase,
        @Nullable String event) {
    /** The event before a load on a cluster whose leader has never led before. */
    public static final String NEW_LEADER = "after a change of leader";

    /** The event before a load on new processes. */
    public static final String NEW_CLUSTER = "after a start";

    /** Name of the fact that a load with a greedy client adds to its figures. */
    public static final String GREEDY_RATE = "commands/s of the greedy client";

    private static final int FAILOVER_RATE = 1_000;
    private static final int RECOVERY_OUTSTANDING = 256;

    /** Returns a closed loop. */
    public static PeerLoad closed(final int outstanding, final int commandBytes) {
        return new PeerLoad(outstanding, 0, commandBytes, false, 0, null, 0, null, null);
    }

    /** Returns an open loop. */
    public static PeerLoad open(final int ratePerSecond, final int commandBytes) {
        return new PeerLoad(0, ratePerSecond, commandBytes, false, 0, null, 0, null, null);
    }

    /** Returns a workload with a fixed rate, during which the leader is killed. */
    public static PeerLoad failover(final int commandBytes) {
        return new PeerLoad(0, FAILOVER_RATE, commandBytes, true, 0, null, 0, null, null);
    }

    /** Returns a workload that writes {@code logMegabytes} to the log in a closed loop, and then kills and restarts all nodes. */
    public static PeerLoad recovery(final int logMegabytes, final int commandBytes) {
        return new PeerLoad(RECOVERY_OUTSTANDING, 0, commandBytes, false, logMegabytes, null, 0, null, null);
    }

    /** Returns a closed loop on a key-value store. */
    public static PeerLoad onStore(final StoreLoad store, final int outstanding, final int valueBytes) {
        return new PeerLoad(outstanding, 0, valueBytes, false, 0, store, 0, null, null);
    }

    /** Returns an open loop on a store, during which a node is killed. */
    public static PeerLoad killInStore(final StoreLoad store, final int ratePerSecond, final int valueBytes) {
        return new PeerLoad(0, ratePerSecond, valueBytes, true, 0, store, 0, null, null);
    }

    /** Returns an open loop that runs for as long as an event. With the rate 0, only the event runs. */
    public static PeerLoad during(final String event, final int ratePerSecond, final int commandBytes) {
        return new PeerLoad(0, ratePerSecond, commandBytes, false, 0, null, 0, null, event);
    }

    /** Returns this closed loop, right after {@link #NEW_LEADER} or {@link #NEW_CLUSTER}. */
    public PeerLoad after(final String change) {
        return new PeerLoad(outstanding, 0, commandBytes, false, 0, null, delayMs, null, change);
    }

    /** Returns this open loop, while another client keeps some commands outstanding. */
    public PeerLoad besideGreedyClient(final int itsOutstanding) {
        return new PeerLoad(itsOutstanding, ratePerSecond, commandBytes, false, 0, null, delayMs, null, null);
    }

    /** Returns whether another client runs a closed loop beside this open one. */
    public boolean hasGreedyClient() {
        return hasRate() && outstanding > 0;
    }

    /** Returns the outstanding commands of the measured clients; 0 for an open loop. */
    public int ownOutstanding() {
        return hasRate() ? 0 : outstanding;
    }

    /** Returns whether this load is meant to run code that is not compiled yet. */
    public boolean isCold() {
        return NEW_LEADER.equals(event) || NEW_CLUSTER.equals(event);
    }

    /** Returns whether this load lasts as long as its event. */
    boolean endsWithEvent() {
        return (event != null && !isCold()) || groupCase == GroupCase.RETURN;
    }

    /** Returns this load with another delay between nodes. */
    public PeerLoad delayed(final double ms) {
        return new PeerLoad(
                outstanding, ratePerSecond, commandBytes, killsLeader, logMegabytes, store, ms, groupCase, event);
    }

    /** Returns this load in a special case. Only a flood, a slow group and a return keep the rate, and only a collection keeps the outstanding commands. */
    public PeerLoad in(final GroupCase special) {
        final int rate = special == GroupCase.FLOOD || special == GroupCase.SLOW || special == GroupCase.RETURN
                ? ratePerSecond
                : 0;
        return new PeerLoad(
                special == GroupCase.COLLECTION ? outstanding : 0,
                rate,
                commandBytes,
                false,
                0,
                null,
                delayMs,
                special,
                null);
    }

    /** Returns whether the same clients send both loads. */
    public boolean sharesClients(final PeerLoad other) {
        return commandBytes == other.commandBytes
                && killsLeader == other.killsLeader
                && sends() == other.sends()
                && Objects.equals(store, other.store);
    }

    /**
     * Returns a name such as {@code closed-256-256b}. The name is unique among the loads of a run. The files of the load are named after
     * it.
     */
    public String key() {
        return plainKey() + (delayMs > 0 ? "-" + delayText() + "ms" : "");
    }

    private String delayText() {
        return BigDecimal.valueOf(delayMs).stripTrailingZeros().toPlainString();
    }

    private String plainKey() {
        if (event != null) {
            return event.replace(' ', '-');
        }
        if (groupCase != null) {
            return groupCase.name().toLowerCase(Locale.ROOT);
        }
        if (store != null) {
            return store.key()
                    + (isOn(StoreLoad.Kind.TRANSFER) ? (killsLeader ? "-kill" : "-closed-" + outstanding) : "");
        }
        if (logMegabytes > 0) {
            return "recovery-" + logMegabytes + "mb-" + commandBytes + "b";
        }
        final String kind = killsLeader ? "failover-" : hasRate() ? "open-" : "closed-";
        return kind + Math.max(ratePerSecond, ownOutstanding()) + (hasGreedyClient() ? "-beside-" + outstanding : "")
                + "-" + commandBytes + "b";
    }

    /** Returns a description of the load. */
    public String words() {
        return plainWords() + (delayMs > 0 ? ", " + delayText() + " ms apart" : "");
    }

    private String plainWords() {
        if (event != null) {
            return isCold() ? loopWords() + ", " + event : event;
        }
        if (groupCase != null) {
            return (hasRate() ? Format.count(ratePerSecond) + "/s " : "") + groupCase.words();
        }
        if (store != null) {
            final boolean namesLoop = store.kind().isYcsb() || isOn(StoreLoad.Kind.TRANSFER);
            return store.words() + (namesLoop ? ", " + loopWords() : "");
        }
        if (logMegabytes > 0) {
            return Format.count(logMegabytes) + " MB of log";
        }
        return loopWords() + (hasGreedyClient() ? " beside " + Format.count(outstanding) + " outstanding" : "");
    }

    /** Returns whether this is a load of that kind on a store. */
    boolean isOn(final StoreLoad.Kind kind) {
        return store != null && store.kind() == kind;
    }

    private String loopWords() {
        return hasRate()
                ? String.format(Locale.ROOT, "%,d/s", ratePerSecond)
                : String.format(Locale.ROOT, "%,d outstanding", outstanding);
    }

    /** Returns whether nodes are killed or started. The only result is then how long the cluster needs to answer commands again. */
    public boolean kills() {
        return killsLeader
                || groupCase == GroupCase.KILL
                || groupCase == GroupCase.CREATE
                || groupCase == GroupCase.RESTART
                || logMegabytes > 0
                || isOn(StoreLoad.Kind.RECOVERY)
                || isOn(StoreLoad.Kind.RESTART);
    }

    /** Returns whether the latency of each command is recorded. */
    public boolean hasLatencies() {
        return sends() && !kills() && groupCase != GroupCase.IDLE && groupCase != GroupCase.COLLECTION;
    }

    /** Returns false for an event without a load. */
    public boolean sends() {
        return !endsWithEvent() || hasRate();
    }

    /** Returns whether this is an open loop, which sends commands at fixed times. */
    public boolean hasRate() {
        return ratePerSecond > 0;
    }
}
