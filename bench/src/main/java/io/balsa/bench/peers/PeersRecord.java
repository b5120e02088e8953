package io.balsa.bench.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.bench.peers.trial.Hosts;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.probe.StallProbe;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.compare.report.Format;
import io.balsa.compare.result.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results that a run has collected so far.
 *
 * @param startedAt start time in UTC, in ISO 8601 format
 * @param missing requested systems that could not be built
 * @param probes measurements of the disk and the loopback network, before the first trial and after the last
 * @param stalls how long the machine paused threads that were ready to run, measured before the first trial; null in runs of older versions
 * @param trials the trials, in the order of the rounds
 */
public record PeersRecord(
        int schemaVersion,
        String startedAt,
        PeersPlan plan,
        List<Missing> missing,
        List<MachineProbe> probes,
        StallProbe.@Nullable Stalls stalls,
        List<PeerTrial> trials) {
    /** The version of this format. */
    public static final int SCHEMA_VERSION = 1;

    static final Schema<PeersRecord> SCHEMA =
            new Schema<>(PeersRecord.class, "run beside peers", SCHEMA_VERSION, fields -> {
                if (!fields.has("stalls")) {
                    fields.putNull("stalls");
                }
                if (fields.at("/plan") instanceof ObjectNode older) {
                    older.putIfAbsent("memoryMegabytes", older.numberNode(0));
                    older.putIfAbsent("hosts", new ObjectMapper().valueToTree(Hosts.NONE));
                    older.putIfAbsent("settings", older.objectNode());
                    older.putIfAbsent("starts", older.get("rounds"));
                    older.putIfAbsent("warmupLimitSeconds", older.numberNode(0));
                }
                fields.at("/plan/loads").forEach(PeersRecord::upgradeLoad);
                fields.at("/trials").forEach(PeersRecord::upgradeTrial);
            });

    private static void upgradeTrial(final JsonNode trial) {
        trial.at("/loads").forEach(PeersRecord::upgradeFigures);
        if (trial instanceof ObjectNode fields) {
            fields.putIfAbsent("warmup", fields.nullNode());
        }
    }

    private static void upgradeFigures(final JsonNode figures) {
        upgradeLoad(figures.at("/load"));
        if (figures instanceof ObjectNode fields) {
            fields.putIfAbsent("compilerShare", fields.nullNode());
            fields.putIfAbsent("facts", fields.objectNode());
            fields.putIfAbsent("collection", fields.nullNode());
            fields.putIfAbsent("nodeBytes", fields.numberNode(0));
        }
    }

    private static void upgradeLoad(final JsonNode load) {
        if (load instanceof ObjectNode fields) {
            fields.putIfAbsent("logMegabytes", fields.numberNode(0));
            fields.putIfAbsent("delayMs", fields.numberNode(0));
            fields.putIfAbsent("store", fields.nullNode());
            fields.putIfAbsent("event", fields.nullNode());
            fields.putIfAbsent("groupCase", fields.nullNode());
        }
    }

    /** Returns the name of a trial's system for a reader. Beside hosts with many groups, "Balsa" means those hosts. */
    public String title(final PeerTrial trial) {
        return plan.hasRaftGroups() && trial.system().equals(plan.balsa()) ? "RaftNode" : trial.title();
    }

    /** Returns one line for each system that was warmed up: its times to full speed, and the highest share of its compilers. */
    public List<String> warmups() {
        final Map<String, StringJoiner> times = new TreeMap<>();
        final Map<String, Double> shares = new HashMap<>();
        for (final PeerTrial trial : trials) {
            final WarmupRecord warmup = trial.warmup();
            if (warmup != null) {
                times.computeIfAbsent(title(trial), first -> new StringJoiner(", "))
                        .add(
                                warmup.fullSpeedSeconds() == null
                                        ? "not settled after %.0f s".formatted(warmup.seconds())
                                        : "%.0f s".formatted(warmup.fullSpeedSeconds()));
            }
            trial.loads().stream()
                    .flatMap(load -> Stream.ofNullable(load.compilerShare()))
                    .forEach(share -> shares.merge(title(trial), share, Math::max));
        }
        final List<String> lines = new ArrayList<>();
        times.forEach((title, rounds) -> lines.add(title + ": time to full speed: " + rounds
                + (shares.containsKey(title)
                        ? "; compiler: up to " + Format.share(shares.get(title)) + " of a load"
                        : "")));
        return lines;
    }

    /** Returns one line for each system and closed loop in which fewer than half of the requested commands were outstanding. */
    public List<String> unreachedLoads() {
        final Map<String, Double> reached = new TreeMap<>();
        for (final PeerTrial trial : trials) {
            for (final LoadFigures figures : trial.loads()) {
                final LatencySummary latency = figures.latency();
                if (latency == null
                        || figures.failure() != null
                        || !figures.load().hasLatencies()) {
                    continue;
                }
                // Little's law.
                final double outstanding = figures.commandsPerSecond() * latency.meanNs() / 1e9;
                if (outstanding < figures.load().ownOutstanding() / 2.0) {
                    reached.merge(title(trial) + ": " + figures.load().words(), outstanding, Math::max);
                }
            }
        }
        final List<String> lines = new ArrayList<>();
        reached.forEach((load, count) ->
                lines.add("%s: the clients kept only %,.0f outstanding; raise --clients".formatted(load, count)));
        return lines;
    }

    /** Returns one line for each failure of a system or a load. */
    public List<String> failures() {
        return trials.stream()
                .flatMap(trial -> Stream.concat(
                                Stream.ofNullable(trial.failure()),
                                trial.loads().stream()
                                        .filter(load -> load.failure() != null)
                                        .map(LoadFigures::words))
                        .map(failure -> "failed: " + trial.system() + ": " + failure))
                .distinct()
                .toList();
    }

    /** A system without results, and the reason. */
    public record Missing(String system, String reason) {}

    /** Returns the systems that have run a load in at least one round. */
    public List<String> measured() {
        return trials.stream()
                .filter(trial -> !trial.loads().isEmpty())
                .map(PeerTrial::system)
                .distinct()
                .toList();
    }

    /** Returns the systems that could not be built, and those that failed in every round. */
    public List<Missing> withoutFigures() {
        final List<Missing> all = new ArrayList<>(missing);
        for (final String system : plan.systems()) {
            final List<PeerTrial> turns = trials.stream()
                    .filter(trial -> trial.system().equals(system))
                    .toList();
            if (!turns.isEmpty()
                    && turns.stream().allMatch(trial -> trial.loads().isEmpty())) {
                all.add(new Missing(system, String.valueOf(turns.get(0).failure())));
            }
        }
        return all;
    }
}
