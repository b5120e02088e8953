package io.balsa.bench.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.probe.StallProbe;
import io.balsa.compare.result.Schema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results that a run has collected so far.
 *
 * @param startedAt start time in UTC, in ISO 8601 format
 * @param missing requested systems that could not be built
 * @param probes measurements of the disk and the loopback network, before the first trial and after the last
 * @param stalls how long the machine paused threads that were ready to run, measured before the first trial; null in runs of older versions
 * @param trials the trials, in order of time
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
                fields.at("/plan/loads").forEach(PeersRecord::upgradeLoad);
                fields.at("/trials").forEach(trial -> trial.at("/loads").forEach(PeersRecord::upgradeFigures));
            });

    private static void upgradeFigures(final JsonNode figures) {
        upgradeLoad(figures.at("/load"));
        if (figures instanceof ObjectNode fields) {
            fields.putIfAbsent("nodeBytes", fields.numberNode(0));
        }
    }

    private static void upgradeLoad(final JsonNode load) {
        if (load instanceof ObjectNode fields) {
            fields.putIfAbsent("logMegabytes", fields.numberNode(0));
            fields.putIfAbsent("store", fields.nullNode());
        }
    }

    /** A system without results, and the reason. */
    public record Missing(String system, String reason) {}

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
