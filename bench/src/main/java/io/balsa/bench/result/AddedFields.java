package io.balsa.bench.result;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.bench.cluster.ClusterForm;
import java.util.List;

/**
 * Default values for fields that older versions did not write to {@code run.json}. Fields that every version writes have no
 * default. If such a field is missing, the file is damaged.
 */
final class AddedFields {
    private static final int NODES = 3;

    /** Older runs have no field {@code regressions}. In those runs, a problem whose text starts like this is a regression. */
    private static final String ALLOCATES = "a benchmark of the commit path allocates";

    private AddedFields() {}

    /** Adds the default value of each missing field. */
    static void fillIn(final ObjectNode run) {
        if (!run.has("cluster")) {
            run.putObject("cluster").put("form", ClusterForm.PROCESSES.name()).put("nodes", NODES);
        }
        if (run.get("cluster") instanceof ObjectNode cluster) {
            putNull(cluster, "warmup");
        }
        if (!run.has("regressions")) {
            fillInRegressions(run);
        }
        putNull(run, "knee");
        for (final JsonNode node : run.path("loads")) {
            if (node instanceof ObjectNode load) {
                fillInLoad(load);
            }
        }
        for (final JsonNode node : run.path("benchmarks")) {
            if (node instanceof ObjectNode benchmark) {
                List.of("cpuNsPerOp", "cpuPressure", "ioPressure", "steal").forEach(field -> putNull(benchmark, field));
            }
        }
    }

    private static void fillInRegressions(final ObjectNode run) {
        final ArrayNode regressions = run.putArray("regressions");
        for (final JsonNode problem : run.path("problems")) {
            if (problem.asText().startsWith(ALLOCATES)) {
                regressions.add(problem);
            }
        }
    }

    private static void fillInLoad(final ObjectNode load) {
        if (!load.has("arrivals")) {
            final boolean open =
                    LoadRecord.Kind.OPEN.name().equals(load.path("kind").asText());
            load.put("arrivals", open ? "CONSTANT" : null);
        }
        putNull(load, "arrivalSeed");
        putNull(load, "outcomes");
        if (load.get("outcomes") instanceof ObjectNode outcomes) {
            List.of("receivedEvents", "missedEvents").forEach(field -> outcomes.putIfAbsent(field, load.numberNode(0)));
        }
        load.putIfAbsent("aboveCapacity", load.booleanNode(false));
        load.withObjectProperty("waitsNs");
        if (!load.has("events")) {
            load.putArray("events");
        }
        if (load.get("numbers") instanceof ObjectNode numbers) {
            List.of("hiccup", "refusedShare", "othersShare", "compilerShare").forEach(field -> putNull(numbers, field));
            numbers.withObjectProperty("operations");
        }
    }

    private static void putNull(final ObjectNode node, final String field) {
        if (!node.has(field)) {
            node.putNull(field);
        }
    }
}
