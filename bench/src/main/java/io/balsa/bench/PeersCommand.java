package io.balsa.bench;

import com.sun.management.OperatingSystemMXBean;
import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersDirectory;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.PeersRun;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.system.JvmCommand;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.trial.GroupCase;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.report.peers.HeadlineTable;
import io.balsa.bench.report.peers.PeersPage;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import io.balsa.compare.report.TextTables;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares Balsa with other replicated systems. */
@Command(
        name = "peers",
        description = {
            "Compares Balsa with other replicated systems. Each system runs as processes on this machine's loopback"
                    + " network. The systems take turns and get the same loads. Writes tables and a page with all ratios,"
                    + " including those where Balsa is slower.",
            "The first run builds the adapters and downloads the systems. Install etcd and PostgreSQL yourself:"
                    + " apt-get install etcd-server postgresql.",
            "Exit codes: 0 measured; 3 fewer than two systems could be measured, or a load of --ranges failed; 64 usage error."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class PeersCommand implements Callable<Integer> {
    static final String PROFILE_GROUPS = "1,100,10000";

    /** The other systems that can run several groups. They have files and threads for each, so they get no more than the limit below. */
    private static final List<String> WITH_GROUPS = List.of("jraft", "ratis");

    private static final int MOST_PEER_GROUPS = 100;
    /** The number of groups that the state machines share, in the comparison with a group for each. */
    private static final int FEW_GROUPS = 3;

    private static final int MOST_GROUPS = 50_000;
    private static final int GROUPS_OUTSTANDING = 1_024;
    private static final Path MEMORY = Path.of("/dev/shm");
    private static final int LEAST_NODES = 3;
    private static final int MOST_NODES = 9;
    private static final int MOST_CLIENTS = 1_000;
    private static final int LEAST_BYTES = 16;
    private static final int MOST_BYTES = 64 << 10;
    private static final int MOST_MEGABYTES = 16 << 10;
    private static final int STORE_CLIENTS = 100;
    private static final int YCSB_VALUE_BYTES = 1_000;

    /** Five round trips must fit into the shortest election timeout, which is Balsa's 400 ms. */
    private static final int MOST_DELAY_MS = 40;

    /** Maximum length of a value in a store. A million values of this length fit into etcd's default quota of 2 GiB. */
    private static final int MOST_VALUE_BYTES = 1 << 10;

    private static final int MEAN_OBJECT_BYTES = 6_000;
    private static final StoreLoad KUBERNETES_LOAD = new StoreLoad(StoreLoad.Kind.KUBERNETES, 10_000, 10);

    private static final List<StoreLoad> STORE_LOADS = List.of(
            new StoreLoad(StoreLoad.Kind.PUT, 100_000, 0),
            new StoreLoad(StoreLoad.Kind.RANGE, 100_000, 1),
            new StoreLoad(StoreLoad.Kind.RANGE, 100_000, 100),
            new StoreLoad(StoreLoad.Kind.WATCH, 100_000, 1_000),
            new StoreLoad(StoreLoad.Kind.RECOVERY, 1_000_000, 0));

    /** Whether the nodes of all systems sync a command before they acknowledge it. */
    enum Mode {
        durable,
        memory
    }

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--with",
            paramLabel = "SYSTEM",
            split = ",",
            description = "Systems to compare with Balsa, such as aeron,jraft. Default: all systems with an adapter in"
                    + " peers/.")
    private @Nullable List<String> with;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            defaultValue = "durable",
            description = "durable: every node syncs a command to its disk before it acknowledges it."
                    + " memory: all data is in /dev/shm, and nothing is synced to a disk. Default: ${DEFAULT-VALUE}.")
    private Mode mode;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of rounds. Each round measures every system once. Default:" + " ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--starts",
            paramLabel = "N",
            description = "How often each system is started and warmed up; the starts share the rounds. Default: 1."
                    + " With --failover, --recovery, --mode memory or little memory: one for each round.")
    private @Nullable Integer givenStarts;

    @Option(
            names = "--warmup-limit",
            paramLabel = "S",
            defaultValue = "100",
            description = "Longest warm-up of a system that does not settle. Default: ${DEFAULT-VALUE}.")
    private double warmupLimit;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            split = ",",
            defaultValue = "0",
            description = "One-way delays between nodes, such as 0,500us,15ms; at most 40ms. Every load runs with each"
                    + " delay, on the same clusters. Default: ${DEFAULT-VALUE}.")
    private List<String> delays = List.of();

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "5",
            description = "Measured duration of each load in each round. Default: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            split = ",",
            defaultValue = "256,1",
            description =
                    "Closed loops: the number of commands that are outstanding at any time. Default: ${DEFAULT-VALUE}.")
    private List<Integer> outstanding = List.of();

    @Option(
            names = "--rates",
            paramLabel = "N",
            split = ",",
            defaultValue = "1000,10000",
            description =
                    "Open loops: the number of commands sent per second, no matter how fast the answers arrive. Use 0"
                            + " to skip the open loops. Default: ${DEFAULT-VALUE}.")
    private List<Integer> rates = List.of();

    @Option(
            names = "--bytes",
            paramLabel = "N",
            split = ",",
            defaultValue = "256",
            description =
                    "Sizes of the commands, 16 to 65536; every load runs once with each size. Default: ${DEFAULT-VALUE}.")
    private List<Integer> bytes = List.of();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes in each cluster. Default: ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description =
                    "Number of clients that share each load, 1 to 1000. Each client has its own connection. Default:"
                            + " 1, or 100 with --etcd-api.")
    private @Nullable Integer givenClients;

    @Option(
            names = "--failover",
            description =
                    "Measure failover only: kill the leader under a load of 1,000 commands/s, and measure the time"
                            + " from the kill until a new command is answered. Election timeout of all systems: 1 s.")
    private boolean failover;

    @Option(
            names = "--recovery",
            paramLabel = "MB",
            defaultValue = "0",
            description =
                    "Measure recovery only: write a log of this size, kill all nodes, start them again, and measure"
                            + " the time from that start to the first answer. All systems use an election timeout of 1"
                            + " s.")
    private int recovery;

    @Option(
            names = "--etcd-api",
            description =
                    "Compare the key-value store with etcd, through etcd's API and with the same client. First measures"
                            + " puts, range reads and 1,000 watchers on a store with 100,000 keys. Then measures"
                            + " recovery and memory use with a million keys.")
    private boolean etcdApi;

    @Option(
            names = "--kubernetes",
            description = "With --etcd-api: measure a load like that of kube-apiserver instead, on 10,000 objects.")
    private boolean kubernetes;

    @Option(
            names = "--ycsb",
            paramLabel = "RECORDS",
            description = "Compare with SOFAJRaft on YCSB A: half linearizable reads, half updates. Both keep this many"
                    + " records in RocksDB, with the same settings. Takes one value each of --outstanding (256) and"
                    + " --bytes (1000).")
    private @Nullable Integer ycsbRecords;

    @Mixin
    private RangeOptions ranges;

    @Option(
            names = "--groups",
            paramLabel = "N",
            split = ",",
            description = "Compare hosts that have these numbers of Raft groups with a single node: under load, idle,"
                    + " beside a bad group, at their start, after kills, and while the log is collected. SOFAJRaft and Ratis run with each number from 2 to 100."
                    + " Takes one value each of --outstanding (1024), --rates (1000) and --bytes.")
    private List<Integer> groups = new ArrayList<>();

    @Option(
            names = "--cases",
            paramLabel = "CASE",
            split = ",",
            description = "With --groups: measure only these cases beside rate and latency: flood, slow, idle, kill,"
                    + " create, restart, collection. Default: all.")
    private @Nullable List<String> cases;

    @Option(
            names = "--base",
            paramLabel = "JAR",
            description = "With --groups: also measure the build in this balsa.jar, as a single node and with the"
                    + " largest number of groups.")
    private @Nullable Path baseJar;

    @Option(
            names = "--output",
            paramLabel = "DIR",
            description = "Parent of the directory for the results of this run. Default: results/peers.")
    private @Nullable Path output;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description =
                    "Directory for the nodes' data during the run. Default: the directory of --output, or /dev/shm"
                            + " with --mode memory.")
    private @Nullable Path dataDirectory;

    private PeersCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        final Path home = Path.of(System.getProperty("balsa.home", ""));
        final PeerModules modules = new PeerModules(home, baseJar, System.out::println);
        final List<String> systems = systems(modules);
        final PeersPlan plan = new PeersPlan(
                systems,
                mode == Mode.durable,
                nodes,
                clients(),
                rounds,
                delayed(loads()),
                seconds,
                starts(systems.size()),
                warmupLimit,
                ranges.memoryMegabytes());
        final Path runs = output == null ? home.resolve("results").resolve("peers") : output;
        Files.createDirectories(runs);
        final Path data = dataDirectory != null ? dataDirectory : plan.durable() ? runs : MEMORY;
        Files.createDirectories(data);
        final Environment environment = EnvironmentReader.read(home, data, JvmCommand.flags());
        check(
                environment.dataDisk().inMemory() != plan.durable(),
                "--mode " + mode + ": the data would be " + (plan.durable() ? "in memory" : "on a disk") + ": folder="
                        + data + "; choose another directory with --data-dir");
        final Instant startedAt = Instant.now();
        final PeersDirectory directory = PeersDirectory.create(runs, startedAt, topic() + "-" + environment.commit7());
        directory.write(environment);
        System.out.printf(
                "%s, about %.0f minutes, results in %s%n",
                String.join(", ", plan.systems()), Math.ceil(plan.plannedSeconds() / 60), directory.path());
        final Progress progress =
                new Progress(System.out, Terminal.isStandardOutput(), System::nanoTime, plan.plannedSeconds());
        new PeersRun(plan, modules, directory, progress, startedAt).execute(data);
        return tell(directory);
    }

    private String topic() {
        if (ranges.isChosen()) {
            return "ranges";
        }
        return etcdApi ? "etcd-api" : ycsbRecords != null ? "ycsb" : groups.isEmpty() ? mode.name() : "groups";
    }

    /** Prints the results of a run, writes its report, and returns the exit code. */
    static int tell(final PeersDirectory directory) throws IOException {
        final PeersRecord run = directory.read();
        final HeadlineTable headline = new HeadlineTable(run);
        Files.writeString(directory.table(), headline.markdown(directory.readEnvironment()));
        System.out.println();
        headline.tables().forEach(table -> System.out.print(TextTables.render(table)));
        System.out.println(headline.caption());
        run.warmups().forEach(System.out::println);
        run.unreachedLoads().forEach(System.out::println);
        run.withoutFigures()
                .forEach(system -> System.out.println("not measured: " + system.system() + ": " + system.reason()));
        final List<String> failures = run.plan().hasRanges() ? run.failures() : List.of();
        failures.forEach(System.out::println);
        final Path page = PeersPage.write(directory);
        System.out.println("for a README: " + directory.table().toAbsolutePath().normalize());
        System.out.println("report: " + page.toAbsolutePath().normalize());
        final boolean isComparison = run.plan().systems().size() > 1;
        final long measured = run.plan().systems().stream()
                .filter(name -> run.withoutFigures().stream()
                        .noneMatch(missing -> missing.system().equals(name)))
                .map(name -> run.plan().isBalsa(name) ? run.plan().balsa() : name)
                .distinct()
                .count();
        return failures.isEmpty() && measured >= (isComparison ? 2 : 1) ? 0 : Main.EXIT_INVALID;
    }

    private List<String> systems(final PeerModules modules) throws IOException {
        if (ranges.isChosen()) {
            return ranges.systems(with == null ? List.of() : with);
        }
        if (!groups.isEmpty()) {
            return contenders();
        }
        if (etcdApi) {
            return List.of(PeerModules.GATEWAY, PeerModules.ETCD);
        }
        if (ycsbRecords != null) {
            return PeerModules.ON_ROCKSDB;
        }
        final List<String> known = modules.systems();
        if (with == null) {
            return known;
        }
        final Set<String> wanted = new LinkedHashSet<>(List.of(BalsaSystem.NAME));
        wanted.addAll(with);
        for (final String name : wanted) {
            check(
                    known.contains(name),
                    "--with: unknown system: name=" + name + "; there are " + String.join(", ", known));
        }
        return List.copyOf(wanted);
    }

    private List<PeerLoad> loads() {
        check(nodes >= LEAST_NODES && nodes <= MOST_NODES, "--nodes: expected=" + LEAST_NODES + " to " + MOST_NODES);
        check(clients() >= 1 && clients() <= MOST_CLIENTS, "--clients: expected=1 to " + MOST_CLIENTS);
        check(rounds >= 1, "--rounds must be 1 or more");
        check(seconds > 0, "--seconds must be more than 0");
        check(warmupLimit > 0 && warmupLimit <= 3_600, "--warmup-limit: expected=more than 0, at most 3600");
        bytes.forEach(size -> check(
                size >= LEAST_BYTES && size <= MOST_BYTES, "--bytes: expected=" + LEAST_BYTES + " to " + MOST_BYTES));
        check(recovery >= 0 && recovery <= MOST_MEGABYTES, "--recovery: expected=0 to " + MOST_MEGABYTES);
        check(!failover || recovery == 0, "--failover, --recovery: give only one of them");
        check(etcdApi || !kubernetes, "--kubernetes: also give --etcd-api");
        if (ranges.isChosen()) {
            return rangeLoads();
        }
        Stream.of("--records", "--hot", "--memory")
                .forEach(option -> check(!isGiven(option), option + ": also give --ranges"));
        if (!groups.isEmpty()) {
            return groupLoads();
        }
        Stream.of("--cases", "--base").forEach(option -> check(!isGiven(option), option + ": also give --groups"));
        if (etcdApi) {
            return storeLoads();
        }
        if (ycsbRecords != null) {
            return List.of(ycsbLoad(ycsbRecords));
        }
        if (failover) {
            return List.of(PeerLoad.failover(bytes.get(0)));
        }
        if (recovery > 0) {
            return List.of(PeerLoad.recovery(recovery, bytes.get(0)));
        }
        final List<PeerLoad> loads = new ArrayList<>();
        for (final int size : bytes) {
            outstanding.stream().filter(count -> count > 0).forEach(count -> loads.add(PeerLoad.closed(count, size)));
            rates.stream().filter(rate -> rate > 0).forEach(rate -> loads.add(PeerLoad.open(rate, size)));
        }
        check(!loads.isEmpty(), "--outstanding, --rates: give at least one load");
        return loads;
    }

    /** The shortest delay comes first, because a high rate warms the code up soonest. */
    private List<PeerLoad> delayed(final List<PeerLoad> loads) {
        final List<Double> millis = delays.stream()
                .map(time -> Double.valueOf(TopologyOptions.millis(spec, "--delay", time)))
                .sorted()
                .toList();
        check(
                !millis.isEmpty() && millis.stream().allMatch(ms -> ms <= MOST_DELAY_MS),
                "--delay: expected=0 to " + MOST_DELAY_MS + "ms");
        check(
                millis.size() == 1 || loads.stream().noneMatch(PeerLoad::kills),
                "--delay: with --failover, --recovery or --etcd-api, give only one delay");
        return millis.stream()
                .flatMap(ms -> loads.stream().map(load -> load.delayed(ms)))
                .distinct()
                .toList();
    }

    private int starts(final int systems) {
        final boolean usesUpCluster = failover || recovery > 0;
        if (givenStarts != null) {
            check(
                    givenStarts >= 1 && givenStarts <= rounds,
                    "--starts: expected=1 to " + rounds + ", the number of --rounds");
            check(
                    !usesUpCluster || givenStarts == rounds,
                    "--starts: with --failover or --recovery, each round needs its own start");
            return givenStarts;
        }
        if (!groups.isEmpty() || ranges.isChosen()) {
            return 1;
        }
        // Resting clusters keep their heaps of 1 GiB a process. Some systems also never shorten their logs.
        final long memoryGib =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() >> 30;
        return usesUpCluster || mode == Mode.memory || memoryGib < systems * (nodes + 1L) ? rounds : 1;
    }

    private int clients() {
        return givenClients != null ? givenClients : etcdApi ? STORE_CLIENTS : 1;
    }

    private List<String> contenders() {
        check(
                groups.stream().allMatch(count -> count >= 1 && count <= MOST_GROUPS),
                "--groups: expected=1 to " + MOST_GROUPS);
        final Set<String> names = new LinkedHashSet<>(List.of(BalsaSystem.NAME));
        groups.stream().sorted().forEach(count -> names.add(new Contender(BalsaSystem.NAME, count).name()));
        final int most = Collections.max(groups);
        if (most > FEW_GROUPS) {
            names.add(new Contender(BalsaSystem.NAME, FEW_GROUPS, most).name());
        }
        if (baseJar != null) {
            check(Files.isRegularFile(baseJar), "--base: no such file: " + baseJar);
            names.addAll(List.of(BalsaSystem.Base.NAME, new Contender(BalsaSystem.Base.NAME, most).name()));
        }
        for (final String system : with == null ? WITH_GROUPS : with) {
            check(
                    WITH_GROUPS.contains(system) || system.equals(BalsaSystem.NAME),
                    "--with: no system with groups: name=" + system + "; there are balsa, "
                            + String.join(", ", WITH_GROUPS));
            groups.stream()
                    .filter(count -> count > 1 && count <= MOST_PEER_GROUPS)
                    .sorted()
                    .forEach(count -> names.add(new Contender(system, count).name()));
        }
        return List.copyOf(names);
    }

    private List<PeerLoad> groupLoads() {
        Stream.of("--etcd-api", "--ycsb", "--failover", "--recovery", "--delay")
                .forEach(option -> check(!isGiven(option), "--groups, " + option + ": give only one of them"));
        final int size = onlyValue("--bytes", bytes, bytes.get(0));
        final PeerLoad closed = PeerLoad.closed(onlyValue("--outstanding", outstanding, GROUPS_OUTSTANDING), size);
        final PeerLoad open = PeerLoad.open(onlyValue("--rates", rates, rates.get(0)), size);
        final List<PeerLoad> all = Stream.of(GroupCase.values())
                .map(special -> (special == GroupCase.COLLECTION ? closed : open).in(special))
                .toList();
        final List<String> known = all.stream().map(PeerLoad::key).toList();
        final List<String> wanted = cases == null ? known : cases;
        check(
                known.containsAll(wanted),
                "--cases: unknown case in " + wanted + "; there are " + String.join(", ", known));
        return Stream.concat(Stream.of(closed, open), all.stream().filter(load -> wanted.contains(load.key())))
                .toList();
    }

    private int onlyValue(final String option, final List<Integer> values, final int otherwise) {
        check(
                !isGiven(option) || (values.size() == 1 && values.get(0) > 0),
                option + ": with --groups, give only one number, at least 1");
        return isGiven(option) ? values.get(0) : otherwise;
    }

    private PeerLoad ycsbLoad(final int records) {
        checkStoreOptions("--ycsb", "--clients");
        check(records >= 1, "--ycsb must be 1 or more");
        check(
                !isGiven("--outstanding") || (outstanding.size() == 1 && outstanding.get(0) >= 1),
                "--outstanding: with --ycsb, give only one number, at least 1");
        return PeerLoad.onStore(
                new StoreLoad(StoreLoad.Kind.YCSB_A, records, 0),
                outstanding.get(0),
                isGiven("--bytes") ? bytes.get(0) : YCSB_VALUE_BYTES);
    }

    private List<PeerLoad> rangeLoads() {
        Stream.of(
                        "--mode",
                        "--rates",
                        "--failover",
                        "--recovery",
                        "--etcd-api",
                        "--ycsb",
                        "--groups",
                        "--cases",
                        "--base",
                        "--clients",
                        "--delay")
                .forEach(option -> check(!isGiven(option), "--ranges, " + option + ": give only one of them"));
        check(
                bytes.size() == 1 && bytes.get(0) <= MOST_VALUE_BYTES,
                "--bytes: with --ranges, give only one size, at most " + MOST_VALUE_BYTES);
        return ranges.loads(
                isGiven("--outstanding") ? outstanding : List.of(),
                outstanding.get(0),
                isGiven("--bytes") ? bytes.get(0) : YCSB_VALUE_BYTES);
    }

    private List<PeerLoad> storeLoads() {
        checkStoreOptions("--etcd-api", "--outstanding", "--ycsb");
        if (kubernetes) {
            checkStoreOptions("--kubernetes", "--bytes");
            return List.of(PeerLoad.onStore(KUBERNETES_LOAD, clients(), MEAN_OBJECT_BYTES));
        }
        return STORE_LOADS.stream()
                .map(load -> PeerLoad.onStore(load, clients(), bytes.get(0)))
                .toList();
    }

    private void checkStoreOptions(final String chosen, final String... excluded) {
        Stream.concat(Stream.of("--with", "--mode", "--rates", "--failover", "--recovery"), Stream.of(excluded))
                .forEach(option -> check(!isGiven(option), chosen + ", " + option + ": give only one of them"));
        check(
                bytes.size() == 1 && bytes.get(0) <= MOST_VALUE_BYTES,
                "--bytes: with " + chosen + ", give only one size, at most " + MOST_VALUE_BYTES);
    }

    private boolean isGiven(final String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private void check(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
