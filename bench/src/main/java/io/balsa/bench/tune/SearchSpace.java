package io.balsa.bench.tune;

import io.balsa.bench.cluster.Topology;
import io.balsa.kv.tools.NodeProfile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A profile, and the changes that a search may make to it on a machine.
 *
 * <p>The alternatives for a setting never include the value that the profile already has. Spinning threads are tried only if the machine
 * has a core for each of them. With fewer cores, the spinning threads of three nodes would block each other.
 *
 * <p>{@code threading.mode} also decides how a node syncs: on a separate thread, or within the duty cycle, which then waits for the disk.
 * There is no setting for the log's write method, because the log implements only the fastest one. {@link io.balsa.log} explains the
 * choice, and {@code WriteWayBenchmark} measures the alternatives on this machine.
 */
public final class SearchSpace {
    /** Cores needed if every busy thread spins: two per node (duty cycle and sync thread), and two for the load generator. */
    private static final int CORES_TO_SPIN = 2 * Topology.DEFAULT.nodes() + 2;

    private static final Properties DEFAULTS = NodeProfile.ofDefaults().effectiveProperties();
    private static final String THREADING = "threading.mode";
    private static final String COLLECTOR = "-XX:[+-]Use\\w+GC";
    private static final String HUGE_PAGES = "-XX:[+-]UseTransparentHugePages";

    private final NodeProfile base;
    private final Properties effective;
    private final List<Factor> factors = new ArrayList<>();

    private SearchSpace(final NodeProfile base) {
        this.base = base;
        effective = base.effectiveProperties();
    }

    /**
     * Returns all possible changes.
     *
     * @param cores number of cores of the machine
     */
    public static SearchSpace of(final NodeProfile base, final int cores) {
        final SearchSpace space = new SearchSpace(base);
        space.values("thread that syncs", List.of(THREADING), "SHARED_INLINE_SYNC", "SHARED");
        space.values("requests and entries per duty cycle", List.of("ingress.batch", "apply.batch"), "128", "8192");
        space.values("messages in flight to a follower", List.of("inflight.max"), "16", "64");
        space.values("maximum bytes of entries in a message", List.of("append.max.bytes"), "64k", "1m");
        space.values(
                "whether a leader may apply entries before it has synced them", List.of("apply.before.persist"), "0");
        space.values("whether a new commit index is sent at once", List.of("commit.eager"), "1");
        space.values(
                "time without work before a thread sleeps",
                List.of("idle.spin.us"),
                "20",
                cores >= CORES_TO_SPIN ? "1000000" : "100");
        space.values("size of a log segment", List.of("segment.bytes"), "256m", "16m");
        space.flag(
                "GC",
                "garbage collector",
                COLLECTOR,
                "the JVM's choice",
                "-XX:+UseParallelGC",
                "-XX:+UseZGC",
                "-XX:+UseSerialGC");
        space.flag("huge pages", "pages of the heap", HUGE_PAGES, "off", "-XX:+UseTransparentHugePages");
        return space;
    }

    /** Returns the factors that apply to hosts with groups. A host refuses to sync within its duty cycle. */
    SearchSpace forHosts() {
        final SearchSpace space = new SearchSpace(base);
        factors.stream().filter(factor -> !factor.name().equals(THREADING)).forEach(space.factors::add);
        return space;
    }

    /** Returns the most promising factors: first the settings that differ from their defaults, and last the JVM flags. */
    SearchSpace first(final int count) {
        final SearchSpace space = new SearchSpace(base);
        factors.stream().limit(count).forEach(space.factors::add);
        return space;
    }

    /** Returns the number of factors that are node settings. */
    int settings() {
        return (int) factors.stream().filter(factor -> !factor.isFlag()).count();
    }

    /** Returns a few candidates that take the paths of all levels. The first one is unchanged. */
    List<Candidate> paths() {
        final List<Candidate> paths = new ArrayList<>(List.of(Candidate.unchanged("warm-up")));
        // A level may turn off the path of another one, so only half of the factors change together.
        for (int path = 0; path < 4; path++) {
            final Map<String, Level> changes = new LinkedHashMap<>();
            for (int i = path % 2; i < factors.size(); i += 2) {
                final List<Level> levels = factors.get(i).alternatives();
                changes.put(factors.get(i).name(), levels.get(path / 2 % levels.size()));
            }
            paths.add(new Candidate("warm-up", changes));
        }
        return paths;
    }

    /** Returns the factors. */
    List<Factor> factors() {
        return List.copyOf(factors);
    }

    /** Returns the number of factors. A factor is a setting that the search can change. */
    public int size() {
        return factors.size();
    }

    /** Returns the factor with the given name. */
    Factor factor(final String name) {
        return factors.stream()
                .filter(factor -> factor.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the node settings and JVM flags of a candidate. */
    NodeProfile profile(final Candidate candidate) {
        final List<String> flags = new ArrayList<>(base.jvmArguments());
        final Properties properties = new Properties();
        properties.putAll(base.nodeProperties());
        candidate.changes().forEach((name, level) -> {
            final String replaced = factor(name).flags();
            flags.removeIf(flag -> flag.matches(replaced));
            flags.addAll(level.flags());
            properties.putAll(level.properties());
        });
        return new NodeProfile(flags, properties);
    }

    /** Adds a factor with JVM flags. The factor gets at most two alternative values, because each value needs its own trials. */
    private void flag(
            final String name,
            final String meaning,
            final String replaced,
            final String unset,
            final String... alternatives) {
        final String before = base.jvmArguments().stream()
                .filter(flag -> flag.matches(replaced))
                .findFirst()
                .orElse(unset);
        add(new Factor(
                name,
                meaning,
                replaced,
                before,
                List.of(alternatives).stream()
                        .filter(flag -> !flag.equals(before))
                        .limit(2)
                        .map(flag -> new Level(flag, Map.of(), List.of(flag)))
                        .toList()));
    }

    /** Adds a factor that sets several node settings to the same value. It gets at most two other values, the default first. */
    private void values(final String meaning, final List<String> keys, final String... alternatives) {
        final String byDefault = compact(keys.get(0), DEFAULTS.getProperty(keys.get(0)));
        final List<Level> levels = new ArrayList<>();
        for (final String value :
                Stream.concat(Stream.of(byDefault), Stream.of(alternatives)).toList()) {
            final Map<String, String> properties = new LinkedHashMap<>();
            keys.forEach(key -> properties.put(key, value));
            final Properties found = effectiveWith(properties);
            if (levels.size() < 2
                    && keys.stream().anyMatch(key -> !Objects.equals(found.get(key), effective.get(key)))) {
                levels.add(new Level(value, properties, List.of()));
            }
        }
        final String before = keys.stream()
                .map(key -> compact(key, effective.getProperty(key)))
                .distinct()
                .collect(Collectors.joining(", "));
        if (!levels.isEmpty()) {
            factors.add(
                    before.equals(byDefault) ? factors.size() : 0,
                    new Factor(String.join(Factor.AND, keys), meaning, "", before, levels));
        }
    }

    private void add(final Factor factor) {
        if (!factor.alternatives().isEmpty()) {
            factors.add(factor);
        }
    }

    /** Returns all effective node settings of the profile, after the given changes. Changes that conflict with it have no effect. */
    private Properties effectiveWith(final Map<String, String> changed) {
        final Properties properties = new Properties();
        properties.putAll(base.nodeProperties());
        properties.putAll(changed);
        try {
            return new NodeProfile(List.of(), properties).effectiveProperties();
        } catch (final IllegalArgumentException e) {
            return effective;
        }
    }

    /**
     * Shortens the value of a size setting by using the suffix {@code k} or {@code m}, if possible. Other values stay
     * unchanged.
     */
    private static String compact(final String key, final String value) {
        if (!key.endsWith(".bytes")) {
            return value;
        }
        final long bytes = Long.parseLong(value);
        if (bytes % (1 << 20) == 0) {
            return (bytes >> 20) + "m";
        }
        return bytes % (1 << 10) == 0 ? (bytes >> 10) + "k" : value;
    }
}
