package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.Renumbering;
import io.balsa.statemachine.RestoreEpoch;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Raises the revision, the versions of keys and the ids of leases after a restore. Stored keys and leases keep their numbers.
 *
 * <p>Threading: the state machine's thread. Any thread may call {@link #isBlocked}.
 */
public final class KvRenumbering implements Renumbering {
    /** Key in the store's system map. Its version field is the last {@link RestoreEpoch} in which the numbers were raised. */
    private static final UnsafeBuffer EPOCH = new UnsafeBuffer("epoch".getBytes(US_ASCII));
    /** Key in the store's system map. Its version field is the distance of a version from its log index. */
    private static final UnsafeBuffer OFFSET = new UnsafeBuffer("offset".getBytes(US_ASCII));

    private final Supplier<RevisionStore> stores;
    private final Runnable publish;
    private volatile boolean isDue;
    private volatile int activeVersion;

    /**
     * @param stores returns the current store
     * @param publish shows the new revision to other threads
     */
    public KvRenumbering(final Supplier<RevisionStore> stores, final Runnable publish) {
        this.stores = stores;
        this.publish = publish;
    }

    /** Reads the offset of the versions from a store that was loaded. */
    public static void reload(final RevisionStore store) {
        store.offsetVersions(stored(store, OFFSET));
    }

    @Override
    public void onLoaded(final long index) {
        final RevisionStore store = stores.get();
        final long epoch = stored(store, EPOCH);
        // Older releases could add one number to both the index and the revision, and stored no epoch.
        isDue = RestoreEpoch.of(index) > (epoch > 0 ? epoch : store.revision() / RestoreEpoch.LENGTH);
    }

    void onVersion(final int version) {
        activeVersion = version;
    }

    @Override
    public boolean isDue() {
        return isDue;
    }

    /** Returns whether a write would repeat a revision, because not all members can raise the numbers. */
    public boolean isBlocked() {
        return isDue && activeVersion < sinceVersion();
    }

    @Override
    public int sinceVersion() {
        return KvRequestLayout.RENUMBERS_SINCE;
    }

    @Override
    public void run(final long index, final long timeMs) {
        final RevisionStore store = stores.get();
        final long first = RestoreEpoch.raised(store.revision(), timeMs);
        store.system().put(EPOCH, 0, EPOCH.capacity(), EPOCH, 0, 0, RestoreEpoch.of(index));
        store.system().put(OFFSET, 0, OFFSET.capacity(), OFFSET, 0, 0, first - index);
        reload(store);
        store.skipTo(first);
        isDue = false;
        publish.run();
    }

    private static long stored(final RevisionStore store, final UnsafeBuffer name) {
        return store.system().seek(name, 0, name.capacity()) ? store.system().version() : 0;
    }
}
