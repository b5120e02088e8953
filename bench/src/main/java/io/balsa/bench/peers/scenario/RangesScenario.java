package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.trial.MemoryLimit;
import io.balsa.bench.peers.trial.PeerLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Measures the transactional store, alone or beside other stores. */
final class RangesScenario extends Scenario {
    private static final String TRANSFERS = "transfers";
    private static final String CONFLICTS = "conflicts";
    private static final String KILL = "kill";
    private static final String RESTART = "restart";

    /** All loads, in the order in which they run. Faults are last, because the restarted code is cold. */
    private static final List<String> LOADS =
            List.of("ycsb-c", "ycsb-b", "ycsb-a", "ycsb-f", "ycsb-d", "ycsb-e", TRANSFERS, CONFLICTS, KILL, RESTART);

    private static final List<String> ON_ACCOUNTS = List.of(TRANSFERS, CONFLICTS, KILL);

    /** The other systems, and the loads that they take. */
    private static final Map<String, List<String>> PEERS = Map.of(
            PeerModules.IGNITE,
            List.of(TRANSFERS, CONFLICTS),
            PeerModules.POSTGRES,
            List.of(TRANSFERS, CONFLICTS),
            PeerModules.ON_ROCKSDB.get(0),
            List.of("ycsb-a", "ycsb-b", "ycsb-c"));

    /** The contenders that replace the plain systems in a comparison with PostgreSQL. */
    private static final Map<String, List<String>> VARIANTS = Map.of(
            PeerModules.RANGES,
            List.of("ranges+default", "ranges+clients", "ranges+default+8", "ranges+split", "ranges+split+8"),
            PeerModules.POSTGRES,
            List.of("postgres+client", "postgres+statement"));

    private static final int ACCOUNT_BYTES = 16;
    private static final int TRANSFERS_OUTSTANDING = 64;
    private static final int KILL_RATE = 200;
    private static final int LEAST_MEGABYTES = 512;

    @Option(
            names = "--ranges",
            paramLabel = "LOAD",
            split = ",",
            description =
                    "Measure the transactional store with these loads: ycsb-a to ycsb-f; transfers, among all accounts;"
                            + " conflicts, which are transfers among the hot accounts; kill, of one node under transfers; restart, of all nodes."
                            + " --with ignite or postgres compares transfers and conflicts. PostgreSQL runs in two forms, and the store"
                            + " then with default and with small ranges, each with 1 and with 8 client processes, and with 8 clients in one process."
                            + " --with balsa-rocksdb compares ycsb-a to ycsb-c with one"
                            + " group. --outstanding is 256 for YCSB and 64 for transfers; --bytes is 1000.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--records",
            paramLabel = "N",
            defaultValue = "100000",
            description = "With --ranges: number of YCSB's records, and of accounts. Default: ${DEFAULT-VALUE}.")
    private int records;

    @Option(
            names = "--hot",
            paramLabel = "N",
            defaultValue = "100",
            description = "With --ranges: number of hot accounts. Default: ${DEFAULT-VALUE}.")
    private int hot;

    @Option(
            names = "--memory",
            paramLabel = "MB",
            defaultValue = "0",
            description =
                    "With --ranges: memory of each node, with its files in the page cache. Needs Linux and vmtouch."
                            + " Default: no limit.")
    private int memoryMegabytes;

    RangesScenario() {
        super("--ranges", "--mode", "--rates", "--clients", "--delay");
    }

    @Override
    boolean isChosen() {
        return !names.isEmpty();
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) {
        options.memoryMegabytes = memoryMegabytes;
        return options.plan(systems(options), loads(options), 1);
    }

    /** Checks the options, and returns the store and the other systems. */
    private List<String> systems(final CommonOptions options) {
        final List<String> with = options.with == null ? List.of() : options.with;
        options.check(
                LOADS.containsAll(names),
                "--ranges: unknown load in " + names + "; there are " + String.join(", ", LOADS));
        options.check(
                ON_ACCOUNTS.containsAll(names) || names.stream().noneMatch(ON_ACCOUNTS::contains),
                "--ranges: " + String.join(", ", ON_ACCOUNTS)
                        + " use smaller ranges than the other loads; give them in a run of their own");
        options.check(records >= 2, "--records must be 2 or more");
        options.check(
                !names.contains(CONFLICTS) || (hot >= 2 && hot < records),
                "--hot: expected=at least 2, and fewer than --records");
        if (memoryMegabytes != 0) {
            options.check(memoryMegabytes >= LEAST_MEGABYTES, "--memory: expected=" + LEAST_MEGABYTES + " or more");
            options.exclude("--memory", List.of("--with", "--hosts"));
            options.check(
                    MemoryLimit.isAvailable(),
                    "--memory: needs Linux and vmtouch; install it: apt-get install vmtouch");
        }
        for (final String system : with) {
            final List<String> taken = PEERS.getOrDefault(system, List.of());
            options.check(
                    !taken.isEmpty(),
                    "--with: no system for --ranges: name=" + system + "; there are "
                            + String.join(", ", PEERS.keySet().stream().sorted().toList()));
            options.check(
                    !options.isGiven("--hosts") || PeerModules.ON_ROCKSDB.contains(system),
                    "--hosts: this system runs only on loopback: name=" + system);
            options.check(
                    taken.containsAll(names), "--with " + system + ": takes only --ranges " + String.join(",", taken));
        }
        return Stream.concat(Stream.of(PeerModules.RANGES), with.stream())
                .distinct()
                .flatMap(system -> with.contains(PeerModules.POSTGRES)
                        ? VARIANTS.getOrDefault(system, List.of(system)).stream()
                        : Stream.of(system))
                .toList();
    }

    private List<PeerLoad> loads(final CommonOptions options) {
        final int valueBytes = options.valueBytes(option, CommonOptions.YCSB_VALUE_BYTES);
        final List<Integer> outstanding =
                options.or("--outstanding", options.outstanding, List.of(TRANSFERS_OUTSTANDING));
        options.check(outstanding.stream().allMatch(count -> count >= 1), "--outstanding must be 1 or more");
        options.check(
                outstanding.size() <= 1 || ON_ACCOUNTS.containsAll(names),
                "--outstanding: with YCSB, give only one number");
        final List<PeerLoad> loads = new ArrayList<>();
        for (final String name : LOADS.stream().filter(names::contains).toList()) {
            switch (name) {
                case TRANSFERS, CONFLICTS -> {
                    for (final int count : outstanding) {
                        loads.add(PeerLoad.onStore(
                                transfers(name.equals(CONFLICTS) ? hot : records), count, ACCOUNT_BYTES));
                    }
                }
                case KILL -> loads.add(PeerLoad.killInStore(transfers(records), KILL_RATE, ACCOUNT_BYTES));
                default -> {
                    final StoreLoad.Kind kind =
                            StoreLoad.Kind.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
                    loads.add(
                            PeerLoad.onStore(new StoreLoad(kind, records, 0), options.outstanding.get(0), valueBytes));
                }
            }
        }
        return loads;
    }

    private StoreLoad transfers(final int accounts) {
        return new StoreLoad(StoreLoad.Kind.TRANSFER, records, accounts);
    }
}
