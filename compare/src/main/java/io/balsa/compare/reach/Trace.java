package io.balsa.compare.reach;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * What a benchmark did in its trial runs. A fork writes its trace with the JDK's classes alone, because a JSON library would double its time.
 *
 * @param rates the timed calls per second of each method that was called; 0 if no call was timed
 * @param traced the loaded classes whose calls were counted
 * @param opaque the other loaded classes
 * @param gap why the benchmark may run any code; empty if the trace is complete
 */
record Trace(Map<String, Double> rates, Set<String> traced, Set<String> opaque, String gap) {
    static final String STARTS_PROCESS = "it starts a process, whose calls are unknown";

    static final Trace EMPTY = unknown("");

    static Trace unknown(final String gap) {
        return new Trace(Map.of(), Set.of(), Set.of(), gap);
    }

    boolean loads(final String type) {
        return traced.contains(type) || opaque.contains(type);
    }

    /** Returns what either run did. */
    Trace and(final Trace other) {
        final Map<String, Double> both = new HashMap<>(rates);
        other.rates.forEach((method, rate) -> both.merge(method, rate, Math::max));
        return new Trace(
                both, union(traced, other.traced), union(opaque, other.opaque), gap.isEmpty() ? other.gap : gap);
    }

    private static Set<String> union(final Set<String> one, final Set<String> other) {
        final Set<String> both = new HashSet<>(one);
        both.addAll(other);
        return both;
    }

    void write(final Path file) throws IOException {
        try (DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file))))) {
            write(out, rates.keySet());
            for (final double rate : rates.values()) {
                out.writeDouble(rate);
            }
            write(out, traced);
            write(out, opaque);
            out.writeUTF(gap);
        }
    }

    private static void write(final DataOutputStream out, final Collection<String> names) throws IOException {
        out.writeInt(names.size());
        for (final String name : names) {
            out.writeUTF(name);
        }
    }

    /** Reads a trace. The checksum of the compression finds a damaged file before its content is used. */
    static Trace read(final Path file) throws IOException {
        final byte[] bytes;
        try (GZIPInputStream whole = new GZIPInputStream(Files.newInputStream(file))) {
            bytes = whole.readAllBytes();
        }
        final DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        final Map<String, Double> rates = new HashMap<>();
        for (final String method : names(in)) {
            rates.put(method, in.readDouble());
        }
        return new Trace(rates, names(in), names(in), in.readUTF());
    }

    /** The traces of a build repeat most of their names, so they share the strings. */
    private static Set<String> names(final DataInputStream in) throws IOException {
        final Set<String> names = new LinkedHashSet<>();
        for (int left = in.readInt(); left > 0; left--) {
            names.add(in.readUTF().intern());
        }
        return names;
    }
}
