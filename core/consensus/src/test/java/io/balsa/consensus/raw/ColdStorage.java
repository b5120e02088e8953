package io.balsa.consensus.raw;

import io.balsa.consensus.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A view of a storage that has not loaded some entries. The test ends the fetches. */
final class ColdStorage implements Storage {
    final List<EntryFetch> open = new ArrayList<>();
    Predicate<EntryFetch> isCold = fetch -> false;
    private final MemoryStorage disk;

    ColdStorage(final MemoryStorage disk) {
        this.disk = disk;
    }

    @Override
    public @Nullable List<Entry> tryEntries(final EntryFetch fetch) {
        if (isCold.test(fetch)) {
            open.add(fetch);
            return null;
        }
        return disk.tryEntries(fetch);
    }

    /** Returns what a thread that reads the disk now would get. */
    List<Entry> load(final EntryFetch fetch) {
        return fetch.untilIndexExclusive() > disk.lastIndex() + 1 ? List.of() : disk.tryEntries(fetch);
    }

    @Override
    public List<Entry> entries(final long fromIndex, final long untilIndexExclusive, final long maxBytes) {
        return disk.entries(fromIndex, untilIndexExclusive, maxBytes);
    }

    @Override
    public HardState hardState() {
        return disk.hardState();
    }

    @Override
    public long appliedIndex() {
        return disk.appliedIndex();
    }

    @Override
    public Membership membership() {
        return disk.membership();
    }

    @Override
    public long firstIndex() {
        return disk.firstIndex();
    }

    @Override
    public long lastIndex() {
        return disk.lastIndex();
    }

    @Override
    public long term(final long index) {
        return disk.term(index);
    }

    @Override
    public @Nullable Snapshot snapshot(final long minIndex) {
        return disk.snapshot(minIndex);
    }

    @Override
    public @Nullable Snapshot snapshot(final long minIndex, final long receiverId) {
        return disk.snapshot(minIndex, receiverId);
    }
}
