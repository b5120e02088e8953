package io.balsa.compare.fork;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.Defaults;

/**
 * A benchmark, as its build describes it.
 *
 * @param name package, class and method
 * @param parameters all values of each parameter, by name
 * @param prepended JVM flags that come first: {@code @Fork(jvmArgsPrepend)}
 * @param own JVM flags that replace the inherited ones: {@code @Fork(jvmArgs)}; {@code null} if there are none
 * @param appended JVM flags that come last: {@code @Fork(jvmArgsAppend)}
 * @param modes JMH's short names of the modes that the project requests
 * @param warmupIterations the number of warm-up iterations that the project declares, or {@link #UNDECLARED}
 * @param warmupIterationMs the declared length of each, or {@link #UNDECLARED}
 */
public record JmhBenchmark(
        String name,
        Map<String, List<String>> parameters,
        List<String> prepended,
        @Nullable List<String> own,
        List<String> appended,
        List<String> modes,
        int warmupIterations,
        long warmupIterationMs) {
    /** Stands for a value that the project leaves to JMH. */
    public static final int UNDECLARED = -1;

    /** Returns the length of the declared warm-up; 0 if there is none. JMH's defaults complete half a declaration. */
    long warmupMs() {
        if (warmupIterations == UNDECLARED && warmupIterationMs == UNDECLARED) {
            return 0;
        }
        return (warmupIterations == UNDECLARED ? Defaults.WARMUP_ITERATIONS : warmupIterations) * eachWarmupMs();
    }

    long eachWarmupMs() {
        return warmupIterationMs == UNDECLARED
                ? Defaults.WARMUP_TIME.convertTo(TimeUnit.MILLISECONDS)
                : warmupIterationMs;
    }

    /** Returns whether this benchmark has a name, which may lack the package or its first parts. */
    public boolean isCalled(final String end) {
        return ("." + name).endsWith("." + end);
    }

    /** Returns the JVM flags in JMH's order: {@code prepended}, {@code own} (or {@code inherited} if that is null), {@code appended}. */
    List<String> jvmArguments(final List<String> inherited) {
        final List<String> all = new ArrayList<>(prepended);
        all.addAll(own == null ? inherited : own);
        all.addAll(appended);
        return all;
    }

    void write(final DataOutputStream out) throws IOException {
        out.writeUTF(name);
        out.writeInt(parameters.size());
        for (final Map.Entry<String, List<String>> parameter : parameters.entrySet()) {
            out.writeUTF(parameter.getKey());
            write(out, parameter.getValue());
        }
        write(out, prepended);
        out.writeBoolean(own != null);
        write(out, own == null ? List.of() : own);
        write(out, appended);
        write(out, modes);
        out.writeInt(warmupIterations);
        out.writeLong(warmupIterationMs);
    }

    static JmhBenchmark read(final DataInputStream in) throws IOException {
        final String name = in.readUTF();
        final Map<String, List<String>> parameters = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            parameters.put(in.readUTF(), texts(in));
        }
        final List<String> prepended = texts(in);
        final boolean hasOwn = in.readBoolean();
        final List<String> own = texts(in);
        return new JmhBenchmark(
                name, parameters, prepended, hasOwn ? own : null, texts(in), texts(in), in.readInt(), in.readLong());
    }

    static void write(final DataOutputStream out, final List<String> texts) throws IOException {
        out.writeInt(texts.size());
        for (final String text : texts) {
            out.writeUTF(text);
        }
    }

    static List<String> texts(final DataInputStream in) throws IOException {
        final List<String> texts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            texts.add(in.readUTF());
        }
        return texts;
    }
}
