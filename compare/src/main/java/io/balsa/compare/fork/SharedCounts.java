package io.balsa.compare.fork;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counts that both builds take from the new one, so that their scores mean the same: threads, batch sizes and numbers of single shots.
 * The operations per invocation are not among them, because they describe the code of a benchmark.
 *
 * @param values the new build's value of each count that differs, by the name of its setting
 * @param remarks tells the reader about each
 */
record SharedCounts(Map<String, String> values, List<String> remarks) {
    static final SharedCounts NONE = new SharedCounts(Map.of(), List.of());

    /** Compares the counts that both builds declare. A group with another number of methods cannot get the new one's threads. */
    static SharedCounts between(final Map<String, String> old, final Map<String, String> young) {
        final Map<String, String> values = new TreeMap<>(young);
        values.entrySet().removeIf(count -> {
            final String then = old.getOrDefault(count.getKey(), count.getValue());
            return then.equals(count.getValue())
                    || then.split(",", -1).length != count.getValue().split(",", -1).length;
        });
        return new SharedCounts(
                values,
                values.entrySet().stream()
                        .map(count -> "both builds ran with the new build's " + count.getKey() + ": old="
                                + old.get(count.getKey()) + ", new=" + count.getValue())
                        .toList());
    }

    BenchmarkModule applyTo(final BenchmarkModule module) {
        BenchmarkModule shared = module;
        for (final Map.Entry<String, String> count : values.entrySet()) {
            shared = shared.with(count.getKey(), List.of(count.getValue()));
        }
        return shared;
    }
}
