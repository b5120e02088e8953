package io.balsa.bench.peers.scenario;

import com.sun.management.OperatingSystemMXBean;
import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.trial.Hosts;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.ProfileOptions;
import io.balsa.bench.profile.TimeOption;
import io.balsa.rig.machine.SshSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that several scenarios take, and the plan that follows from them. */
final class CommonOptions {
    /** Length of a value in YCSB. */
    static final int YCSB_VALUE_BYTES = 1_000;

    /** Maximum length of a value in a store. A million values of this length fit into etcd's default quota of 2 GiB. */
    private static final int MOST_VALUE_BYTES = 1 << 10;

    /** Five round trips must fit into the shortest election timeout, which is Balsa's 400 ms. */
    private static final int MOST_DELAY_MS = 40;

    /** Whether the nodes of all systems sync a command before they acknowledge it. */
    enum Mode {
        durable,
        memory
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--with",
            paramLabel = "SYSTEM",
            split = ",",
            description = "Systems to compare with Balsa, such as aeron,jraft. Default: all systems with an adapter in"
                    + " bench/peers/.")
    @Nullable
    List<String> with;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            defaultValue = "durable",
            description = "durable: every node syncs a command to its disk before it acknowledges it."
                    + " memory: all data is in /dev/shm, and nothing is synced to a disk. Default: ${DEFAULT-VALUE}.")
    Mode mode;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of rounds. Each round measures every system once. Default:" + " ${DEFAULT-VALUE}.")
    int rounds;

    @Option(
            names = "--starts",
            paramLabel = "N",
            description =
                    "How often each system is started and warmed up; the starts share the rounds. Default: 1."
                            + " With --failover, --recovery, --cold, --hosts, --mode memory or little memory: one for each round.")
    int starts;

    @Option(
            names = "--warmup-limit",
            paramLabel = "S",
            defaultValue = "100",
            description = "Longest warm-up of a system that does not settle. Default: ${DEFAULT-VALUE}.")
    double warmupLimit;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            split = ",",
            defaultValue = "0",
            description = "One-way delays between nodes, such as 0,500us,15ms; at most 40ms. Every load runs with each"
                    + " delay, on the same clusters. Default: ${DEFAULT-VALUE}.")
    List<String> delays = List.of();

    @Option(
            names = "--seconds",
            paramLabel = "S",
            defaultValue = "5",
            description = "Measured duration of each load in each round. Default: ${DEFAULT-VALUE}.")
    double seconds;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            split = ",",
            defaultValue = "256,1",
            description =
                    "Closed loops: the number of commands that are outstanding at any time. Default: ${DEFAULT-VALUE}.")
    List<Integer> outstanding = List.of();

    @Option(
            names = "--rates",
            paramLabel = "N",
            split = ",",
            defaultValue = "1000,10000",
            description =
                    "Open loops: the number of commands sent per second, no matter how fast the answers arrive. Use 0"
                            + " to skip the open loops. Default: ${DEFAULT-VALUE}.")
    List<Integer> rates = List.of();

    @Option(
            names = "--bytes",
            paramLabel = "N",
            split = ",",
            defaultValue = "256",
            description =
                    "Sizes of the commands, 16 to 65536; every load runs once with each size. Default: ${DEFAULT-VALUE}.")
    List<Integer> bytes = List.of();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes in each cluster. Default: ${DEFAULT-VALUE}.")
    int nodes;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description =
                    "Number of clients that share each load, 1 to 1000. Each client has its own connection. Default:"
                            + " 1, or 100 with --etcd-api.")
    int clients = 1;

    @Option(
            names = "--hosts",
            paramLabel = "HOST",
            split = ",",
            description =
                    "Run the nodes on these machines, through ssh. This machine sends the load. Write HOST=ADDRESS if a node should"
                            + " listen on another address than the one that ssh reaches.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--hosts-java",
            paramLabel = "PATH",
            description = "The program java on the hosts. Default: ${DEFAULT-VALUE}.")
    private String hostsJava = BenchSetting.HOSTS_JAVA.defaultValue();

    @Option(
            names = "--hosts-dir",
            paramLabel = "DIR",
            description = "Directory for jars and data on the hosts. Default: ${DEFAULT-VALUE}.")
    private String hostsDirectory = BenchSetting.HOSTS_DIR.defaultValue();

    @Option(names = "--ssh-config", paramLabel = "FILE", description = "Configuration file for ssh. Default: your own.")
    private String sshConfig = "";

    int memoryMegabytes;
    Map<String, String> settings = Map.of();

    void checkRanges() {
        nodes = or("--nodes", nodes, Math.max(nodes, hosts.size()));
        checkRange("--nodes", nodes, 3, 9);
        checkRange("--clients", clients, 1, 1_000);
        check(rounds >= 1, "--rounds must be 1 or more");
        check(seconds > 0, "--seconds must be more than 0");
        check(warmupLimit > 0 && warmupLimit <= 3_600, "--warmup-limit: expected=more than 0, at most 3600");
        bytes.forEach(size -> checkRange("--bytes", size, 16, 64 << 10));
        check(hosts.size() <= nodes, "--hosts: more hosts than nodes: hosts=" + hosts.size() + ", nodes=" + nodes);
        if (!hosts.isEmpty()) {
            exclude("--hosts", List.of("--delay"));
        }
        try {
            hosts.forEach(SshSettings::checkHost);
        } catch (final IllegalArgumentException e) {
            check(false, "--hosts: " + e.getMessage());
        }
    }

    /** Returns the plan, by default with one start of each system, unless the clusters cannot rest or do not fit into the memory. */
    PeersPlan plan(final List<String> systems, final List<PeerLoad> loads) {
        // Resting clusters keep their heaps of 1 GiB a process. Some systems also never shorten their logs.
        final long memoryGib =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize() >> 30;
        final boolean canRest = mode == Mode.durable && hosts.isEmpty() && memoryGib >= systems.size() * (nodes + 1L);
        return plan(systems, loads, canRest ? 1 : rounds);
    }

    /** Returns the plan of loads that use up their cluster. */
    PeersPlan planWithStartPerRound(final String option, final List<String> systems, final List<PeerLoad> loads) {
        check(
                or("--starts", starts, rounds) == rounds,
                "--starts: with " + option + ", each round needs its own start");
        return plan(systems, loads, rounds);
    }

    PeersPlan plan(final List<String> systems, final List<PeerLoad> loads, final int defaultStarts) {
        starts = or("--starts", starts, defaultStarts);
        check(starts >= 1 && starts <= rounds, "--starts: expected=1 to " + rounds + ", the number of --rounds");
        final Hosts places =
                hosts.isEmpty() ? Hosts.NONE : new Hosts(hosts, new SshSettings(sshConfig, hostsJava, hostsDirectory));
        return new PeersPlan(
                systems,
                mode == Mode.durable,
                nodes,
                clients,
                rounds,
                delayed(loads),
                seconds,
                starts,
                warmupLimit,
                memoryMegabytes,
                places,
                settings);
    }

    /** The shortest delay comes first, because a high rate warms the code up soonest. */
    private List<PeerLoad> delayed(final List<PeerLoad> loads) {
        final List<Double> millis = delays.stream()
                .map(time -> Double.valueOf(TimeOption.millis(spec, "--delay", time)))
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

    /** Returns Balsa and the chosen systems that take plain commands. */
    List<String> plainSystems(final PeerModules modules) throws IOException {
        final List<String> known = modules.systems();
        final List<String> wanted = Stream.concat(Stream.of(BalsaSystem.NAME), (with == null ? known : with).stream())
                .distinct()
                .toList();
        wanted.forEach(name -> check(
                known.contains(name),
                "--with: unknown system: name=" + name + "; there are " + String.join(", ", known)));
        return wanted;
    }

    /** Returns the length of the values in a store. */
    int valueBytes(final String chosen, final int otherwise) {
        check(
                bytes.size() == 1 && bytes.get(0) <= MOST_VALUE_BYTES,
                "--bytes: with " + chosen + ", give only one size, at most " + MOST_VALUE_BYTES);
        return or("--bytes", bytes.get(0), otherwise);
    }

    /** Returns the value of an option that takes only one in the chosen scenario. */
    int only(final String chosen, final String option, final List<Integer> values, final int otherwise) {
        check(
                !isGiven(option) || (values.size() == 1 && values.get(0) > 0),
                option + ": with " + chosen + ", give only one number, at least 1");
        return isGiven(option) ? values.get(0) : otherwise;
    }

    /** Returns the value of an option if it was given, and otherwise the default of a scenario. */
    <T> T or(final String option, final T value, final T otherwise) {
        return isGiven(option) ? value : otherwise;
    }

    /** Returns whether the command line or the profile has an option. */
    boolean isGiven(final String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option)
                || (spec.commandLine().getDefaultValueProvider() instanceof ProfileOptions profile
                        && profile.defaultValue(spec.findOption(option)) != null);
    }

    List<OptionSpec> declaredBy(final Scenario scenario) {
        return spec.options().stream()
                .filter(option -> option.userObject() instanceof Field field
                        && field.getDeclaringClass().isInstance(scenario))
                .toList();
    }

    void exclude(final String chosen, final List<String> others) {
        others.forEach(option -> check(!isGiven(option), chosen + ", " + option + ": give only one of them"));
    }

    void checkRange(final String option, final int value, final int least, final int most) {
        check(value >= least && value <= most, option + ": expected=" + least + " to " + most);
    }

    void check(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new ParameterException(spec.commandLine(), otherwise);
        }
    }
}
