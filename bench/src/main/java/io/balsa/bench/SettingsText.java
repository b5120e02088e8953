package io.balsa.bench;

import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.compare.report.TextTables;
import io.balsa.kv.tools.NodeProfile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Before a run starts, prints the effective settings of the run and of the nodes. The list includes the default values. */
final class SettingsText {
    private static final String INDENT = "    ";
    /** Key prefixes of the settings that only comparisons use. These settings are not printed. */
    private static final Set<String> OTHERS = Set.of("compare", "baseline");

    private SettingsText() {}

    /** Renders the settings of a run. Settings whose keys have the same first word share a line. */
    static String ofRun(final BenchSettings settings) {
        final Map<String, List<String>> parts = new LinkedHashMap<>();
        settings.values().forEach((key, value) -> {
            final int dot = key.indexOf('.');
            final String part = dot < 0 ? key : key.substring(0, dot);
            parts.computeIfAbsent(part, none -> new ArrayList<>())
                    .add(dot < 0 ? value : key.substring(dot + 1) + "=" + value);
        });
        parts.keySet().removeAll(OTHERS);
        final int longest =
                parts.keySet().stream().mapToInt(String::length).max().orElse(0);
        final StringBuilder text = new StringBuilder("settings, defaults included:\n");
        parts.forEach((part, words) ->
                text.append(TextTables.wrapped(INDENT + part + " ".repeat(longest - part.length()) + INDENT, words)));
        return text.toString();
    }

    /** Renders the settings of the nodes and the flags of their JVMs. */
    static String ofNodes(final NodeProfile nodes) {
        final List<String> settings = new ArrayList<>();
        Profile.effectiveSettings(nodes).forEach((key, value) -> settings.add(key + "=" + value));
        return "node settings, defaults included:\n"
                + TextTables.wrapped(INDENT, settings)
                + "flags of each node's JVM:\n"
                + TextTables.wrapped(INDENT, nodes.jvmArguments());
    }
}
