package io.balsa.kv.store;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.store.page.FrozenMemory;
import java.util.List;

/**
 * A snapshot of a {@link RevisionStore}, which another thread can read while the store changes; see {@link FrozenTree}.
 *
 * @param isPlain whether the store contains only keys, values and versions, like a store in Balsa's first releases, which had no revisions
 * @param pages the pages with the history that the store still keeps
 */
record FrozenStore(
        boolean isPlain,
        long revision,
        long compactedRevision,
        long firstRecorded,
        HistoryLimits limits,
        FrozenTree current,
        FrozenTree leases,
        FrozenTree system,
        List<ChangePage> pages,
        FrozenMemory memory) {}
