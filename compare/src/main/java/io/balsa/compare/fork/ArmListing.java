package io.balsa.compare.fork;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The benchmarks of a build, and the JVM flags that its version of JMH uses.
 *
 * @param benchmarks the benchmarks that the build can run
 * @param flags flags that the build's JMH gives each fork, such as the flags for compiler blackholes
 * @param hints lines for the command file of the JIT compiler; JMH uses them to control the inlining of its own methods
 * @param counts for each benchmark, its threads, batch sizes and numbers of single shots, under the names of a module's settings
 * @param processors the number of processors that the JVM sees
 */
record ArmListing(
        List<JmhBenchmark> benchmarks,
        List<String> flags,
        List<String> hints,
        Map<String, Map<String, String>> counts,
        int processors) {
    void write(final DataOutputStream out) throws IOException {
        out.writeInt(benchmarks.size());
        for (final JmhBenchmark benchmark : benchmarks) {
            benchmark.write(out);
            final Map<String, String> own = counts.getOrDefault(benchmark.name(), Map.of());
            out.writeInt(own.size());
            for (final Map.Entry<String, String> count : own.entrySet()) {
                out.writeUTF(count.getKey());
                out.writeUTF(count.getValue());
            }
        }
        JmhBenchmark.write(out, flags);
        JmhBenchmark.write(out, hints);
        out.writeInt(processors);
    }

    static ArmListing read(final DataInputStream in) throws IOException {
        final List<JmhBenchmark> benchmarks = new ArrayList<>();
        final Map<String, Map<String, String>> counts = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            final JmhBenchmark benchmark = JmhBenchmark.read(in);
            final Map<String, String> own = new HashMap<>();
            for (int values = in.readInt(); values > 0; values--) {
                own.put(in.readUTF(), in.readUTF());
            }
            benchmarks.add(benchmark);
            counts.put(benchmark.name(), own);
        }
        return new ArmListing(benchmarks, JmhBenchmark.texts(in), JmhBenchmark.texts(in), counts, in.readInt());
    }
}
