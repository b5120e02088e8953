package io.balsa.bench.load;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.workload.Workload;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the workload that the settings name. */
public final class Workloads {
    private static final String BUILT_IN = "puts|ycsb-[a-f]";

    private Workloads() {}

    /** Returns whether the workload is one of those for the key-value store. */
    public static boolean isBuiltIn(final BenchSettings settings) {
        return settings.text(BenchSetting.WORKLOAD).matches(BUILT_IN);
    }

    /** Returns what to append to a profile's name, so that the history keeps workloads apart. It is empty for the default workload. */
    public static String suffix(final Map<String, String> settings) {
        return Stream.of(
                        BenchSetting.SERVICE,
                        BenchSetting.WORKLOAD,
                        BenchSetting.WORKLOAD_CLIENTS,
                        BenchSetting.CLUSTER_GROUPS)
                .filter(setting -> !settings.getOrDefault(setting.key(), setting.defaultValue())
                        .equals(setting.defaultValue()))
                .map(setting -> ", " + setting.key() + " " + settings.get(setting.key()))
                .collect(Collectors.joining());
    }

    /**
     * Returns a new instance of the workload.
     *
     * @throws IllegalArgumentException if the settings name no usable workload
     */
    public static Workload of(final BenchSettings settings) {
        final String name = settings.text(BenchSetting.WORKLOAD);
        final int keys = settings.integer(BenchSetting.KEYS);
        if (name.equals("puts")) {
            return KvCommands.puts("bench/", settings.integer(BenchSetting.COMMAND_BYTES), keys);
        }
        if (isBuiltIn(settings)) {
            return new Ycsb(name.charAt(name.length() - 1), keys, settings.integers(BenchSetting.WORKLOAD_VALUE_BYTES));
        }
        final Workload workload = NamedClass.create(
                "workload", name, Workload.class, "use puts, ycsb-a to ycsb-f, or the full name of a class");
        final List<String> kinds = workload.kinds();
        final long valid = kinds.stream()
                .filter(kind -> kind.matches("[\\w-]+"))
                .distinct()
                .count();
        if (kinds.isEmpty() || valid < kinds.size() || workload.clients() < 1) {
            throw new IllegalArgumentException(
                    "the workload is invalid: class=" + name + ", kinds=" + kinds + ", clients="
                            + workload.clients() + "; it needs at least one client and one kind of operation,"
                            + " and each kind needs its own name of letters, digits, '_' and '-'");
        }
        if (workload.subscribers() < 0 || (workload.subscribers() > 0 && kinds.contains(WorkloadPort.EVENTS))) {
            throw new IllegalArgumentException("the workload is invalid: class=" + name + ", subscribers="
                    + workload.subscribers() + ", kinds=" + kinds + "; use 0 or more subscribers, and leave the name "
                    + WorkloadPort.EVENTS + " to them");
        }
        return workload;
    }
}
