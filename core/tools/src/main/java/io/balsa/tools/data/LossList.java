package io.balsa.tools.data;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.balsa.backup.OfflineBackup;
import io.balsa.backup.RemainingNode;
import io.balsa.backup.ReplayedState;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.PrintableText;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.statemachine.SessionSummary;
import io.balsa.tools.TextTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/**
 * Lists the entries and sessions that a recovered state may lack. The operator confirms this list.
 *
 * <p>Threading: one owner.
 */
final class LossList {
    private final OfflineBackup backup;
    private final long lastIndex;
    private final long timeMs;
    private final long limit;
    private final EntryText text;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandEntryDecoder command = new CommandEntryDecoder();

    /** The entries that the recovered state does not contain, up to the limit. {@code entryCount} also counts those beyond the limit. */
    private final List<Entry> entries = new ArrayList<>();

    private long entryCount;
    /** The sessions that are open in the recovered state or appear in later entries, by id. */
    private final SortedMap<Long, SessionSummary> sessions = new TreeMap<>();
    /** The number of commands that the recovered state does not contain, by the id of their session. */
    private final Map<Long, Long> leftOut = new HashMap<>();

    /** @param limit maximum number of entries to list */
    LossList(final EntryText text, final OfflineBackup backup, final ReplayedState state, final long limit) {
        this.text = text;
        this.backup = backup;
        this.limit = limit;
        lastIndex = state.lastIndex();
        timeMs = state.timeMs();
        state.sessions().forEach(session -> sessions.put(session.id(), session));
        backup.forEachLeftOut(state, this::onEntry);
    }

    private void onEntry(
            final long index,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        final int offset = frameOffset + EntryFrame.HEADER_LENGTH;
        if (entryCount++ < limit) {
            entries.add(
                    new Entry(index, term, EntryType.name(type), text.describe(type, buffer, offset, payloadLength)));
        }
        if (type == EntryType.SESSION_OPEN && payloadLength >= SessionOpenPayload.MIN_LENGTH) {
            final String user = SessionOpenPayload.owner(header.wrap(buffer, offset), payloadLength);
            sessions.put(index, new SessionSummary(index, Objects.requireNonNullElse(user, ""), 0));
        } else if (type == EntryType.COMMAND && payloadLength >= CommandFrame.ENTRY_HEAD_LENGTH) {
            final long sessionId =
                    command.wrapAndApplyHeader(buffer, offset, header).sessionId();
            sessions.putIfAbsent(sessionId, new SessionSummary(sessionId, "", 0));
            if (command.sequence() != CommandFrame.KEEP_ALIVE) {
                leftOut.merge(sessionId, 1L, Long::sum);
            }
        }
    }

    List<String> lines() {
        final List<String> lines = new ArrayList<>();
        for (final RemainingNode node : backup.nodes()) {
            lines.add("node " + node.identity().nodeId() + ": last index=" + node.lastIndex() + ", term="
                    + node.lastTerm() + (node.isWitness() ? ", a witness without data" : "") + ", dir="
                    + node.directory());
        }
        lines.add("The backup ends with entry " + lastIndex
                + (timeMs == 0 ? "" : ", at cluster time " + Instant.ofEpochMilli(timeMs)) + ".");
        lines.add("");
        lines.add("Entries that may be lost:");
        if (backup.lastIndex() > lastIndex) {
            lines.add("  " + range(lastIndex, backup.lastIndex()) + ": left out, as you requested");
        }
        if (backup.highestIndex() > backup.lastIndex()) {
            lines.add("  " + range(backup.lastIndex(), backup.highestIndex())
                    + ": these entries existed, but some or all are missing from"
                    + " these directories; if another directory still"
                    + " exists, add it to the command");
        }
        if (backup.nodes().stream().anyMatch(node -> node.isWitness() && node.lastTerm() > backup.lastTerm())) {
            lines.add("  all entries of terms after " + backup.lastTerm()
                    + ": only a witness has these entries, without their data;"
                    + " they may have replaced the last entries of this backup");
        }
        lines.add("  after " + backup.highestIndex()
                + ": entries that only other nodes had. If the given directories are undamaged"
                + " and belong to a majority of the voters, none of these entries was committed");
        addEntries(lines);
        addSessions(lines);
        return lines;
    }

    private static String range(final long afterIndex, final long untilIndex) {
        return (afterIndex + 1) + " to " + untilIndex;
    }

    private void addEntries(final List<String> lines) {
        if (entryCount == 0) {
            return;
        }
        final TextTable table = new TextTable(List.of("index", "term", "type", "payload"), Set.of("index", "term"));
        entries.forEach(entry -> table.add(
                List.of(Long.toString(entry.index()), Long.toString(entry.term()), entry.type(), entry.payload())));
        add(lines, "Of these entries, " + entryCount + " can still be read:", table);
        if (entryCount > entries.size()) {
            lines.add("  and " + (entryCount - entries.size()) + " more; list them all with --limit " + entryCount);
        }
    }

    private void addSessions(final List<String> lines) {
        if (sessions.isEmpty()) {
            lines.add("");
            lines.add(
                    "No session is open at the end of the backup. Clients that connected later may have lost commands.");
            return;
        }
        final List<String> headings = List.of("session", "user", "last sequence in the backup", "commands left out");
        final TextTable table = new TextTable(headings, Set.copyOf(headings));
        sessions.forEach((sessionId, session) -> table.add(List.of(
                sessionId.toString(),
                session.user().isEmpty() ? "-" : PrintableText.name(session.user()),
                Long.toString(session.lastSequence()),
                leftOut.getOrDefault(sessionId, 0L).toString())));
        add(lines, "Sessions that may have lost commands (sessions that only other nodes knew are not listed):", table);
    }

    private static void add(final List<String> lines, final String title, final TextTable table) {
        lines.add("");
        lines.add(title);
        table.lines().forEach(line -> lines.add("  " + line));
    }

    /** Adds the list of possible losses to a JSON object. */
    void put(final ObjectNode node) {
        node.put("afterIndex", lastIndex)
                .put("highestKnownIndex", backup.highestIndex())
                .put("readableCount", entryCount);
        final ArrayNode readable = node.putArray("readable");
        entries.forEach(entry -> readable.addObject()
                .put("index", entry.index())
                .put("term", entry.term())
                .put("type", entry.type())
                .put("payload", entry.payload()));
        final ArrayNode all = node.putArray("sessions");
        sessions.forEach((sessionId, session) -> all.addObject()
                .put("sessionId", sessionId)
                .put("user", session.user())
                .put("lastSequence", session.lastSequence())
                .put("commandsLeftOut", leftOut.getOrDefault(sessionId, 0L)));
    }

    private record Entry(long index, long term, String type, String payload) {}
}
