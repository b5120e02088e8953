package io.balsa.etcd.flags;

import io.balsa.kv.tools.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** Reads the flags of an etcd member from the places where operators keep them. The results have names without leading dashes. */
final class EtcdFlags {
    private static final String PREFIX = "ETCD_";
    /** A line for a shell or for systemd. They disagree about a second assignment in the line, so it does not match. */
    private static final Pattern VARIABLE = Pattern.compile(
            "(?:export\\s+)?(\\w+)\\s*=(?:\\s*\"([^\"]*)\"|\\s*'([^']*)'|(?![^#]*\\sETCD_\\w+=)([^\"']*?))(?:\\s+#.*)?");

    private EtcdFlags() {}

    /** Reads a command line. The name of the program may come first. */
    static Map<String, String> ofArguments(final List<String> words) {
        final Map<String, String> flags = new TreeMap<>();
        String open = null;
        for (final String word : words) {
            if (word.matches("(?s)--?[a-z].*")) {
                final String[] parts = word.replaceFirst("--?", "").split("=", 2);
                flags.put(parts[0], parts.length == 1 ? "true" : parts[1]);
                open = parts.length == 1 ? parts[0] : null;
            } else if (open != null) {
                flags.put(open, word);
                open = null;
            } else if (!flags.isEmpty() || !word.endsWith("etcd")) {
                throw new IllegalArgumentException("not a flag of etcd: found=" + word + "; write --NAME=VALUE");
            }
        }
        return flags;
    }

    static Map<String, String> ofVariables(final Map<String, String> variables) {
        final Map<String, String> flags = new TreeMap<>();
        variables.forEach((name, value) -> {
            if (name.startsWith(PREFIX)) {
                flags.put(
                        name.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-'), value);
            }
        });
        return flags;
    }

    /** Reads etcd's YAML file, a file with variables, or the manifest of a pod. */
    static Map<String, String> ofFile(final Path file) {
        try {
            final List<String> lines = SettingsFile.lines(file).stream()
                    .filter(line -> !line.startsWith(";"))
                    .toList();
            if (lines.isEmpty() || VARIABLE.matcher(lines.get(0)).lookingAt()) {
                return ofLines(file, lines);
            }
            if (new Yaml(new SafeConstructor(new LoaderOptions())).load(SettingsFile.text(file))
                    instanceof Map<?, ?> yaml) {
                return yaml.get("spec") instanceof Map<?, ?> pod ? ofPod(file, pod) : ofYaml("", yaml);
            }
            throw unreadable(file, "it has no names with values", null);
        } catch (final IOException | YAMLException e) {
            throw unreadable(file, e.toString().replaceAll("\\s+", " "), e);
        }
    }

    private static Map<String, String> ofLines(final Path file, final List<String> lines) {
        final Map<String, String> variables = new HashMap<>();
        for (final String line :
                String.join("\n", lines).replace("\\\n", "").lines().toList()) {
            final Matcher parts = VARIABLE.matcher(line);
            if (!parts.matches()) {
                throw unreadable(file, "not NAME=VALUE: " + line, null);
            }
            variables.put(
                    parts.group(1),
                    parts.group(parts.group(2) != null ? 2 : parts.group(3) != null ? 3 : 4)
                            .strip());
        }
        final Map<String, String> flags = ofVariables(variables);
        // Debian's service passes this variable as flags.
        flags.putAll(
                ofArguments(Stream.of(variables.getOrDefault("DAEMON_ARGS", "").split(" ", -1))
                        .filter(word -> !word.isEmpty())
                        .toList()));
        return flags;
    }

    private static Map<String, String> ofYaml(final String prefix, final Map<?, ?> yaml) {
        final Map<String, String> flags = new TreeMap<>();
        yaml.forEach((name, value) -> {
            if (value instanceof Map<?, ?> section && String.valueOf(name).endsWith("-transport-security")) {
                flags.putAll(ofYaml(name.equals("peer-transport-security") ? "peer-" : "", section));
            } else if (value != null) {
                flags.put(prefix + name, value instanceof List<?> ? String.join(",", texts(value)) : value.toString());
            }
        });
        return flags;
    }

    private static Map<String, String> ofPod(final Path file, final Map<?, ?> pod) {
        for (final Object each : list(pod.get("containers"))) {
            if (each instanceof Map<?, ?> container
                    && String.valueOf(container.get("name")).startsWith("etcd")) {
                final Map<String, String> variables = new HashMap<>();
                for (final Object entry : list(container.get("env"))) {
                    if (entry instanceof Map<?, ?> variable) {
                        variables.put(
                                String.valueOf(variable.get("name")),
                                Objects.toString(variable.get("value"), "$(valueFrom)"));
                    }
                }
                final Map<String, String> flags = ofVariables(variables);
                flags.putAll(ofArguments(texts(container.get("command"))));
                flags.putAll(ofArguments(texts(container.get("args"))));
                return flags;
            }
        }
        throw unreadable(file, "it is not a pod with a container named etcd", null);
    }

    private static List<?> list(final @Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    private static List<String> texts(final @Nullable Object value) {
        return list(value).stream().map(Objects::toString).toList();
    }

    private static IllegalArgumentException unreadable(
            final Path file, final String reason, final @Nullable Exception cause) {
        return new IllegalArgumentException(
                "the settings of etcd cannot be read: file=" + file + ", reason=" + reason
                        + "; name etcd's YAML file, a file with ETCD_* variables, or the manifest of etcd's pod",
                cause);
    }
}
