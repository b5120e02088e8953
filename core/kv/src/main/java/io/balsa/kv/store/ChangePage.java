package io.balsa.kv.store;

/** A summary of one page of the {@link ChangeLog}. With the summary, the store need not read the page itself. Threading: one thread. */
final class ChangePage {
    /** Number of the page in the {@link io.balsa.kv.store.page.PageArena}. */
    int id;
    /** Number of changes. */
    int count;
    /** Offset after the last change. */
    int end;
    /** Revision of the last change. */
    long lastRevision;
    /** Time of the last change in milliseconds since 1970, UTC. */
    long lastTimeMs;
    /** Length of the changes of all earlier pages in bytes, including the large values that these changes own. */
    long bytesBefore;
    /** Memory that all earlier pages and their large values have taken, in bytes. */
    long memoryBefore;
    /** Whether the page has changes that need cleanup before the page is freed: deletes, or changes that own a large value. */
    boolean needsVisit;
    /** Whether a change in the page is not the first one of its key. */
    boolean needsJumps;

    void open(final int pageId, final long bytesSoFar, final long memorySoFar) {
        id = pageId;
        count = 0;
        end = 0;
        lastRevision = 0;
        lastTimeMs = 0;
        bytesBefore = bytesSoFar;
        memoryBefore = memorySoFar;
        needsVisit = false;
        needsJumps = false;
    }

    /** Copies the fields that a snapshot needs. */
    ChangePage copy() {
        final ChangePage copy = new ChangePage();
        copy.id = id;
        copy.count = count;
        copy.end = end;
        copy.lastTimeMs = lastTimeMs;
        return copy;
    }
}
