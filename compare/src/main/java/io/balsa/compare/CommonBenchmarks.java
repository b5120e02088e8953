package io.balsa.compare;

import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.JmhBenchmark;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the benchmarks that two builds have in common. */
public final class CommonBenchmarks {
    private CommonBenchmarks() {}

    /**
     * Returns the chosen benchmarks that the older build can run in the same way. JMH ignores an unknown parameter, so the names must be equal. A
     * newly declared value must be a number, because the older build may not know an enum constant or a text.
     */
    public static List<ForkPlan> of(
            final List<ForkPlan> chosen,
            final List<JmhBenchmark> earlier,
            final List<JmhBenchmark> today,
            final List<String> remarks) {
        final List<ForkPlan> common = new ArrayList<>();
        final Set<String> added = new LinkedHashSet<>();
        for (final ForkPlan plan : chosen) {
            if (earlier.stream()
                    .noneMatch(one -> one.isCalled(plan.benchmark())
                            && one.parameters()
                                    .keySet()
                                    .equals(plan.parameters().keySet()))) {
                added.add(plan.benchmark());
            } else if (plan.parameters().entrySet().stream()
                    .anyMatch(value -> !value.getValue().matches("-?[\\d.]+")
                            && declares(today, plan, value)
                            && !declares(earlier, plan, value))) {
                added.add(plan.key());
            } else {
                common.add(plan);
            }
        }

        if (!added.isEmpty()) {
            remarks.add("these benchmarks were " + ComparisonRecord.NOT_COMPARED
                    + "they are new or their parameters differ: " + String.join(", ", added));
        }
        return common;
    }

    private static boolean declares(
            final List<JmhBenchmark> all, final ForkPlan plan, final Map.Entry<String, String> value) {
        return all.stream()
                .anyMatch(one -> one.isCalled(plan.benchmark())
                        && one.parameters()
                                .getOrDefault(value.getKey(), List.of())
                                .contains(value.getValue()));
    }
}
