package io.balsa.monitoring.micrometer;

import io.balsa.monitoring.Metric;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.monitoring.TimeHistogram;
import io.balsa.node.Library;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Registers the metrics of a node or a host in a Micrometer registry.
 *
 * <pre>{@code
 * new NodeMeters(node).bindTo(registry);
 * }</pre>
 *
 * <p>Micrometer's names use dots, and do not contain the unit. So {@code balsa_state_age_seconds} becomes {@code balsa.state.age}, with the
 * unit seconds. A Prometheus registry converts the name back: it uses underscores and appends the unit. Each meter has the id of its node
 * as the tag {@code node_id}.
 *
 * <p>Micrometer cannot import an existing histogram. So {@code balsa_commit_seconds} becomes a timer and several gauges. The timer
 * {@code balsa.commit} has the count and the sum. Each gauge {@code balsa.commit.histogram} has the cumulative count of one bucket. Its tag
 * {@code le} contains the upper limit of the bucket in seconds.
 *
 * <p>Threading: any thread. Ownership: the registry refers to the node until {@link #close}, or until a node with the same id is bound to
 * the registry. So a node that is started again replaces the meters of its predecessor.
 */
public final class NodeMeters implements MeterBinder, AutoCloseable {
    private static final String TOTAL = "_total";
    private static final List<String> UNITS = List.of("seconds", "bytes");

    private final Tags tags;
    private final List<Metric> metrics;
    private final List<Runnable> removals = new ArrayList<>();

    /** Creates the meters of a node. Call {@link #bindTo} to add them to a registry. */
    public NodeMeters(final RaftNode node) {
        this(node.config().nodeId(), node.metrics());
    }

    /** Creates the meters of a host. They are sums over its groups, so their number is fixed. */
    public NodeMeters(final RaftHost host) {
        this(host.config().nodeId(), host.metrics());
    }

    private NodeMeters(final int nodeId, final List<Metric> metrics) {
        new Library("NodeMeters", "io.micrometer:micrometer-core", "1.13")
                .check(Meter.class.getClassLoader(), "META-INF/micrometer-core.properties", "Implementation-Version");
        tags = Tags.of("node_id", Integer.toString(nodeId));
        this.metrics = metrics;
    }

    @Override
    public synchronized void bindTo(final MeterRegistry registry) {
        for (final Metric metric : metrics) {
            final String unit = unitOf(metric.name());
            if (metric instanceof Metric.Counter counter) {
                replace(
                        registry,
                        FunctionCounter.builder(
                                        nameOf(metric),
                                        counter,
                                        each -> each.value().getAsDouble())
                                .description(metric.help())
                                .baseUnit(unit)
                                .tags(tags)::register);
            } else if (metric instanceof Metric.Gauge gauge) {
                replace(
                        registry,
                        Gauge.builder(nameOf(metric), gauge.value()::getAsDouble)
                                .description(metric.help())
                                .baseUnit(unit)
                                .tags(tags)::register);
            } else if (metric instanceof Metric.Times times) {
                bind(registry, times);
            }
        }
    }

    /** Removes the meters from all registries, except those that a later node has replaced. */
    @Override
    public synchronized void close() {
        removals.forEach(Runnable::run);
        removals.clear();
    }

    /** If a registry has a meter with the same name and tags, it returns that meter and ignores the new one. */
    @SuppressWarnings("ReferenceEquality") // A meter equals its replacement.
    private void replace(final MeterRegistry registry, final Function<MeterRegistry, Meter> register) {
        registry.remove(register.apply(registry));
        final Meter meter = register.apply(registry);
        removals.add(() -> {
            if (registry.getMeters().stream().anyMatch(each -> each == meter)) {
                registry.remove(meter);
            }
        });
    }

    private void bind(final MeterRegistry registry, final Metric.Times times) {
        final TimeHistogram histogram = times.histogram();
        replace(
                registry,
                FunctionTimer.builder(
                                nameOf(times),
                                histogram,
                                each -> each.read().count(),
                                each -> each.read().sumNs(),
                                TimeUnit.NANOSECONDS)
                        .description(times.help())
                        .tags(tags)::register);
        for (int bucket = 0; bucket < TimeDistribution.BUCKETS; bucket++) {
            final int last = bucket;
            replace(
                    registry,
                    Gauge.builder(
                                    nameOf(times) + ".histogram",
                                    () -> histogram.read().countUpTo(last))
                            .description(times.help())
                            .tags(tags.and("le", TimeDistribution.limitSeconds(bucket)))::register);
        }
    }

    /** Returns the name without its unit and without {@code _total}. A registry for Prometheus adds both suffixes again. */
    private static String nameOf(final Metric metric) {
        final String unit = unitOf(metric.name());
        final String name = withoutEnd(metric.name(), TOTAL);
        return (unit == null ? name : withoutEnd(name, "_" + unit)).replace('_', '.');
    }

    private static @Nullable String unitOf(final String name) {
        return UNITS.stream()
                .filter(unit -> withoutEnd(name, TOTAL).endsWith("_" + unit))
                .findFirst()
                .orElse(null);
    }

    private static String withoutEnd(final String text, final String end) {
        return text.endsWith(end) ? text.substring(0, text.length() - end.length()) : text;
    }
}
