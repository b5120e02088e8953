package io.balsa.compare.fork;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The benchmarks of a build, and the JVM flags that its version of JMH uses.
 *
 * @param benchmarks the benchmarks that the build can run
 * @param flags flags that the build's JMH gives each fork, such as the flags for compiler blackholes
 * @param hints lines for the command file of the JIT compiler; JMH uses them to control the inlining of its own methods
 * @param processors the number of processors that the JVM sees
 */
record ArmListing(List<JmhBenchmark> benchmarks, List<String> flags, List<String> hints, int processors) {
    void write(final DataOutputStream out) throws IOException {
        out.writeInt(benchmarks.size());
        for (final JmhBenchmark benchmark : benchmarks) {
            benchmark.write(out);
        }
        JmhBenchmark.write(out, flags);
        JmhBenchmark.write(out, hints);
        out.writeInt(processors);
    }

    static ArmListing read(final DataInputStream in) throws IOException {
        final List<JmhBenchmark> benchmarks = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            benchmarks.add(JmhBenchmark.read(in));
        }
        return new ArmListing(benchmarks, JmhBenchmark.texts(in), JmhBenchmark.texts(in), in.readInt());
    }
}
