package io.balsa.apply;

import io.balsa.apply.progress.ApplyProgress;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.VersionEntryDecoder;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.UnknownVersionException;

/**
 * The active command version. Only log entries change it, so it changes at the same index on all replicas.
 *
 * <p>Threading: the apply thread. Errors: {@link UnknownVersionException} if the state machine does not support the active version.
 */
final class CommandVersion {
    private final int newest;
    private final ApplyProgress progress;

    /** @param newest newest version that the state machine can apply */
    CommandVersion(final int newest, final ApplyProgress progress) {
        if (newest < 0 || newest > StateMachine.MAX_COMMAND_VERSION) {
            throw new IllegalArgumentException("the state machine returns an invalid command version: version=" + newest
                    + "; return a version from 0 to " + StateMachine.MAX_COMMAND_VERSION);
        }
        this.newest = newest;
        this.progress = progress;
    }

    int inForce() {
        return progress.commandVersion();
    }

    /**
     * Activates the command version that the cursor's entry contains. Ignores a version that is not higher than the active one, because a
     * leader may write the same entry twice.
     */
    void onEntry(final LogCursor cursor) {
        PayloadLength.check(cursor, VersionEntryDecoder.BLOCK_LENGTH);
        final int version = new VersionEntryDecoder()
                .wrapAndApplyHeader(cursor.buffer(), cursor.payloadOffset(), new MessageHeaderDecoder())
                .commandVersion();
        check(version);
        progress.commandVersion(Math.max(inForce(), version));
    }

    /** Activates the command version that is stored in a loaded snapshot. */
    void restore(final int version) {
        check(version);
        progress.commandVersion(version);
    }

    private void check(final int version) {
        if (version > newest) {
            throw new UnknownVersionException("the state machine is too old: active command version=" + version
                    + ", newest supported version=" + newest);
        }
    }
}
