package io.balsa.consensus.raw;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message between two nodes, with the fields of raft-rs. A transport needs only {@code toId} and {@code type}. It may lose, repeat and
 * reorder messages. {@link MessageType} says which fields each kind uses; the others are 0, empty or null.
 *
 * @param type the kind
 * @param fromId 64-bit id of the sender, except in {@link MessageType#TRANSFER_LEADER}
 * @param toId 64-bit id of the receiver
 * @param term term of the sender
 * @param index an index in the log
 * @param logTerm term of an entry
 * @param entries entries in the order of the log
 * @param commit a committed index
 * @param commitTerm term of the entry at {@code commit}, 0 if not known
 * @param snapshot a snapshot, or null
 * @param reject whether the answer is no
 * @param rejectHint highest index at which the logs might match
 * @param requestSnapshot minimum index of a requested snapshot
 * @param priority {@link RaftConfig#priority} of a candidate
 * @param context further bytes
 */
public record Message(
        MessageType type,
        long fromId,
        long toId,
        long term,
        long index,
        long logTerm,
        List<Entry> entries,
        long commit,
        long commitTerm,
        @Nullable Snapshot snapshot,
        boolean reject,
        long rejectHint,
        long requestSnapshot,
        int priority,
        byte[] context) {
    /** Copies the list. {@link RawNode#step} checks whether the fields make sense. */
    public Message {
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(context, "context");
        entries = EntrySlice.of(entries);
    }

    /** Creates a message with small ids. A negative one counts as 0, which no node has. */
    public Message(
            final MessageType type,
            final int from,
            final int to,
            final long term,
            final long index,
            final long logTerm,
            final List<Entry> entries,
            final long commit,
            final long commitTerm,
            final @Nullable Snapshot snapshot,
            final boolean reject,
            final long rejectHint,
            final long requestSnapshot,
            final int priority,
            final byte[] context) {
        this(
                type,
                Math.max(0L, from),
                Math.max(0L, to),
                term,
                index,
                logTerm,
                entries,
                commit,
                commitTerm,
                snapshot,
                reject,
                rejectHint,
                requestSnapshot,
                priority,
                context);
    }

    /** Returns {@link #fromId} in a group with small ids; see {@link Membership}. */
    public int from() {
        return Membership.smallId(fromId);
    }

    /** Returns {@link #toId} in a group with small ids; see {@link Membership}. */
    public int to() {
        return Membership.smallId(toId);
    }

    /** Returns a builder whose other fields are 0, empty or null. */
    public static Builder builder(final MessageType type) {
        return new Builder().type(type);
    }

    @Override
    public boolean equals(final @Nullable Object other) {
        return other instanceof Message that && fields().equals(that.fields());
    }

    @Override
    public int hashCode() {
        return fields().hashCode();
    }

    private List<@Nullable Object> fields() {
        return Arrays.asList(
                type,
                fromId,
                toId,
                term,
                index,
                logTerm,
                entries,
                commit,
                commitTerm,
                snapshot,
                reject,
                rejectHint,
                requestSnapshot,
                priority,
                ByteBuffer.wrap(context));
    }

    /** Returns one short line without payloads. */
    @Override
    public String toString() {
        return type + " " + Long.toUnsignedString(fromId) + "->" + Long.toUnsignedString(toId) + " term=" + term
                + field("index", index) + field("logTerm", logTerm)
                + field("entries", entries.size()) + field("commit", commit) + field("commitTerm", commitTerm)
                + (reject ? " reject" : "") + field("rejectHint", rejectHint)
                + field("requestSnapshot", requestSnapshot)
                + field("priority", priority) + field("contextBytes", context.length)
                + (snapshot == null ? "" : " " + snapshot);
    }

    private static String field(final String name, final long value) {
        return value == 0 ? "" : " " + name + "=" + value;
    }

    /** Builds a message, for example in a {@link MessageCodec}. */
    public static final class Builder {
        private MessageType type = MessageType.PROPOSE;
        private long from;
        private long to;
        private long term;
        private long index;
        private long logTerm;
        private List<Entry> entries = EntrySlice.EMPTY;
        private long commit;
        private long commitTerm;
        private @Nullable Snapshot snapshot;
        private boolean reject;
        private long rejectHint;
        private long requestSnapshot;
        private int priority;
        private byte[] context = Entry.NO_BYTES;

        private Builder() {}

        /** Sets {@link Message#type}. */
        public Builder type(final MessageType value) {
            type = value;
            return this;
        }

        /** Sets {@link Message#from}. A negative id counts as 0, which no node has. */
        public Builder from(final int value) {
            return from(Math.max(0L, value));
        }

        /** Sets {@link Message#fromId}. */
        public Builder from(final long value) {
            from = value;
            return this;
        }

        /** Sets {@link Message#to}. A negative id counts as 0, which no node has. */
        public Builder to(final int value) {
            return to(Math.max(0L, value));
        }

        /** Sets {@link Message#toId}. */
        public Builder to(final long value) {
            to = value;
            return this;
        }

        /** Sets {@link Message#term}. */
        public Builder term(final long value) {
            term = value;
            return this;
        }

        /** Sets {@link Message#index}. */
        public Builder index(final long value) {
            index = value;
            return this;
        }

        /** Sets {@link Message#logTerm}. */
        public Builder logTerm(final long value) {
            logTerm = value;
            return this;
        }

        /** Sets {@link Message#entries}. */
        public Builder entries(final List<Entry> value) {
            entries = value;
            return this;
        }

        /** Sets {@link Message#commit}. */
        public Builder commit(final long value) {
            commit = value;
            return this;
        }

        /** Sets {@link Message#commitTerm}. */
        public Builder commitTerm(final long value) {
            commitTerm = value;
            return this;
        }

        /** Sets {@link Message#snapshot}. */
        public Builder snapshot(final @Nullable Snapshot value) {
            snapshot = value;
            return this;
        }

        /** Sets {@link Message#reject}. */
        public Builder reject(final boolean value) {
            reject = value;
            return this;
        }

        /** Sets {@link Message#rejectHint}. */
        public Builder rejectHint(final long value) {
            rejectHint = value;
            return this;
        }

        /** Sets {@link Message#requestSnapshot}. */
        public Builder requestSnapshot(final long value) {
            requestSnapshot = value;
            return this;
        }

        /** Sets {@link Message#priority}. */
        public Builder priority(final int value) {
            priority = value;
            return this;
        }

        /** Sets {@link Message#context}. */
        public Builder context(final byte[] value) {
            context = value;
            return this;
        }

        /** Returns the message. */
        public Message build() {
            return new Message(
                    type,
                    from,
                    to,
                    term,
                    index,
                    logTerm,
                    entries,
                    commit,
                    commitTerm,
                    snapshot,
                    reject,
                    rejectHint,
                    requestSnapshot,
                    priority,
                    context);
        }
    }
}
