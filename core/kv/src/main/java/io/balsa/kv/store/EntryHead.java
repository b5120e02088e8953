package io.balsa.kv.store;

/**
 * The metadata of a key. {@link LeafEntry} defines how it is stored.
 *
 * <p>Threading: one owner, which uses the same object for all entries.
 */
final class EntryHead {
    /** Log index of the last change. */
    long version;
    /** Revision that created the key. */
    long createRevision;
    /** Revision of the last change. */
    long modRevision;
    /** Number of changes since the key was created. */
    long changeCount;
    /** Lease that the key is attached to, 0 for none. */
    long leaseId;
    /** Place of the last change in the {@link ChangeLog}, {@link ChangeLog#NONE} if that change was not recorded. */
    long change;

    /** Sets the fields for a record that was written before the store started to count revisions. */
    EntryHead first(final long newVersion) {
        plain(newVersion);
        createRevision = RevisionStore.FIRST_REVISION;
        modRevision = RevisionStore.FIRST_REVISION;
        changeCount = 1;
        return this;
    }

    /** Sets the fields for an entry in the tree of deleted keys. */
    EntryHead deleted(final long revision, final long place) {
        plain(RevisionStore.FIRST_REVISION);
        createRevision = revision;
        modRevision = revision;
        change = place;
        return this;
    }

    /** Sets the fields for an entry that has only a version, and no revisions or lease. */
    EntryHead plain(final long newVersion) {
        version = newVersion;
        createRevision = 0;
        modRevision = 0;
        changeCount = 0;
        leaseId = 0;
        change = ChangeLog.NONE;
        return this;
    }
}
