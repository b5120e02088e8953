package io.balsa.compare.scores;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads what JMH writes with {@code -rf json}. */
final class JmhJson {
    private JmhJson() {}

    /** Returns the scores of one array of results, or of several arrays in a row. */
    static List<Score> read(final Reader text) throws IOException {
        final List<Score> scores = new ArrayList<>();
        try (JsonParser parser = new ObjectMapper().createParser(text)) {
            while (parser.nextToken() != null) {
                if (parser.isExpectedStartObjectToken()) {
                    add(parser.readValueAsTree(), scores);
                }
            }
        }
        return scores;
    }

    private static void add(final JsonNode result, final List<Score> scores) {
        final JsonNode primary = result.path("primaryMetric");
        if (!primary.has("score") || !result.path("benchmark").isTextual()) {
            return;
        }
        final Map<String, String> parameters = new TreeMap<>();
        result.path("params")
                .properties()
                .forEach(each -> parameters.put(each.getKey(), each.getValue().asText()));
        final Score.Run run = new Score.Run(
                result.path("benchmark").asText(),
                parameters,
                result.path("mode").asText(),
                result.path("threads").asInt(),
                Math.max(1, result.path("forks").asInt()),
                result.path("measurementBatchSize").asInt(),
                result.path("jdkVersion").asText());
        final Map<String, Score> byMetric = new LinkedHashMap<>();
        byMetric.put("", score(run, "", primary));
        // In other modes, the percentiles describe iterations and not operations.
        if (run.mode().equals("sample")) {
            primary.path("scorePercentiles")
                    .properties()
                    .forEach(each -> byMetric.computeIfAbsent(
                            "p" + each.getKey().replaceFirst("\\.0$", ""),
                            name -> new Score(
                                    run,
                                    name,
                                    each.getValue().asDouble(Double.NaN),
                                    Double.NaN,
                                    primary.path("scoreUnit").asText(),
                                    0)));
        }
        result.path("secondaryMetrics").properties().stream()
                .map(each -> score(run, each.getKey(), each.getValue()))
                .forEach(score -> byMetric.putIfAbsent(score.metric(), score));
        scores.addAll(byMetric.values());
    }

    private static Score score(final Score.Run run, final String label, final JsonNode metric) {
        final double value = metric.path("score").asDouble(Double.NaN);
        final double high = metric.path("scoreConfidence").path(1).asDouble(Double.NaN);
        return Score.of(
                run,
                label,
                value,
                metric.path("scoreError").asDouble(high - value),
                metric.path("scoreUnit").asText(),
                0);
    }
}
