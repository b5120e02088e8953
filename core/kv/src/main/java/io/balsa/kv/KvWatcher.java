package io.balsa.kv;

import java.util.List;

/** Receives the changes of a range. The calls come one after the other, from the thread of the {@link KvWatchHub}. They must not block. */
public interface KvWatcher {
    /**
     * Receives the next changes in order. Each call contains only whole revisions. No change is left out or repeated.
     *
     * @param revision the watcher now has all changes of its range up to this revision. It can be higher than the revision of the last
     *     change
     * @return false if the watcher cannot take the changes now. It gets them again after {@link KvWatch#resume}
     */
    boolean onChanges(List<KvChange> changes, long revision);

    /**
     * Called if the store has discarded changes before the watcher received them. The watch has ended.
     *
     * @param oldestRevision first revision whose changes are still known
     */
    void onCompacted(long oldestRevision);

    /**
     * Called after another method of this watcher has thrown. The exception is logged, and the watch has ended. To continue, start a new
     * watch after {@link KvWatch#revision}. The default does nothing.
     */
    default void onFailed(final Throwable thrown) {}

    /**
     * Returns whether the watcher would accept changes now. If the watcher is behind and not ready, the hub reads no changes for it until
     * {@link KvWatch#resume}. This avoids queries for changes that a busy watcher would refuse.
     */
    default boolean isReady() {
        return true;
    }
}
