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
        for (final Metric metric : metrics) {
            if (metric instanceof Metric.Counter counter) {
                appendHead(text, metric, "counter");
                append(text, metric.name(), label, counter.value().getAsDouble());
            } else if (metric instanceof Metric.Gauge gauge) {
                appendHead(text, metric, "gauge");
                append(text, metric.name(), label, gauge.value().getAsDouble());
            } else if (metric instanceof Metric.Times times) {
                appendHead(text, metric, "histogram");
                append(text, metric.name(), label, times.histogram().read());
            }
        }
        return text.toString();
    }

    private static void appendHead(final StringBuilder text, final Metric metric, final String type) {
        text.append("# HELP ").append(metric.name()).append(' ').append(metric.help());
        text.append("\n# TYPE ").append(metric.name()).append(' ').append(type).append('\n');
    }

    /** Appends the cumulative count for each bucket, as the format requires. */
    private static void append(
            final StringBuilder text, final String name, final String label, final TimeDistribution times) {
        for (int bucket = 0; bucket < TimeDistribution.BUCKETS; bucket++) {
            final String limit = ",le=\"" + TimeDistribution.limitSeconds(bucket) + "\"";
            append(text, name + "_bucket", label + limit, (double) times.countUpTo(bucket));
        }
        append(text, name + "_sum", label, times.sumNs() / 1e9);
        append(text, name + "_count", label, (double) times.count());
    }

    private static void append(final StringBuilder text, final String name, final String labels, final double value) {
        text.append(name).append('{').append(labels).append("} ");
        if (value == Math.rint(value) && Math.abs(value) < 1L << 53) {
            text.append((long) value);
        } else {
            text.append(value);
        }
        text.append('\n');
    }
}
