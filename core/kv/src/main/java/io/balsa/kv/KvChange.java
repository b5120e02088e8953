package io.balsa.kv;

import org.jspecify.annotations.Nullable;

/**
 * A change of a key.
 *
 * @param isDelete whether the key was deleted
 * @param record the state of the key after the change. After a delete, the record has only the key and the revision of the delete. The
 *     value is truncated if both of these conditions hold: it does not fit into a response, and the same transaction later replaces or
 *     deletes it
 * @param previous the state of the key before the change; null if the key did not exist, or if that state was not requested or is
 *     no longer in the history. It is also null if all previous values of the transaction together need more than a sixteenth of
 *     the heap
 */
public record KvChange(
        boolean isDelete, KvRecord record, @Nullable KvRecord previous) {
    /** Returns the revision of the change. */
    public long revision() {
        return record.modRevision();
    }
}
