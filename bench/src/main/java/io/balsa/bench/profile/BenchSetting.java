package io.balsa.bench.profile;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The keys of {@code bench.properties}, with their meanings, defaults and allowed values. */
public enum BenchSetting {
    /** Length of one measurement of the disk and the loopback network. A run makes several such measurements. */
    PROBE_SECONDS("probe.seconds", Kind.SECONDS, "1.5"),
    /** How long the idle machine is checked for late wake-ups of threads. */
    HICCUP_SECONDS("hiccup.seconds", Kind.SECONDS, "3"),
    /**
     * Shortest warm-up before the first measurement. The warm-up continues until the JIT compiler and the rate have settled. It uses the
     * same number of outstanding commands as the largest closed loop.
     */
    WARMUP_SECONDS("warmup.seconds", Kind.SECONDS, "12"),
    /** Longest warm-up. 0 means ten times {@code warmup.seconds}, but no extension if {@code warmup.seconds} is below 5. */
    WARMUP_LIMIT_SECONDS("warmup.limit.seconds", Kind.NUMBER, "0"),
    /** Class of the state machine that the nodes run; empty for the key-value store. */
    SERVICE("service", Kind.NAME, ""),
    /** What the clients send: {@code puts}, {@code ycsb-a} to {@code ycsb-f}, or a class that implements {@code Workload}. */
    WORKLOAD("workload", Kind.NAME, "puts"),
    /** Number of clients that share the load. With 0, the workload decides. */
    WORKLOAD_CLIENTS("workload.clients", Kind.NUMBER, "0"),
    /** Seed of the workload's random numbers. */
    WORKLOAD_SEED("workload.seed", Kind.NUMBER, "1"),
    /** Sizes of the values that the YCSB workloads write. Each size is equally likely. */
    WORKLOAD_VALUE_BYTES("workload.value.bytes", Kind.COUNTS, "100,400,1000,2500"),
    /** Bytes of each command, key and headers included. */
    COMMAND_BYTES("command.bytes", Kind.COUNT, "256"),
    /** Number of different keys that the commands write to. */
    KEYS("keys", Kind.COUNT, "10000"),
    /** Length of the time interval that one histogram in the latency log covers. */
    INTERVAL_MS("interval.ms", Kind.COUNT, "250"),
    /** Numbers of outstanding commands. The run measures one closed loop for each number. */
    CLOSED_OUTSTANDING("closed.outstanding", Kind.COUNTS, "1,16,256"),
    /** Length of the warm-up of each closed loop. */
    CLOSED_WARMUP_SECONDS("closed.warmup.seconds", Kind.SECONDS, "2"),
    /** Length of the measured part of each closed loop. */
    CLOSED_SECONDS("closed.seconds", Kind.SECONDS, "8"),
    /**
     * Rates per second. The run measures one open loop for each rate, and fails if the cluster misses it. A rate that ends with {@code ?}
     * is optional: it may be above the capacity of the cluster.
     */
    OPEN_RATES("open.rates", Kind.RATES, "1000?,5000?,10000?,25000?,50000?"),
    /** Length of the warm-up of each open loop. */
    OPEN_WARMUP_SECONDS("open.warmup.seconds", Kind.SECONDS, "1"),
    /** Length of the measured part of each open loop. */
    OPEN_SECONDS("open.seconds", Kind.SECONDS, "8"),
    /**
     * How often the leader records the time that a command spends in each stage. For example, 4 means every fourth command. 0 turns
     * recording off.
     */
    STAGES_EVERY("stages.every", Kind.NUMBER, "4"),
    /** How the commands of an open loop are spread over time: evenly, or at random, as independent users would send them. */
    OPEN_ARRIVALS("open.arrivals", Kind.ARRIVALS, "constant"),
    /** Seed of the gaps between poisson arrivals. The same seed gives the same gaps. */
    OPEN_SEED("open.seed", Kind.NUMBER, "1"),
    /**
     * The percentile of the response time that must meet the latency objective. The run searches for the knee, which is the highest rate
     * that meets this objective.
     */
    KNEE_PERCENTILE("knee.percentile", Kind.PERCENTILE, "99"),
    /**
     * Highest allowed value of the response time at the percentile {@code knee.percentile}, in milliseconds. 0 or an empty value turns off
     * the search for the knee, which is the highest rate that meets this limit.
     */
    KNEE_OBJECTIVE_MS("knee.objective.ms", Kind.OBJECTIVE, "0"),
    /** First rate of the search for the knee, in commands per second. */
    KNEE_FROM("knee.from", Kind.COUNT, "1000"),
    /** How long each rate is measured in the search for the knee. */
    KNEE_SECONDS("knee.seconds", Kind.SECONDS, "5"),
    /** Where the nodes run: each in its own process, or all in this JVM. */
    CLUSTER_FORM("cluster.form", Kind.FORM, "processes"),
    /** Number of nodes. */
    CLUSTER_NODES("cluster.nodes", Kind.COUNT, "3"),
    /** Number of groups if the nodes are hosts with many groups; 0 for nodes with one. */
    CLUSTER_GROUPS("cluster.groups", Kind.NUMBER, "0"),
    /** Delay of each message between two nodes, in each direction. */
    CLUSTER_DELAY_MS("cluster.delay.ms", Kind.OBJECTIVE, "0"),
    /** Further delay of each message to and from the last node, which stays a follower. */
    CLUSTER_SLOW_FOLLOWER_MS("cluster.slow.follower.ms", Kind.OBJECTIVE, "0"),
    /** The machines of the nodes, as ssh names them, separated by commas; empty for this machine. */
    HOSTS_NODES("hosts.nodes", Kind.TEXT, ""),
    /** The machines that send the load, separated by commas; empty for this machine. */
    HOSTS_LOAD("hosts.load", Kind.TEXT, ""),
    /** The program {@code java} on other machines. */
    HOSTS_JAVA("hosts.java", Kind.TEXT, "java"),
    /** Directory for jars and data on other machines. A relative path starts in the home directory. */
    HOSTS_DIR("hosts.dir", Kind.TEXT, ".cache/balsa-bench"),
    /** A configuration file for ssh; empty for the user's own configuration. */
    HOSTS_SSH_CONFIG("hosts.ssh.config", Kind.TEXT, ""),
    /** How many times the leader is killed; 0 for never. */
    FAILOVER_KILLS("failover.kills", Kind.NUMBER, "2"),
    /** Rate of the load during which the leader is killed, in commands per second. */
    FAILOVER_RATE("failover.rate", Kind.COUNT, "1000"),
    /** How long the load runs before the leader is killed. */
    FAILOVER_BEFORE_SECONDS("failover.before.seconds", Kind.SECONDS, "2"),
    /** How long the load continues after the leader is killed. */
    FAILOVER_AFTER_SECONDS("failover.after.seconds", Kind.SECONDS, "5"),
    /** Regular expression that selects JMH benchmarks by name; empty for none. */
    JMH_INCLUDE(
            "jmh.include",
            Kind.PATTERN,
            "CodecBenchmark|LogAppendBenchmark.append|ProposeCommitBenchmark|QuorumBenchmark.committedIndex"),
    /** Fixed values for parameters of the benchmarks. A parameter that is not listed runs with all values that the benchmark declares. */
    JMH_PARAMETERS("jmh.parameters", Kind.LISTS, "size=3; payloadBytes=256; payloadLength=256"),
    /**
     * Whether the run fails if a benchmark allocates memory. Before the run fails, that benchmark is repeated several times. If it still
     * allocates, it also runs under a profiler, which shows where it allocates.
     */
    JMH_GATE("jmh.gate", Kind.FLAG, "false"),
    /** JVMs started per benchmark. */
    JMH_FORKS("jmh.forks", Kind.COUNT, "2"),
    /** Unmeasured iterations in each JVM. */
    JMH_WARMUP_ITERATIONS("jmh.warmup.iterations", Kind.COUNT, "3"),
    /** Number of measured iterations in each JVM. */
    JMH_ITERATIONS("jmh.iterations", Kind.COUNT, "5"),
    /** Length of each iteration. */
    JMH_ITERATION_MS("jmh.iteration.ms", Kind.COUNT, "300"),
    /**
     * Benchmarks of a comparison, separated by {@code ;}. Each benchmark has the form {@code Class.method}, followed by optional parameters
     * in braces. With {@code @sample} at the end, the comparison also covers percentiles of single operations. With the default, a
     * comparison of two builds chooses among all benchmarks; see {@link #COMPARE_PARAMETERS}.
     */
    COMPARE_BENCHMARKS(
            "compare.benchmarks",
            Kind.BENCHMARKS,
            "LogAppendBenchmark.append{payloadLength=256};"
                    + "ProposeCommitBenchmark.batchOf256{size=3, payloadBytes=256};"
                    + "ReplicatedEntryBenchmark.entry{shape=3x256Bx16};"
                    + "TransportBenchmark.roundTrip{carrier=TCP, payloadBytes=1024, batch=16};"
                    + "WholeClusterBenchmark.commit{size=3, payloadBytes=256, batch=16}@sample"),
    /**
     * The typical values of parameters, as {@code name=value, value; name=value}. In a comparison without names, a benchmark gets the first
     * value that it declares. It gets all values of the other parameters.
     */
    COMPARE_PARAMETERS(
            "compare.parameters",
            Kind.LISTS,
            "batch=16, 256; bytes=128; entries=100000; heartbeatTicks=1; logLength=100000; mebibytes=8; members=3+1;"
                    + " outstanding=256; payloadBytes=256, 1024; payloadLength=256, 1024; pending=1000; replyBytes=256; round=16;"
                    + " segments=4; sessionCount=1000; shape=3x256Bx16; size=3; syncBytes=4096; voters=3"),
    /**
     * Minimum number of unmeasured iterations in each fork (benchmark JVM) of a comparison. The warm-up goes on until compilation and speed
     * have settled in both arms, at most 24 times as long.
     */
    COMPARE_WARMUP_ITERATIONS("compare.warmup.iterations", Kind.NUMBER, "6"),
    /** Regular expression for the benchmarks that get four times that minimum; empty for none. */
    COMPARE_WARMUP_LONG("compare.warmup.long", Kind.PATTERN, ""),
    /** Number of measured iterations in each fork. The default grows to at most 30 after a long warm-up. */
    COMPARE_ITERATIONS("compare.iterations", Kind.COUNT, "10"),
    /** Length of each iteration. */
    COMPARE_ITERATION_MS("compare.iteration.ms", Kind.COUNT, "100"),
    /** Time limit for a comparison of two builds, in minutes. */
    COMPARE_MINUTES("compare.minutes", Kind.MINUTES, "10"),
    /** Largest slowdown that a comparison still accepts, in percent. */
    COMPARE_MARGIN("compare.margin", Kind.PERCENTILE, "5"),
    /** The loads under which clusters are compared. If this is empty, the gate and baselines compare only benchmarks. */
    TURNS_LOADS("turns.loads", Kind.LOADS, "closed-256"),
    /** Largest slowdown that a comparison of clusters still accepts, in percent. */
    TURNS_MARGIN("turns.margin", Kind.PERCENTILE, "10"),
    /** Forks per benchmark, both for saving a baseline and for comparing with its saved results. */
    BASELINE_FORKS("baseline.forks", Kind.COUNT, "15");

    private enum Kind {
        SECONDS("a positive number of seconds"),
        NUMBER("a whole number, 0 or more"),
        COUNT("a whole number, 1 or more"),
        COUNTS("a comma-separated list of positive whole numbers, or an empty value"),
        RATES("a comma-separated list of positive whole numbers, each with or without a final ?, or an empty value"),
        ARRIVALS("constant or poisson"),
        PERCENTILE("a number above 0 and below 100"),
        OBJECTIVE("a number of milliseconds (0 or more), or an empty value"),
        FORM("processes or in-process"),
        TEXT("any text"),
        NAME("a name without spaces"),
        FLAG("true or false"),
        PATTERN("a regular expression"),
        LISTS("a list such as 'size=3,5; batch=16', or an empty value"),
        BENCHMARKS("a list such as 'Class.method; Class.method{key=value, key=value}@sample'"),
        LOADS("a list such as 'closed-256,open-5000', or an empty value"),
        MINUTES("a positive number of minutes");

        private final String words;

        Kind(final String words) {
            this.words = words;
        }
    }

    private static final Pattern BENCHMARK_LIST =
            Pattern.compile("\\w+\\.\\w+(\\{[^{}]+})?(@sample)?(\\s*;\\s*\\w+\\.\\w+(\\{[^{}]+})?(@sample)?)*+");

    private static final Pattern LISTS_OF_VALUES =
            Pattern.compile("\\w+\\s*=\\s*[^;=,]+(,[^;=,]+)*(;\\s*\\w+\\s*=\\s*[^;=,]+(,[^;=,]+)*)*");

    private final String key;
    private final Kind kind;
    private final String defaultValue;

    BenchSetting(final String key, final Kind kind, final String defaultValue) {
        this.key = key;
        this.kind = kind;
        this.defaultValue = defaultValue;
    }

    /** Returns the key. */
    public String key() {
        return key;
    }

    /** Returns the default value. */
    public String defaultValue() {
        return defaultValue;
    }

    /** Returns the setting with the given key. */
    public static Optional<BenchSetting> of(final String key) {
        return Arrays.stream(values()).filter(s -> s.key.equals(key)).findFirst();
    }

    /** Returns all keys. */
    public static List<String> keys() {
        return Arrays.stream(values()).map(BenchSetting::key).toList();
    }

    /**
     * Checks a value.
     *
     * @throws ProfileException if the value is not allowed; the message names the allowed values
     */
    void check(final String value) throws ProfileException {
        if (!isValid(value)) {
            throw new ProfileException("bad value: key=" + key + ", found=" + value + ", expected=" + kind.words);
        }
    }

    private boolean isValid(final String value) {
        try {
            return switch (kind) {
                case SECONDS -> Double.parseDouble(value) > 0 && Double.parseDouble(value) <= 86_400;
                case NUMBER -> Integer.parseInt(value) >= 0;
                case COUNT -> Integer.parseInt(value) >= 1;
                case COUNTS -> parseCounts(value).stream().allMatch(count -> count >= 1);
                case RATES ->
                    parseCounts(value.replaceAll("(?<=\\d)\\?(?=\\s*(,|$))", "")).stream()
                            .allMatch(rate -> rate >= 1);
                case ARRIVALS -> List.of("constant", "poisson").contains(value);
                case PERCENTILE -> Double.parseDouble(value) > 0 && Double.parseDouble(value) < 100;
                case OBJECTIVE ->
                    value.isEmpty() || (Double.parseDouble(value) >= 0 && Double.parseDouble(value) <= 60_000);
                case FORM -> List.of("processes", "in-process").contains(value);
                case TEXT -> true;
                case NAME -> value.matches("\\S*");
                case FLAG -> List.of("true", "false").contains(value);
                case PATTERN -> Pattern.compile(value) != null;
                case LISTS -> value.isEmpty() || LISTS_OF_VALUES.matcher(value).matches();
                case BENCHMARKS -> BENCHMARK_LIST.matcher(value).matches();
                case LOADS -> value.isEmpty() || (value + ",").matches("((closed|open)-[1-9]\\d{0,7}\\s*,\\s*)+");
                case MINUTES -> Double.parseDouble(value) > 0 && Double.parseDouble(value) <= 1_440;
            };
        } catch (final NumberFormatException | PatternSyntaxException e) {
            return false;
        }
    }

    /** Parses numbers that are separated by commas. */
    static List<Integer> parseCounts(final String value) {
        final List<Integer> counts = new ArrayList<>();
        if (!value.isBlank()) {
            for (final String part : value.split(",", -1)) {
                counts.add(Integer.parseInt(part.strip()));
            }
        }
        return counts;
    }

    /** Parses a text of the form {@code name=value, value; name=value}, and returns the values by name. */
    static Map<String, List<String>> parseLists(final String value) {
        final Map<String, List<String>> lists = new TreeMap<>();
        if (!value.isEmpty()) {
            for (final String list : value.split(";", -1)) {
                final int equals = list.indexOf('=');
                lists.put(
                        list.substring(0, equals).strip(),
                        Arrays.stream(list.substring(equals + 1).split(",", -1))
                                .map(String::strip)
                                .toList());
            }
        }
        return lists;
    }
}
