package io.balsa.bench.peers;

import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.trial.GroupCase;
import io.balsa.bench.peers.trial.Hosts;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.probe.Warmup;
import io.balsa.rig.machine.ProcessUse;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The plan of a comparison with other systems.
 *
 * @param systems names of the systems, spelled as on the command line; Balsa is the first
 * @param durable whether every node syncs a command to its disk before it acknowledges the command; if false, all data is in memory
 * @param nodes number of nodes in each cluster
 * @param clients number of clients that share each load; each has its own connection
 * @param rounds number of rounds; every system runs once in each round
 * @param loads loads of each system in each round, in this order
 * @param seconds measured duration of each load
 * @param starts how often each system is started; the rounds are divided among the starts
 * @param warmupLimitSeconds longest time of the first warm-up of a start; later warm-ups get half of it
 * @param memoryMegabytes memory of a node, with its share of the page cache; 0 for no limit
 * @param settings settings of the nodes, in a scenario that takes them
 */
public record PeersPlan(
        List<String> systems,
        boolean durable,
        int nodes,
        int clients,
        int rounds,
        List<PeerLoad> loads,
        double seconds,
        int starts,
        double warmupLimitSeconds,
        int memoryMegabytes,
        Hosts hosts,
        Map<String, String> settings) {
    /** Shortest length of the warm-up before the first measurement. On two cores, three JVMs need about three times as long. */
    private static final double FIRST_WARMUP_SECONDS = 20;

    private static final double LEAD_SECONDS = 1.5;

    /** Seconds to start a cluster, elect a leader and end a trial. */
    private static final double START_SECONDS = 6;

    /** Seconds to measure an idle cluster with many groups, a kill, a return or a restart. */
    private static final double GROUP_CASE_SECONDS = 13;

    /** Approximate seconds to fill the logs of hosts twice. */
    private static final double COLLECTION_SECONDS = 150;

    /** Approximate speed at which a system writes the log for a recovery benchmark. */
    private static final double MEGABYTES_PER_SECOND = 30;

    /** Approximate speed at which a system fills a key-value store. */
    private static final double KEYS_PER_SECOND = 50_000;

    /** Approximate speed at which the transactional store is filled. */
    private static final double FILLED_BYTES_PER_SECOND = 8e6;

    /** Returns whether the loads run during events of the system. */
    public boolean hasEvents() {
        return loads.get(0).event() != null;
    }

    /** Returns the name that Balsa has in {@code systems}. */
    public String balsa() {
        return systems.get(0);
    }

    /** Returns whether the run compares numbers of Raft groups. */
    public boolean hasRaftGroups() {
        return systems.stream().anyMatch(system -> Contender.of(system).groups() > 0);
    }

    /** Returns whether the run measures the transactional store. */
    public boolean hasRanges() {
        return Contender.of(balsa()).system().equals(PeerModules.RANGES);
    }

    /** Returns whether a system is {@link #balsa}, or another variant of it. */
    public boolean isBalsa(final String name) {
        final Contender contender = Contender.of(name);
        return name.equals(balsa())
                || (!contender.variant().isEmpty()
                        && contender.system().equals(Contender.of(balsa()).system()));
    }

    /**
     * Returns whether clusters may rest while others have their turn. Ignite's leases last two minutes at most, so it would lose them. A
     * host would take the rest for a lost connection.
     */
    boolean takesTurns() {
        return !hasRaftGroups()
                && !systems.contains(PeerModules.IGNITE)
                && hosts.names().isEmpty();
    }

    /**
     * Returns whether a system gets a load. Faults are measured only on hosts of Balsa with several groups. A collection needs the most
     * groups: fewer groups fill the log before their code is compiled.
     */
    public boolean gives(final PeerLoad load, final String name) {
        final Contender contender = Contender.of(name);
        final GroupCase special = load.groupCase();
        if (special == null || special == GroupCase.IDLE) {
            return true;
        }
        if (contender.groups() <= 1 || contender.machines() > 0) {
            return false;
        }
        if (special == GroupCase.COLLECTION) {
            return contender.system().equals(BalsaSystem.NAME)
                    && systems.stream().allMatch(other -> Contender.of(other).groups() <= contender.groups());
        }
        return List.of(BalsaSystem.NAME, BalsaSystem.Base.NAME).contains(contender.system());
    }

    /** Returns the rounds of a start that measure a load. A collection takes minutes, so it runs once. */
    static List<Integer> roundsFor(final PeerLoad load, final List<Integer> rounds) {
        return load.groupCase() == GroupCase.COLLECTION ? rounds.subList(0, 1) : rounds;
    }

    /** Returns the numbers of the rounds of a start. The first start is 0, and the first round is 1. */
    List<Integer> roundsOf(final int start) {
        return IntStream.rangeClosed(start * rounds / starts + 1, (start + 1) * rounds / starts)
                .boxed()
                .toList();
    }

    /** Returns the loads in groups that warm up together. The loads of a group have the same clients and the same delay. */
    List<List<PeerLoad>> groups() {
        return loads.stream()
                .map(load -> loads.stream()
                        .filter(other -> other.sharesClients(load) && other.delayMs() == load.delayMs())
                        .toList())
                .distinct()
                .toList();
    }

    /** Starts the warm-up of a group. After the first group, most code is already compiled. */
    Warmup warmup(final List<PeerLoad> group, final ProcessUse before) {
        final double share = group.contains(loads.get(0)) ? 1 : 0.5;
        return new Warmup(share * FIRST_WARMUP_SECONDS, warmupLimitSeconds(group), before);
    }

    /** After a kill, the victim is still starting. Without another warm-up, no majority would be ready after the next kill. */
    static boolean warmsBetweenRounds(final PeerLoad load) {
        return load.killsLeader() && load.store() != null;
    }

    /** Returns the longest warm-up of a group. */
    double warmupLimitSeconds(final List<PeerLoad> group) {
        return group.contains(loads.get(0)) ? warmupLimitSeconds : warmupLimitSeconds / 2;
    }

    /** Returns the longest duration of one system's warm-up; 0 for a recovery, which measures new processes. */
    double warmupSeconds(final List<PeerLoad> group) {
        return !group.get(0).sends() || (group.get(0).kills() && !group.get(0).killsLeader())
                ? 0
                : warmup(group, ProcessUse.NONE).plannedSeconds();
    }

    /** Returns the length of the unmeasured start of each turn. */
    double leadSeconds() {
        return Math.min(LEAD_SECONDS, warmupLimitSeconds);
    }

    /** Returns how long one round of one load may take on one system, with its repetitions on cold code. */
    double turnSeconds(final PeerLoad load) {
        if (load.groupCase() == GroupCase.COLLECTION) {
            return COLLECTION_SECONDS;
        }
        if (load.groupCase() == GroupCase.RETURN || (load.groupCase() != null && !load.hasRate())) {
            return GROUP_CASE_SECONDS;
        }
        final StoreLoad store = load.store();
        final int keys = store != null && store.kind() == StoreLoad.Kind.RECOVERY ? store.keys() : 0;
        return load.logMegabytes() / MEGABYTES_PER_SECOND
                + keys / KEYS_PER_SECOND
                + (1 + PeerRounds.COLD_REPEATS) * (leadSeconds() + seconds);
    }

    /** Returns approximately how long it takes to start a system, and to fill its store. */
    double startSeconds() {
        final PeerLoad first = loads.get(0);
        final StoreLoad store = first.store();
        return START_SECONDS
                + (hasRanges() && store != null
                        ? (double) store.keys() * first.commandBytes() / FILLED_BYTES_PER_SECOND
                        : 0);
    }

    /** Returns the longest planned duration of the run. */
    public double plannedSeconds() {
        final double startSeconds = startSeconds()
                + groups().stream().mapToDouble(this::warmupSeconds).sum();
        final double loadSeconds = loads.stream()
                .mapToDouble(load -> turnSeconds(load)
                        * systems.stream().filter(system -> gives(load, system)).count()
                        * (load.groupCase() == GroupCase.COLLECTION ? starts : rounds))
                .sum();
        final double betweenKills = loads.stream()
                .filter(PeersPlan::warmsBetweenRounds)
                .mapToDouble(load -> (rounds - starts) * warmupSeconds(List.of(load)))
                .sum();
        return systems.size() * (starts * startSeconds + betweenKills) + loadSeconds + PeersRun.PROBING_SECONDS;
    }
}
