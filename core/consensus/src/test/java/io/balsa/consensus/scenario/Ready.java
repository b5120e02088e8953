package io.balsa.consensus.scenario;

import java.util.List;

/**
 * The work of a node at one point in time.
 *
 * @param role leader and role; empty if unchanged
 * @param hardState state to store, or the previous one
 * @param hardStateChanged whether the state must be stored
 * @param mustSync whether the messages wait for the writes
 * @param readStates reads that can be served
 * @param entries entries to write
 * @param snapshots snapshot to install: none or one
 * @param committed entries to apply
 * @param sequence durable once everything is stored, 0 for none
 */
record Ready(
        String role,
        HardState hardState,
        boolean hardStateChanged,
        boolean mustSync,
        List<String> readStates,
        List<Entry> entries,
        List<AppliedState> snapshots,
        List<Entry> committed,
        List<ScriptMessage> messages,
        long sequence) {

    boolean isEmpty() {
        return role.isEmpty() && !writes() && readStates.isEmpty() && committed.isEmpty() && messages.isEmpty();
    }

    /** Returns whether anything must be stored. */
    boolean writes() {
        return hardStateChanged || !entries.isEmpty() || !snapshots.isEmpty() || sequence > 0;
    }

    /** Returns the description of this work. {@code threadMessages} are the messages to the node's own threads. */
    String describe(final List<String> threadMessages) {
        if (isEmpty()) {
            return "<empty Ready>";
        }
        final StringBuilder out = new StringBuilder();
        line(out, "Ready MustSync=" + mustSync + ":");
        if (!role.isEmpty()) {
            line(out, role);
        }
        if (hardStateChanged) {
            line(out, hardState);
        }
        if (!readStates.isEmpty()) {
            line(out, "ReadStates [" + String.join(" ", readStates) + "]");
        }
        section(out, "Entries:", entries);
        snapshots.forEach(snapshot -> line(out, "Snapshot " + snapshot));
        section(out, "CommittedEntries:", committed);
        if (!messages.isEmpty() || !threadMessages.isEmpty()) {
            line(out, "Messages:");
            messages.forEach(message -> line(out, message));
            threadMessages.forEach(message -> line(out, message));
        }
        return out.toString();
    }

    private static void section(final StringBuilder out, final String title, final List<Entry> entries) {
        if (!entries.isEmpty()) {
            line(out, title);
            entries.forEach(entry -> line(out, entry));
        }
    }

    private static void line(final StringBuilder out, final Object text) {
        out.append(text).append('\n');
    }
}
