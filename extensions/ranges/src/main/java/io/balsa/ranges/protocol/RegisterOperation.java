package io.balsa.ranges.protocol;

import java.util.EnumSet;
import java.util.Set;

/**
 * Begins each request to the register. The position of a constant is its code. An arrow leads to the answer. In {@linkplain Format format 2},
 * the id of the store follows each answer, and then the fields in brackets.
 */
public enum RegisterOperation {
    /** Query &rarr; the version of the last commit. */
    VERSION,

    /** Query: version, ids &rarr; the ids with a record at or below the version, [the version of each]. */
    COMMITTED,

    /** Query: key, or null for the end &rarr; the {@link Route}s around it, in order. */
    ROUTES,

    /**
     * Query: version, offset &rarr; the current version, some unfinished {@link Commit}s at or below the given one, and some open {@link Change}s,
     * [the number of pins, a list with the oldest {@link Pin}].
     */
    WORK,

    /** Query: group ids &rarr; those of ranges that were merged away. */
    ENDED,

    /**
     * Id, spans, ids to release, [id of the store, number of transactions] &rarr; the version of the last one, or {@link Commit#NONE} if the
     * attempt is too old, settled or of another store, [{@link Decision#keepBelow}].
     */
    COMMIT,

    /** Ids whose callers know the outcome, and whose locks are gone. Deletes their records. */
    RELEASE,

    /** Id &rarr; its version, {@link Commit#NONE} or {@link Commit#FORGOTTEN}. The attempt cannot commit afterwards. In format 3, {@link Decision#keepBelow} follows. */
    SETTLE,

    /** Id of a commit whose locks a keeper has finished. Only its version is kept, for its caller. */
    FINISHED,

    /** Nonce, whether a version follows, version, [client] &rarr; whether it is pinned, and the version. Without one, pins the current version. */
    PIN,

    /** Id of a pin. */
    UNPIN,

    /** &rarr; the horizon. It is a command, so that the register's time advances. */
    HORIZON,

    /** Group id, key &rarr; a list with the {@link Change}, or an empty one. */
    BEGIN_SPLIT,

    /** Group id, the start of its span &rarr; as for a split. */
    BEGIN_MERGE,

    /** Id of a change, whether it has happened. */
    END_CHANGE,

    /** Query: a list of ids, or an empty one for all &rarr; those {@link Pin}s that exist. A host of format 1 rejects it. */
    PINS,
    /**
     * {@link Restore}, and any request above. Its commit closes the store to the transactions and snapshots of all other clients, or opens it
     * again. Needs {@link Format#THIRD_COMMAND_VERSION}.
     */
    RESTORE;

    private static final RegisterOperation[] ALL = values();
    private static final Set<RegisterOperation> OF_CLIENTS = EnumSet.of(COMMIT, RELEASE, SETTLE, PIN, UNPIN);

    /** Returns whether a command that begins with this byte is only for keepers and operators. Transactions and snapshots need none of them. */
    public static boolean needsAdministrator(final byte code) {
        return code < 0 || code >= ALL.length || !OF_CLIENTS.contains(ALL[code]);
    }

    public static RegisterOperation read(final In in) {
        return in.code(ALL);
    }
}
