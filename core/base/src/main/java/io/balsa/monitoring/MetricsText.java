package io.balsa.monitoring;

import java.util.List;

/**
 * Writes metrics in the text format of Prometheus, version 0.0.4. Each value has the id of its node as a label, since several nodes may run
 * in one process.
 *
 * <p>Threading: stateless.
 */
public final class MetricsText {
    /** The media type of the format. */
    public static final String MEDIA_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private MetricsText() {}

    /** Returns the current values of all metrics of a node. */
    public static String of(final int nodeId, final List<Metric> metrics) {
        final String label = "node_id=\"" + nodeId + "\"";
        final StringBuilder text = new StringBuilder(1 << 14);
        metrics.forEach(metric -> append(text, metric.name(), label, metric));
        return text.toString();
    }

    /** Appends the lines that precede the values of a metric. */
    public static void appendHead(final StringBuilder text, final String name, final String help, final String type) {
        text.append("# HELP ").append(name).append(' ').append(help);
        text.append("\n# TYPE ").append(name).append(' ').append(type).append('\n');
    }

    /** Appends a whole metric under the given name. */
    public static void append(final StringBuilder text, final String name, final String labels, final Metric metric) {
        if (metric instanceof Metric.Counter counter) {
            appendHead(text, name, metric.help(), "counter");
            append(text, name, labels, counter.value().getAsDouble());
        } else if (metric instanceof Metric.Gauge gauge) {
            appendHead(text, name, metric.help(), "gauge");
            append(text, name, labels, gauge.value().getAsDouble());
        } else if (metric instanceof Metric.Times times) {
            appendHead(text, name, metric.help(), "histogram");
            append(text, name, labels, times.histogram().read());
        }
    }

    /** Appends the cumulative count for each bucket, as the format requires. */
    public static void append(
            final StringBuilder text, final String name, final String label, final TimeDistribution times) {
        for (int bucket = 0; bucket < TimeDistribution.BUCKETS; bucket++) {
            final String limit = (label.isEmpty() ? "" : ",") + "le=\"" + TimeDistribution.limitSeconds(bucket) + "\"";
            append(text, name + "_bucket", label + limit, (double) times.countUpTo(bucket));
        }
        append(text, name + "_sum", label, times.sumNs() / 1e9);
        append(text, name + "_count", label, (double) times.count());
    }

    /** Appends one value. The labels may be empty. */
    public static void append(final StringBuilder text, final String name, final String labels, final double value) {
        text.append(name).append(labels.isEmpty() ? " " : "{" + labels + "} ");
        if (value == Math.rint(value) && Math.abs(value) < 1L << 53) {
            text.append((long) value);
        } else {
            text.append(value);
        }
        text.append('\n');
    }
}
