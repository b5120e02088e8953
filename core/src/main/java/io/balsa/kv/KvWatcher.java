package io.balsa.kv;

import java.util.List;

/** Receives the changes of a range. The calls come one after the other, from the thread of the {@link KvWatchHub}. They must not block. */
public interface KvWatcher {
    /**
     * Receives the next changes, in their order, in whole revisions. No change is left out or repeated.
     *
     * @param revision all changes up to this revision have been received, including those outside the range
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
     * Returns whether the watcher would accept changes now. If not, its older changes are not read until {@link KvWatch#resume}. This saves many
     * queries if many watchers are busy.
     */
    default boolean isReady() {
        return true;
    }
}
