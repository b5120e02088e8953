package io.balsa.bench.report.peers;

import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.report.EnvironmentFacts;
import io.balsa.compare.report.Format;
import io.balsa.compare.report.Table;

/** Builds the tables with all results of each load, and the table that describes the machine. */
final class LoadTables {
    private static final double NS_PER_US = 1e3;

    private final PeersRecord run;

    LoadTables(final PeersRecord run) {
        this.run = run;
    }

    /** Returns a table with one line for each system and round. */
    Table load(final PeerLoad load) {
        final String title = HeadlineTable.words(run.plan(), load);
        return !load.hasLatencies()
                ? fill(
                        new Table(
                                title,
                                "<system",
                                "round",
                                PeerMeasure.of(load).get(0).words(),
                                "<remark"),
                        load)
                : loads(title, load);
    }

    private Table loads(final String title, final PeerLoad load) {
        final Table table = new Table(
                title,
                "<system",
                "round",
                "commands/s",
                "50%",
                "90%",
                "99%",
                "99.9%",
                "longest",
                "nodes' µs",
                "client's µs",
                "compiler",
                "<remark");
        return fill(table, load);
    }

    private Table fill(final Table table, final PeerLoad load) {
        for (final String system : run.plan().systems()) {
            for (final PeerTrial trial : run.trials()) {
                if (trial.system().equals(system)) {
                    trial.loads().stream()
                            .filter(figures -> figures.load().equals(load))
                            .forEach(figures -> append(table, trial, figures));
                }
            }
        }
        return table;
    }

    private void append(final Table table, final PeerTrial trial, final LoadFigures figures) {
        final LatencySummary latency = figures.latency();
        final String failure = figures.failure() == null ? "" : figures.failure();
        final String round = Integer.toString(trial.round());
        if (latency == null) {
            table.remarkRow(failure, run.title(trial), round);
            return;
        }
        if (!figures.load().hasLatencies()) {
            final PeerMeasure measure = PeerMeasure.of(figures.load()).get(0);
            table.row(run.title(trial), round, measure.text(measure.value(figures, latency)), failure);
            return;
        }
        table.row(
                run.title(trial),
                round,
                Format.count(figures.commandsPerSecond()),
                Format.time(latency.p50Ns()),
                Format.time(latency.p90Ns()),
                Format.time(latency.p99Ns()),
                Format.time(latency.p999Ns()),
                Format.time(latency.maxNs()),
                Format.digits(figures.nodeMicrosPerCommand()),
                Format.digits(figures.clientMicrosPerCommand()),
                figures.compilerShare() == null ? "" : Format.share(figures.compilerShare()),
                failure);
    }

    /** Returns the facts about the machine: its hardware, the speed of its disk and loopback network, and disturbances. */
    Table machine(final Environment environment) {
        final Table table = new Table("Machine", "<fact", "<value");
        table.row("processor time", String.join("; ", MachineFacts.disturbances(run)));
        run.warmups().forEach(line -> table.row("warm-up", line));
        run.unreachedLoads().forEach(line -> table.row("load not reached", line));
        for (final MachineProbe probe : run.probes()) {
            table.row(
                    "disk and loopback " + probe.name(),
                    "sync %s, three syncs at once %s, round trip %.0f µs (medians)"
                            .formatted(
                                    Format.time(probe.sync().p50Ns()),
                                    Format.time(probe.sharedSync().p50Ns()),
                                    probe.roundTrip().p50Ns() / NS_PER_US));
        }
        EnvironmentFacts.of(environment).forEach(table::row);
        return table;
    }
}
