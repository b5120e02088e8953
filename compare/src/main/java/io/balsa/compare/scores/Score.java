package io.balsa.compare.scores;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The score of a benchmark.
 *
 * @param forks number of JVMs in which it was measured
 * @param low lower end of JMH's confidence interval; {@code null} if there was only one iteration
 * @param high upper end
 * @param jdk version of the JDK
 */
record Score(double value, @Nullable Double low, @Nullable Double high, String unit, int forks, String jdk) {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /**
     * Reads a file that JMH wrote with {@code -rf json}.
     *
     * @return the scores in the order of the file; each key consists of the full name, the parameters and the mode
     * @throws IOException if the file contains no scores
     */
    static Map<String, Score> read(final Path file) throws IOException {
        final JsonNode runs;
        try {
            // Pass bytes, so that the parser detects UTF-16 and byte order marks. Some shells and editors write files
            // in these forms.
            runs = MAPPER.readTree(Files.readAllBytes(file));
        } catch (final NoSuchFileException e) {
            throw new IOException("no such file: " + file, e);
        } catch (final JacksonException e) {
            throw new IOException("not JSON: file=" + file + ", problem=" + e.getOriginalMessage(), e);
        }
        final Map<String, Score> scores = new LinkedHashMap<>();
        for (final JsonNode run : runs) {
            final JsonNode metric = run.path("primaryMetric");
            if (metric.path("score").isNumber() && run.path("benchmark").isTextual()) {
                scores.put(keyOf(run), of(run, metric));
            }
        }
        if (scores.isEmpty()) {
            throw new IOException("no JMH scores: file=" + file + "; write them with -rf json -rff FILE");
        }
        return scores;
    }

    private static Score of(final JsonNode run, final JsonNode metric) {
        final List<Double> range = new ArrayList<>();
        metric.path("scoreConfidence").forEach(end -> {
            if (end.isNumber()) {
                range.add(end.asDouble());
            }
        });
        final boolean isKnown = range.size() == 2;
        return new Score(
                metric.path("score").asDouble(),
                isKnown ? range.get(0) : null,
                isKnown ? range.get(1) : null,
                metric.path("scoreUnit").asText(),
                run.path("forks").asInt(),
                run.path("jdkVersion").asText());
    }

    private static String keyOf(final JsonNode run) {
        final Map<String, String> parameters = new TreeMap<>();
        run.path("params")
                .properties()
                .forEach(each -> parameters.put(each.getKey(), each.getValue().asText()));
        return run.path("benchmark").asText() + (parameters.isEmpty() ? "" : parameters) + " "
                + run.path("mode").asText();
    }

    /** Returns whether the intervals of two scores do not overlap; {@code false} if an interval is unknown. */
    boolean isApartFrom(final Score other) {
        return low != null
                && high != null
                && other.low != null
                && other.high != null
                && (low > other.high || high < other.low);
    }

    /** Returns whether the score is a time and not a rate. For a time, less is better. */
    boolean isTime() {
        return unit.endsWith("/op");
    }
}
