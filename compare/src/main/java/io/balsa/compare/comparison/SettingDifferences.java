package io.balsa.compare.comparison;

import io.balsa.compare.fork.ForkNotes;
import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Compares what the forks of a benchmark ran with. A setting that an old record lacks is not compared.
 *
 * @param defining the differences that change the meaning of the score
 * @param others the other differences, which count as a part of the change
 */
record SettingDifferences(List<String> defining, List<String> others) {
    static SettingDifferences of(final List<ForkRecord> armA, final List<ForkRecord> armB) {
        final SettingDifferences found = new SettingDifferences(new ArrayList<>(), new ArrayList<>());
        if (!armA.isEmpty() && !armB.isEmpty()) {
            final Map<String, String> old = armA.get(armA.size() - 1).details().settings();
            armB.get(armB.size() - 1).details().settings().forEach((name, now) -> {
                final String then = old.getOrDefault(name, now);
                if (!then.equals(now)) {
                    (ForkNotes.DEFINING.contains(name) ? found.defining : found.others)
                            .add(name + ": old=" + orNone(then) + ", new=" + orNone(now));
                }
            });
        }
        return found;
    }

    boolean forbidVerdict() {
        return !defining.isEmpty();
    }

    private static String orNone(final String value) {
        return value.isEmpty() ? "none" : value;
    }
}
