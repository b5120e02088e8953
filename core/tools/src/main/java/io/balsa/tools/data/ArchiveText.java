package io.balsa.tools.data;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.archive.ArchiveReport;
import io.balsa.archive.ArchiveSpan;
import io.balsa.log.state.Origin;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Describes what {@code scripts/backup verify} has found in an archive. Threading: stateless. */
final class ArchiveText {
    private ArchiveText() {}

    /** Returns whether no folder has damage or a gap. */
    static boolean isWhole(final List<ArchiveReport> nodes) {
        return nodes.stream().allMatch(ArchiveText::isWhole);
    }

    private static boolean isWhole(final ArchiveReport node) {
        return node.problems().isEmpty();
    }

    static List<String> lines(final List<ArchiveReport> nodes) {
        final List<String> lines = new ArrayList<>();
        for (final ArchiveReport node : nodes) {
            lines.add(
                    (isWhole(node) ? "whole" : "incomplete") + ": archive=" + node.folder() + ", bytes=" + node.bytes()
                            + ", cluster=" + node.owner().clusterId() + ", origin="
                            + Origin.text(node.owner().origin()));
            node.spans().forEach(span -> lines.add("  covers " + span));
            node.problems().forEach(problem -> lines.add("  " + problem));
        }
        return lines;
    }

    static ObjectNode json(final List<ArchiveReport> nodes) {
        final ObjectNode all = Json.object().put("whole", isWhole(nodes));
        final ArrayNode folders = all.putArray("folders");
        for (final ArchiveReport node : nodes) {
            final ObjectNode folder = folders.addObject()
                    .put("directory", node.folder().toString())
                    .put("clusterId", node.owner().clusterId())
                    .put("origin", Origin.text(node.owner().origin()))
                    .put("bytes", node.bytes());
            final ArrayNode spans = folder.putArray("covers");
            node.spans().forEach(span -> put(spans.addObject(), span));
            final ArrayNode problems = folder.putArray("problems");
            node.problems().forEach(problems::add);
        }
        return all;
    }

    private static void put(final ObjectNode node, final ArchiveSpan span) {
        node.put("firstIndex", span.firstIndex())
                .put("lastIndex", span.lastIndex())
                .put("lastTerm", span.lastTerm());
        if (span.hasTimes()) {
            node.put("from", Instant.ofEpochMilli(span.fromMs()).toString())
                    .put("until", Instant.ofEpochMilli(span.untilMs()).toString());
        }
    }
}
