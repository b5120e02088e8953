package io.balsa.bench.report;

import io.balsa.bench.cluster.ClusterEvent;
import io.balsa.bench.cluster.Topology;
import io.balsa.bench.jmh.PathOrder;
import io.balsa.bench.load.Outcomes;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.result.ClusterRecord;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.KneeRecord;
import io.balsa.bench.result.LimitSpread;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.MicroRecord;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.client.request.WaitReason;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.report.EnvironmentFacts;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a run, in the order of the report. */
final class RunTables {
    private static final String FAILED = "FAILED: ";
    private static final String NONE = "-";

    private final RunRecord run;
    private final Environment environment;

    RunTables(final RunRecord run, final Environment environment) {
        this.run = run;
        this.environment = environment;
    }

    /** Results of each machine probe, with the time that the hardware alone needs for a commit. */
    Table machine() {
        final Table table = new Table(
                run.ranHere() ? "Machine: medians, ms" : "This machine, which may not have run the nodes: medians, ms",
                "<measured",
                "after s",
                "sync alone",
                "p99",
                "sync of all nodes",
                "p99",
                "loopback",
                "limit, own disk",
                "limit, one disk");
        for (final MachineProbe probe : run.probes()) {
            table.row(
                    probe.name(),
                    Format.count(probe.atSeconds()),
                    Format.ms(probe.sync().p50Ns()),
                    Format.ms(probe.sync().p99Ns()),
                    Format.ms(probe.sharedSync().p50Ns()),
                    Format.ms(probe.sharedSync().p99Ns()),
                    Format.ms(probe.roundTrip().p50Ns()),
                    Format.ms(probe.limit().ownDiskNs()),
                    Format.ms(probe.limit().sharedDiskNs()));
        }
        return table;
    }

    /** Loads with a fixed number of outstanding commands. */
    Table closedLoops() {
        return loads(LoadRecord.Kind.CLOSED, "Closed loop: latency in ms" + durability());
    }

    /** Loads at fixed rates. */
    Table openLoops() {
        return loads(
                LoadRecord.Kind.OPEN,
                "Open loop: latency in ms" + durability()
                        + ". Latency counts from the intended time of sending, service time from the actual time");
    }

    /** The kinds of operation in each load. */
    Table operations() {
        final Table table = new Table(
                "Operations of " + run.settings().get(BenchSetting.WORKLOAD.key()) + ": latency in ms",
                "<load",
                "<operation",
                "per second",
                "p50",
                "p90",
                "p99",
                "p99.9",
                "max");
        for (final LoadRecord load : run.loads()) {
            final LoadRecord.Numbers numbers = load.numbers();
            if (numbers != null) {
                numbers.operations()
                        .forEach((kind, latency) -> table.row(Stream.concat(
                                        Stream.of(
                                                Validity.label(run, load.name()),
                                                kind,
                                                Format.count(latency.count() / load.measuredSeconds())),
                                        Stream.of(
                                                        latency.p50Ns(),
                                                        latency.p90Ns(),
                                                        latency.p99Ns(),
                                                        latency.p999Ns(),
                                                        latency.maxNs())
                                                .map(ns -> latency.count() == 0 ? NONE : Format.ms(ns)))
                                .toArray(String[]::new)));
                final Outcomes outcomes = load.outcomes();
                if (outcomes != null && outcomes.hasEvents()) {
                    table.remarkRow(outcomes.eventsText(), Validity.label(run, load.name()), WorkloadPort.EVENTS);
                }
            }
        }
        return table;
    }

    String durability() {
        return (run.durable() ? ", durable, " : ", NOT durable (sync.policy), ") + where(run.cluster());
    }

    private String where(final ClusterRecord cluster) {
        final String groups = run.settings().getOrDefault(BenchSetting.CLUSTER_GROUPS.key(), "0");
        return (groups.equals("0") ? "" : groups + " groups, ")
                + switch (cluster.form()) {
                    case PROCESSES ->
                        run.topology().equals(Topology.DEFAULT)
                                ? cluster.nodes() + " nodes in separate processes"
                                : run.topology().describe();
                    case IN_PROCESS -> cluster.nodes() + " nodes in the JVM of the load generator";
                    case ADDRESSES -> "cluster already running, nodes: " + cluster.nodes();
                };
    }

    private Table loads(final LoadRecord.Kind kind, final String title) {
        final String columns = (kind == LoadRecord.Kind.OPEN ? "service p50," : "")
                + "p50,p90,p99,p99.9,max,p50/limit,p99/limit,hiccup p99,CPU us/cmd,compiler,alloc B/cmd,syncs/cmd";
        return loads(title, columns, load -> load.kind() == kind, this::figures);
    }

    /**
     * Returns a table of loads. Each row starts with the rate, and the shares of rejected and failed operations.
     *
     * @param columns names of the further columns, separated by commas
     */
    Table loads(
            final String title,
            final String columns,
            final Predicate<LoadRecord> isShown,
            final BiFunction<LoadRecord, LoadRecord.Numbers, List<String>> figures) {
        final Table table = new Table(title, ("<load,commands/s,rejected,failed," + columns).split(",", -1));
        for (final LoadRecord load : run.loads().stream().filter(isShown).toList()) {
            final LoadRecord.Numbers numbers = load.numbers();
            final Outcomes outcomes = load.outcomes();
            final List<String> row = new ArrayList<>(List.of(
                    Validity.label(run, load.name()),
                    numbers == null ? NONE : Format.count(numbers.commandsPerSecond()),
                    outcomes == null ? NONE : outcomes.share(outcomes.rejected()),
                    outcomes == null ? NONE : outcomes.share(outcomes.failed())));
            if (numbers == null) {
                table.remarkRow(load.failureText(), row.toArray(String[]::new));
            } else {
                row.addAll(figures.apply(load, numbers));
                table.row(row.toArray(String[]::new));
            }
        }
        return table;
    }

    private List<String> figures(final LoadRecord load, final LoadRecord.Numbers numbers) {
        final LatencySummary response = numbers.response();
        final List<String> row = new ArrayList<>();
        if (load.kind() == LoadRecord.Kind.OPEN) {
            row.add(Format.ms(numbers.service().p50Ns()));
        }
        row.addAll(List.of(
                Format.ms(response.p50Ns()),
                Format.ms(response.p90Ns()),
                Format.ms(response.p99Ns()),
                Format.ms(response.p999Ns()),
                Format.ms(response.maxNs()),
                LimitMultiple.of(run, load, response.p50Ns()),
                LimitMultiple.of(run, load, response.p99Ns()),
                hiccup(numbers),
                Format.digits(numbers.cpuMicrosPerCommand()),
                share(numbers.compilerShare()),
                Format.digits(numbers.allocatedBytesPerCommand()),
                Format.digits(numbers.syncsPerCommand())));
        return row;
    }

    private static String hiccup(final LoadRecord.Numbers numbers) {
        final LatencySummary hiccup = numbers.hiccup();
        return hiccup == null ? NONE : Format.ms(hiccup.p99Ns());
    }

    /** Events on the nodes while loads were measured. */
    Table events() {
        final Table table = new Table(
                "Events while loads were measured",
                "<load",
                "collections",
                "elections",
                "syncs over 10 ms",
                "their mean, ms",
                "snapshots",
                "changes of segments",
                "<nodes");
        for (final LoadRecord load : run.loads()) {
            if (!load.events().isEmpty()) {
                final long slowSyncs = count(load, ClusterEvent.Kind.SLOW_SYNC);
                final long slowSyncNs =
                        load.events().stream().mapToLong(ClusterEvent::tookNs).sum();
                table.row(
                        Validity.label(run, load.name()),
                        Format.count(count(load, ClusterEvent.Kind.COLLECTION)),
                        Long.toString(load.events().stream()
                                .filter(event -> event.kind() == ClusterEvent.Kind.ELECTION)
                                .mapToLong(event -> Math.max(1, event.count()))
                                .sum()),
                        Format.count(slowSyncs),
                        slowSyncs == 0 ? NONE : Format.ms(slowSyncNs / slowSyncs),
                        Format.count(count(load, ClusterEvent.Kind.SNAPSHOT)),
                        Format.count(count(load, ClusterEvent.Kind.SEGMENT)),
                        load.events().stream()
                                .map(ClusterEvent::nodeId)
                                .distinct()
                                .sorted()
                                .map(String::valueOf)
                                .collect(Collectors.joining(", ")));
            }
        }
        return table;
    }

    /** Why requests have waited in the nodes. */
    Table waits() {
        final Table table = new Table("Why requests waited", "<load", "<reason", "share of the time", "<meaning");
        for (final LoadRecord load : run.loads()) {
            load.waitsNs()
                    .forEach((reason, ns) -> table.row(
                            Validity.label(run, load.name()),
                            reason,
                            share(ns / 1e9 / load.measuredSeconds()),
                            meaning(reason)));
        }
        return table;
    }

    /** The nodes may be of another version, and name a reason that this one does not know. */
    private static String meaning(final String reason) {
        return WaitReason.OF_NODE.stream()
                .filter(known -> known.label().equals(reason))
                .map(WaitReason::explanation)
                .findFirst()
                .orElse("");
    }

    private static long count(final LoadRecord load, final ClusterEvent.Kind kind) {
        return load.events().stream()
                .filter(event -> event.kind() == kind)
                .mapToLong(ClusterEvent::count)
                .sum();
    }

    /** The rates that were tried to find the highest rate that meets the latency objective. */
    Table knee() {
        final KneeRecord knee = run.knee();
        if (knee == null) {
            return new Table("Knee");
        }
        final String name = KneeChart.name(knee);
        final Table table = new Table(
                "Knee: " + rate(knee) + ", for " + name + " within " + Format.time(knee.objectiveNs()),
                "rate/s",
                "commands/s",
                name,
                "<kept");
        for (final KneeRecord.Step step : knee.steps()) {
            final Long latencyNs = step.latencyNs();
            table.row(
                    Format.count(step.ratePerSecond()),
                    Format.count(step.commandsPerSecond()),
                    latencyNs == null ? NONE : Format.ms(latencyNs),
                    step.kept() ? "yes" : step.failure() == null ? "no" : "no: " + step.failure());
        }
        return table;
    }

    private static String rate(final KneeRecord knee) {
        final Integer found = knee.ratePerSecond();
        if (found == null) {
            return "the search did not finish";
        }
        return found == 0 ? "below the first rate" : Format.count(found) + "/s";
    }

    /** The results of killing the leader under load. */
    Table failovers() {
        final Table table = new Table(
                "Failover: leader's process killed under load (its machine keeps running, so data that was written but"
                        + " not synced survives)",
                "kill",
                "rate/s",
                "old leader",
                "new leader",
                "s to first commit",
                "acknowledged",
                "lost",
                "applied twice",
                "unknown");
        for (final FailoverRecord failover : run.failovers()) {
            final String round = Integer.toString(failover.round());
            final Double recovery = failover.recoverySeconds();
            if (failover.failure() != null || recovery == null) {
                table.remarkRow(FAILED + failover.failure(), round);
                continue;
            }
            table.row(
                    round,
                    Format.count(failover.ratePerSecond()),
                    Integer.toString(failover.killedNodeId()),
                    Integer.toString(failover.newLeaderId()),
                    Format.digits(recovery),
                    Format.count(failover.acknowledged()),
                    Format.count(failover.lost()),
                    Format.count(failover.repeated()),
                    Format.count(failover.unknown()));
        }
        return table;
    }

    /** JMH benchmarks. */
    Table benchmarks() {
        final Table table = new Table(
                "Benchmarks in one process (JMH)",
                "<benchmark",
                "score",
                "error",
                "<unit",
                "<parameters",
                "alloc B/op",
                "CPU ns/op",
                "waits for CPU",
                "for disk",
                "steal");
        for (final MicroRecord micro : run.benchmarks().stream()
                .sorted(Comparator.comparingInt(micro -> PathOrder.of(micro.name())))
                .toList()) {
            final Double error = micro.scoreError();
            table.row(
                    Validity.label(micro),
                    Format.digits(micro.score()),
                    digits(error),
                    micro.unit(),
                    parameters(micro.parameters()),
                    Format.digits(micro.allocatedBytesPerOp()),
                    digits(micro.cpuNsPerOp()),
                    share(micro.cpuPressure()),
                    share(micro.ioPressure()),
                    share(micro.steal()));
        }
        return table;
    }

    private static String digits(final @Nullable Double value) {
        return value == null ? NONE : Format.digits(value);
    }

    private static String share(final @Nullable Double value) {
        return value == null ? NONE : Format.share(value);
    }

    private static String parameters(final Map<String, String> parameters) {
        final List<String> words = new ArrayList<>();
        parameters.forEach((name, value) -> words.add(name + "=" + value));
        return String.join(" ", words);
    }

    /** The environment of the run. */
    Table environment() {
        final LimitSpread limit = run.limit();
        final Table table = new Table("Environment", "<fact", "<value");
        EnvironmentFacts.of(environment).forEach(table::row);
        return table.row(
                        "limit (time that the hardware needs for a commit): lowest - median - highest",
                        Format.time(limit.lowestNs()) + " - " + Format.time(limit.medianNs()) + " - "
                                + Format.time(limit.highestNs()))
                .row(
                        "hiccups when idle",
                        "p50 " + Format.time(run.hiccup().p50Ns()) + ", p99 "
                                + Format.time(run.hiccup().p99Ns()) + ", max "
                                + Format.time(run.hiccup().maxNs()));
    }

    /** The settings of the run. */
    Table settings() {
        final Table table = new Table("Profile " + run.profile(), "<key", "<value");
        run.settings().forEach(table::row);
        run.nodeProperties().forEach((key, value) -> table.row("node: " + key, value));
        return table;
    }
}
