package io.balsa.etcd.flags;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** A part of a YAML or JSON document. A missing part, or a part of another type, reads as empty. */
record YamlValue(@Nullable Object value) {
    static List<YamlValue> documents(final String text) {
        final List<YamlValue> documents = new ArrayList<>();
        try {
            // JSON may be indented with tabs, which YAML forbids.
            new Yaml(new SafeConstructor(new LoaderOptions()))
                    .loadAll(text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text)
                    .forEach(document -> documents.add(new YamlValue(document)));
        } catch (final RuntimeException e) {
            // The parser's message quotes the file, and so can contain a password.
            final String place = e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                    ? "line=" + (marked.getProblemMark().getLine() + 1) + ", column="
                            + (marked.getProblemMark().getColumn() + 1)
                    : "a value or character is invalid, or there are too many aliases";
            throw new IllegalArgumentException("neither YAML nor NAME=VALUE: " + place
                    + "; check the quotes, indent with spaces, and fill in templates");
        }
        return documents;
    }

    YamlValue at(final String... path) {
        Object found = value;
        for (final String name : path) {
            found = found instanceof Map<?, ?> map ? map.get(name) : null;
        }
        return new YamlValue(found);
    }

    boolean exists() {
        return value != null;
    }

    String text() {
        return text("");
    }

    String text(final String ifMissing) {
        if (value instanceof Map<?, ?> map && map.keySet().stream().anyMatch(Map.class::isInstance)) {
            // YAML reads the placeholder of a template as a map whose key is a map.
            return "{{...}}";
        }
        return value == null || value instanceof Map || value instanceof Iterable ? ifMissing : value.toString();
    }

    /** Returns the items of a list. A single value counts as a list with one item. */
    List<YamlValue> items() {
        if (value instanceof List<?> list) {
            return list.stream().map(YamlValue::new).toList();
        }
        return exists() ? List.of(this) : List.of();
    }

    List<String> texts() {
        return items().stream().map(YamlValue::text).toList();
    }

    Map<String, YamlValue> fields() {
        final Map<String, YamlValue> fields = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((name, each) -> {
                if (name instanceof String text) {
                    fields.put(text, new YamlValue(each));
                }
            });
        }
        return fields;
    }

    /** Reads a map, a list of {@code NAME=VALUE}, or a list of objects with {@code name} and {@code value}. */
    Map<String, String> pairs(final UnaryOperator<String> missingValue) {
        final Map<String, String> pairs = new LinkedHashMap<>();
        fields().forEach((name, each) -> pairs.put(name, each.text(missingValue.apply(name))));
        if (value instanceof List) {
            for (final YamlValue item : items()) {
                final String[] parts = item.at("name").text(item.text()).split("=", 2);
                // Kubernetes omits an empty value.
                final String missing = item.fields().size() == 1 ? "" : missingValue.apply(parts[0]);
                pairs.put(
                        parts[0],
                        parts.length == 2 ? parts[1] : item.at("value").text(missing));
            }
        }
        return pairs;
    }
}
