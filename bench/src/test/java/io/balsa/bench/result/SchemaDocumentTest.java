package io.balsa.bench.result;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.election.ElectionRecord;
import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.tune.TrialRecord;
import io.balsa.bench.tune.TuningRecord;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.history.HistoryRecord;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the table of fields in the manual with the written records. With {@code -Dbalsa.accept=true}, it writes the table instead. */
class SchemaDocumentTest {
    private static final Path DOCUMENT = Path.of("../docs/internals/result-files.md");
    private static final String HEAD = "| record | fields |\n|---|---|\n";
    private static final List<Map.Entry<String, Class<?>>> FILES = List.of(
            Map.entry("run.json", RunRecord.class),
            Map.entry("stages.json", StagesRecord.class),
            Map.entry("env.json", Environment.class),
            Map.entry("comparison.json", ComparisonRecord.class),
            Map.entry("forks.ndjson", ForkRecord.class),
            Map.entry("tuning.json", TuningRecord.class),
            Map.entry("trials.ndjson", TrialRecord.class),
            Map.entry("peers.json", PeersRecord.class),
            Map.entry("history.ndjson", HistoryRecord.class),
            Map.entry("elections.json", ElectionRecord.class));

    private final StringBuilder table = new StringBuilder(HEAD);
    private final Set<Class<?>> listed = new HashSet<>();

    @Test
    void shouldNameEveryFieldAndEveryValueOfTheWrittenRecords() throws IOException {
        FILES.forEach(file -> addRows("**`" + file.getKey() + "`**: ", file.getValue()));
        final String page = Files.readString(DOCUMENT);
        final int start = page.indexOf(HEAD);
        final String filled = page.substring(0, start) + table + page.substring(page.indexOf("\n\n", start) + 1);
        if (Boolean.getBoolean("balsa.accept")) {
            Files.writeString(DOCUMENT, filled);
        }

        assertThat(DOCUMENT)
                .as("released fields must stay; to add new ones, use -Dbalsa.accept=true")
                .hasContent(filled);
    }

    /** Adds a record, and then the records within it. */
    private void addRows(final String prefix, final Class<?> type) {
        if (type.isRecord() && listed.add(type)) {
            final List<RecordComponent> fields = List.of(type.getRecordComponents());
            table.append("| " + prefix + "[" + nameOf(type) + "](../../" + sourceOf(type) + ") | ")
                    .append(fields.stream().map(SchemaDocumentTest::describe).collect(joining(", ", "", " |\n")));
            fields.forEach(field -> addRows("", elementOf(field.getGenericType())));
        }
    }

    private static String describe(final RecordComponent field) {
        final Class<?> type = elementOf(field.getGenericType());
        final String name = "`" + field.getName() + "`";
        if (type.isEnum()) {
            return name
                    + Stream.of(type.getEnumConstants())
                            .map(value -> ((Enum<?>) value).name())
                            .collect(joining(", ", " (", ")"));
        }
        return type.isRecord() ? name + " (" + nameOf(type) + ")" : name;
    }

    /** Returns the class of a value, or of the values in a list or a map. */
    private static Class<?> elementOf(final Type type) {
        if (type instanceof ParameterizedType container) {
            final Type[] arguments = container.getActualTypeArguments();
            return elementOf(arguments[arguments.length - 1]);
        }
        return (Class<?>) type;
    }

    private static String nameOf(final Class<?> type) {
        return type.getCanonicalName().substring(type.getPackageName().length() + 1);
    }

    private static String sourceOf(final Class<?> type) {
        return Stream.of("bench", "bench/rig", "compare")
                .map(module -> module + "/src/main/java/"
                        + type.getNestHost().getName().replace('.', '/') + ".java")
                .filter(source -> Files.exists(Path.of("..", source)))
                .findFirst()
                .orElseThrow();
    }
}
