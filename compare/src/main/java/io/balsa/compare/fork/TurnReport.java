package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * What a fork reports after a turn. The maps are empty unless the turn ends an iteration.
 *
 * @param ns JMH's score, as time per operation
 * @param operations number of timed operations; a turn can hold a part of a batch
 * @param figures the values of the whole iteration, by name; a mark is present or absent
 * @param samples how often an operation took each time in ns, by method; the key of the whole benchmark is empty
 * @param settings what JMH runs with; only in the first report
 */
record TurnReport(
        double ns,
        double operations,
        Map<String, Double> figures,
        Map<String, Map<Long, Long>> samples,
        Map<String, String> settings) {
    /** Marks an iteration after the warm-up. */
    static final String MEASURED = "measured";

    /** Marks the last iteration of the fork. */
    static final String LAST = "last";

    /** The wall time of the iteration's turns, with their fixtures, in ms. */
    static final String LENGTH = "length";

    /** Marks a benchmark with threads that belong neither to JMH nor to the JVM. */
    static final String OWN_THREADS = "ownThreads";

    /** Marks a benchmark that has started a process. */
    static final String CHILDREN = "children";

    /** Marks an iteration in which one thread has done all the work. */
    static final String ONE_THREAD = "oneThread";

    boolean has(final String figure) {
        return figures.containsKey(figure);
    }

    /** Returns a figure; 0 if it is absent. */
    double get(final String figure) {
        return figures.getOrDefault(figure, 0.0);
    }

    Fixtures fixtures() {
        return Fixtures.values()[(int) get(IterationDetails.FIXTURES)];
    }

    /** Joins this turn with the earlier turns of its iteration. */
    TurnReport after(final TurnReport earlier) {
        final double all = operations + earlier.operations;
        return new TurnReport(
                (ns * operations + earlier.ns * earlier.operations) / all, all, figures, samples, settings);
    }

    void write(final DataOutputStream out) throws IOException {
        out.writeDouble(ns);
        out.writeDouble(operations);
        out.writeInt(figures.size());
        for (final Map.Entry<String, Double> figure : figures.entrySet()) {
            out.writeUTF(figure.getKey());
            out.writeDouble(figure.getValue());
        }
        out.writeInt(samples.size());
        for (final Map.Entry<String, Map<Long, Long>> method : samples.entrySet()) {
            out.writeUTF(method.getKey());
            out.writeInt(method.getValue().size());
            for (final Map.Entry<Long, Long> sample : method.getValue().entrySet()) {
                out.writeLong(sample.getKey());
                out.writeLong(sample.getValue());
            }
        }
        out.writeInt(settings.size());
        for (final Map.Entry<String, String> setting : settings.entrySet()) {
            out.writeUTF(setting.getKey());
            out.writeUTF(setting.getValue());
        }
        out.flush();
    }

    static TurnReport read(final DataInputStream in) throws IOException {
        final TurnReport report =
                new TurnReport(in.readDouble(), in.readDouble(), new HashMap<>(), new HashMap<>(), new HashMap<>());
        for (int left = in.readInt(); left > 0; left--) {
            report.figures.put(in.readUTF(), in.readDouble());
        }
        for (int methods = in.readInt(); methods > 0; methods--) {
            final Map<Long, Long> counts = new HashMap<>();
            report.samples.put(in.readUTF(), counts);
            for (int left = in.readInt(); left > 0; left--) {
                counts.put(in.readLong(), in.readLong());
            }
        }
        for (int left = in.readInt(); left > 0; left--) {
            report.settings.put(in.readUTF(), in.readUTF());
        }
        return report;
    }
}
