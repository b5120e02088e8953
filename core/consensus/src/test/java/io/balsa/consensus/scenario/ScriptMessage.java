package io.balsa.consensus.scenario;

import java.util.List;

/**
 * A message in flight, with its text and its effect on the receiver.
 *
 * @param type name in the scripts
 * @param from sender
 * @param to receiver; equal to the sender for a message that a write is done
 * @param answers whether the receiver ignores it if the sender is not a member
 * @param text may have several lines
 */
record ScriptMessage(String type, int from, int to, boolean answers, String text, Delivery delivery) {
    /** Delivers a message to the receiver's core. */
    interface Delivery {
        /** Returns an error, or an empty text if there is none. */
        String to(ScenarioNode receiver);
    }

    boolean isLocal() {
        return from == to;
    }

    @Override
    public String toString() {
        return text;
    }

    /** Returns the start of a message's text. */
    static Text text(final String type, final int from, final int to, final long term) {
        return new Text(type, from, to, term);
    }

    /** Returns the text of a message: type and term, then the fields of its kind. */
    static final class Text {
        private final String type;
        private final int from;
        private final int to;
        private final StringBuilder out = new StringBuilder();
        private long logTerm;
        private long logIndex;
        private final StringBuilder tail = new StringBuilder();

        private Text(final String type, final int from, final int to, final long term) {
            this.type = type;
            this.from = from;
            this.to = to;
            out.append(Integer.toHexString(from)).append("->").append(Integer.toHexString(to));
            out.append(' ').append(type).append(" Term:").append(term);
        }

        Text log(final long term, final long index) {
            logTerm = term;
            logIndex = index;
            return this;
        }

        Text rejectedIf(final boolean rejected, final long hint) {
            if (rejected) {
                tail.append(" Rejected (Hint: ").append(hint).append(')');
            }
            return this;
        }

        Text commit(final long index) {
            if (index != 0) {
                tail.append(" Commit:").append(index);
            }
            return this;
        }

        Text entries(final List<Entry> entries) {
            tail.append(list(entries));
            return this;
        }

        Text snapshot(final AppliedState snapshot) {
            tail.append("\n  Snapshot: ").append(snapshot);
            return this;
        }

        ScriptMessage request(final Delivery delivery) {
            return build(false, delivery);
        }

        ScriptMessage answer(final Delivery delivery) {
            return build(true, delivery);
        }

        private ScriptMessage build(final boolean answers, final Delivery delivery) {
            out.append(" Log:").append(logTerm).append('/').append(logIndex).append(tail);
            return new ScriptMessage(type, from, to, answers, out.toString(), delivery);
        }
    }

    /** Returns the text for the entries of a message; several entries are on separate lines. */
    static String list(final List<Entry> entries) {
        if (entries.isEmpty()) {
            return "";
        }
        if (entries.size() == 1) {
            return " Entries:[" + entries.get(0) + "]";
        }
        final StringBuilder out = new StringBuilder(" Entries:[");
        entries.forEach(entry -> out.append("\n  ").append(entry));
        return out.append("\n]").toString();
    }
}
