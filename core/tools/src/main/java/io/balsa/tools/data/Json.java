package io.balsa.tools.data;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.backup.GroupSet;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DirectoryInspection;
import io.balsa.log.directory.HardStateSlot;
import io.balsa.log.directory.LogInspection;
import io.balsa.log.format.SegmentReport;
import io.balsa.log.format.SegmentReport.FoundDamage;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Formats the output of the tools as JSON. Later versions may add fields, but never rename or remove one.
 *
 * <p>Threading: stateless.
 */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    /** Returns an empty object. */
    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** Returns a JSON object as one line of text. */
    public static String line(final ObjectNode node) {
        try {
            return MAPPER.writeValueAsString(node);
        } catch (final JsonProcessingException e) {
            throw new IllegalStateException("a JSON object cannot be printed", e);
        }
    }

    /** Returns a report as a JSON object. */
    static ObjectNode of(final DataReport report) {
        final DirectoryInspection directory = report.directory();
        final ObjectNode node = of(directory.path(), report.problems(), directory.identity());
        final ArrayNode slots = node.putArray("hardState");
        for (final HardStateSlot slot : directory.hardState()) {
            if (slot == null) {
                slots.addNull();
            } else {
                slots.addObject()
                        .put("sequence", slot.sequence())
                        .put("term", slot.term())
                        .put("votedFor", slot.votedFor());
            }
        }
        node.put("mustCatchUpTo", directory.mustCatchUpTo());
        final ArrayNode snapshots = node.putArray("snapshots");
        report.snapshots().forEach(snapshot -> put(snapshots.addObject(), snapshot));
        put(node.putObject("log"), directory.log());
        return node;
    }

    static ObjectNode of(final Path folder, final GroupSet set) {
        final ObjectNode node = object().put("directory", folder.toString());
        final ArrayNode groups = node.putArray("groups");
        set.files().forEach((id, file) -> groups.add(of(file).put("group", id)));
        set.missingIds().forEach(node.putArray("missingGroups")::add);
        node.put("whole", set.gaps().isEmpty());
        return node;
    }

    static ObjectNode of(final SnapshotFile recovered, final LossList losses) {
        // Omit the members: the log replay does not track the membership, and a restore does not need it.
        final ObjectNode node = of(recovered).without("members");
        losses.put(node.putObject("mayBeLost"));
        return node;
    }

    /** Returns the fields that the reports of both formats have. */
    static ObjectNode of(final Path directory, final List<String> problems, final StorageIdentity identity) {
        final ObjectNode node = object().put("directory", directory.toString()).put("sound", problems.isEmpty());
        problems.forEach(node.putArray("problems")::add);
        putIdentity(node, identity);
        return node;
    }

    /** Returns the description of a snapshot as a JSON object. */
    static ObjectNode of(final SnapshotFile file) {
        final ObjectNode node = object();
        put(node, file);
        return node;
    }

    /** Returns the data directories of a cluster's nodes as a JSON object. */
    static ObjectNode of(final long clusterId, final Path folder, final Map<Integer, Path> dataDirectories) {
        final ObjectNode node = object();
        node.put("directory", folder.toString()).put("clusterId", clusterId);
        final ArrayNode nodes = node.putArray("nodes");
        dataDirectories.forEach(
                (nodeId, data) -> nodes.addObject().put("nodeId", nodeId).put("dataDirectory", data.toString()));
        return node;
    }

    private static void put(final ObjectNode node, final SnapshotFile file) {
        node.put("file", file.path().toString())
                .put("index", file.head().index())
                .put("term", file.head().term())
                .put("bytes", file.length())
                .put("members", file.head().membership().toString());
        putIdentity(node.putObject("writer"), file.head().writer());
    }

    private static void putIdentity(final ObjectNode node, final StorageIdentity identity) {
        node.put("clusterId", identity.clusterId())
                .put("nodeId", identity.nodeId())
                .put("incarnation", Long.toHexString(identity.incarnation()));
    }

    static void put(final ObjectNode node, final SnapshotReport report) {
        node.put("file", report.file().toString()).put("whole", report.isWhole());
        final SnapshotFile file = report.found();
        if (file != null) {
            put(node, file);
        }
    }

    static void put(final ObjectNode node, final LogInspection log) {
        node.put("markerWhole", log.manifestDamage() == null)
                .put("baseIndex", log.baseIndex())
                .put("baseTerm", log.baseTerm())
                .put("durableIndex", log.durableIndex());
        final ArrayNode segments = node.putArray("segments");
        for (final SegmentReport segment : log.segments()) {
            final ObjectNode one = segments.addObject();
            one.put("file", segment.file().toString())
                    .put("state", segment.state().name())
                    .put("firstIndex", segment.firstIndex())
                    .put("lastIndex", segment.lastIndex())
                    .put("firstTerm", segment.firstTerm())
                    .put("lastTerm", segment.lastTerm())
                    .put("usedBytes", segment.usedBytes())
                    .put("capacityBytes", segment.capacityBytes());
            final FoundDamage damage = segment.damage();
            if (damage != null) {
                one.putObject("damage")
                        .put("offset", damage.offset())
                        .put("expected", damage.expected())
                        .put("found", damage.found())
                        .put("repairable", damage.repairable());
            }
        }
    }
}
