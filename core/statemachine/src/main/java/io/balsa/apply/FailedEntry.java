package io.balsa.apply;

import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.log.LogCursor;
import io.balsa.monitoring.Callbacks;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.UnknownVersionException;

/** Creates the exception that stops a node when an entry cannot be applied. */
final class FailedEntry {
    /** Message for a node that stops at an entry of a newer version: the reason, and what to do. */
    private static final String TOO_OLD =
            "it would misread the commands that follow. Start it with the release that the other nodes run";

    private static final String WOULD_DIFFER =
            "its state may be partly changed. If the node continued, its state would differ from that of"
                    + " the other nodes. Remove the cause and start the node again; it continues with the same entry";

    private static final String NO_MEMORY =
            "its state may be partly changed. Give the node more memory and start it again;"
                    + " it continues with the same entry";

    private static final String WRONG_ROLE = "it cannot run with this node id";

    private static final String HALF_REPLACED = "its state is only partly replaced by the snapshot. ";

    private FailedEntry() {}

    /** Returns the reason why the node stops, and what to do. */
    static String advice(final Throwable cause) {
        if (cause instanceof WrongRoleException) {
            return WRONG_ROLE;
        }
        return cause instanceof OutOfMemoryError ? NO_MEMORY : WOULD_DIFFER;
    }

    /** Returns the reason why the node stops while it loads a snapshot, and what to do. */
    static String adviceOnSnapshot(final Throwable cause) {
        return HALF_REPLACED
                + (cause instanceof OutOfMemoryError
                        ? "Give the node more memory and start it again; it loads the same snapshot"
                        : "Start the node again with an undamaged snapshot that the state machine can read");
    }

    /** Returns the exception that stops the node. */
    static ApplyException exception(final String what, final String usualReason, final Throwable cause) {
        final String why = cause instanceof UnknownVersionException ? TOO_OLD : usualReason;
        return new ApplyException(what + ", cause=" + Callbacks.textOf(cause) + "; the node stops: " + why, cause);
    }

    /** Describes the entry at the position of the cursor. */
    static String text(final LogCursor cursor) {
        final String entry = "entry could not be applied: index=" + cursor.index() + ", term=" + cursor.term()
                + ", type=" + EntryType.name(cursor.type());
        final int headLength = MessageHeaderDecoder.ENCODED_LENGTH + CommandEntryDecoder.BLOCK_LENGTH;
        if (cursor.type() != EntryType.COMMAND || cursor.payloadLength() < headLength) {
            return entry;
        }
        final CommandEntryDecoder command = new CommandEntryDecoder()
                .wrap(
                        cursor.buffer(),
                        cursor.payloadOffset() + MessageHeaderDecoder.ENCODED_LENGTH,
                        CommandEntryDecoder.BLOCK_LENGTH,
                        CommandEntryDecoder.SCHEMA_VERSION);
        return entry + ", sessionId=" + command.sessionId() + ", sequence=" + command.sequence();
    }
}
