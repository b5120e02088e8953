package io.balsa.node.groups;

/** The failure of a replica with a {@link io.balsa.log.state.ConflictMark}. The status of the replica shows the name of this class. */
final class HistoryConflict extends IllegalStateException {
    HistoryConflict(final String message) {
        super(message);
    }
}
