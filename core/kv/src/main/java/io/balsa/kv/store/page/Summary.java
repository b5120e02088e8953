package io.balsa.kv.store.page;

/**
 * The number of some entries, and the extremes of their revisions. The lowest mod revision is not included: a put can raise it, and would
 * have to search for the new one. The lowest create revision is a lower bound for it.
 *
 * <p>Threading: one owner.
 */
public final class Summary {
    private long count;
    private long minCreate;
    private long maxCreate;
    private long maxMod;

    public Summary() {}

    public void clear() {
        count = 0;
        minCreate = Long.MAX_VALUE;
        maxCreate = 0;
        maxMod = 0;
    }

    public void add(final long entries, final long leastCreate, final long mostCreate, final long mostMod) {
        count += entries;
        minCreate = Math.min(minCreate, leastCreate);
        maxCreate = Math.max(maxCreate, mostCreate);
        maxMod = Math.max(maxMod, mostMod);
    }

    /** Returns the number of entries. */
    public long count() {
        return count;
    }

    /** Returns the lowest create revision. */
    public long minCreate() {
        return minCreate;
    }

    /** Returns the highest create revision. */
    public long maxCreate() {
        return maxCreate;
    }

    /** Returns the highest mod revision. */
    public long maxMod() {
        return maxMod;
    }
}
