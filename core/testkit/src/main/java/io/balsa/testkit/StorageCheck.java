package io.balsa.testkit;

import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.EntryFetch;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.consensus.raw.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Compares one open {@link Storage} with the model, and throws an {@link AssertionError} for the first difference. */
final class StorageCheck {
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofSeconds(5);
    private static final int SHOWN_BYTES = 16;

    /** See {@link StorageContract#awaitFetch}. */
    @FunctionalInterface
    interface Loader {
        List<Entry> await(EntryFetch fetch) throws Exception;
    }

    private final Storage storage;
    private final Loader loader;
    private final StorageModel model;
    private List<Entry> earlierResult = List.of();
    private List<Entry> earlierCopy = List.of();

    StorageCheck(final Storage storage, final StorageModel model, final Loader loader) {
        this.loader = loader;
        this.storage = storage;
        this.model = model;
    }

    void run() {
        checkHardState();
        checkSnapshot();
        checkLog();
    }

    private void checkHardState() {
        final HardState found = call("hardState()", storage::hardState);
        equal("the term of the hard state is wrong", model.hardState().term(), found.term());
        equal(
                "the vote is wrong, so the node could vote twice in a term, or not at all",
                Long.toUnsignedString(model.hardState().voteId()),
                Long.toUnsignedString(found.voteId()));
        atLeast("a commit index with mustSync is lost", model.syncedCommit(), found.commit());
        atMost("the commit index is above the stored one", model.commitIndex(), found.commit());
    }

    private void checkSnapshot() {
        final Snapshot expected = model.snapshot();
        equal(
                "appliedIndex() is not the index of the newest snapshot",
                model.appliedIndex(),
                call("appliedIndex()", storage::appliedIndex));
        equal(
                "membership() does not return the members at appliedIndex()",
                expected == null ? StorageSamples.FIRST_MEMBERS : expected.membership(),
                call("membership()", storage::membership));
        if (expected != null) {
            for (final long minIndex : new long[] {expected.index(), 1}) {
                final Snapshot found = awaitSnapshot(minIndex);
                equalBytes(
                        "snapshot(" + minIndex + ") lacks the data of the newest snapshot",
                        expected.data(),
                        found.data());
                equal("snapshot(" + minIndex + ") is not the newest snapshot", expected, found);
            }
        }
        final long tooHigh = model.appliedIndex() + 1;
        equal(
                "snapshot(" + tooHigh + ") returns a snapshot although none has reached that index",
                null,
                snapshot(tooHigh).orElse(null));
    }

    /** A storage may prepare its snapshot in the background. */
    private Snapshot awaitSnapshot(final long minIndex) {
        final long startNs = System.nanoTime();
        Optional<Snapshot> found = snapshot(minIndex);
        while (found.isEmpty() && System.nanoTime() - startNs < SNAPSHOT_TIMEOUT.toNanos()) {
            LockSupport.parkNanos(100_000);
            found = snapshot(minIndex);
        }
        return found.orElseThrow(() -> difference(
                "snapshot(" + minIndex + ") returns nothing for " + SNAPSHOT_TIMEOUT.toSeconds()
                        + " s, so a follower cannot catch up",
                model.snapshot(),
                null));
    }

    private Optional<Snapshot> snapshot(final long minIndex) {
        return call("snapshot(" + minIndex + ")", () -> Optional.ofNullable(storage.snapshot(minIndex)));
    }

    private void checkLog() {
        final long first = call("firstIndex()", storage::firstIndex);
        final long last = call("lastIndex()", storage::lastIndex);
        atLeast(
                "firstIndex() is too low; the log starts at 1, or after a received snapshot",
                model.baseIndex() + 1,
                first);
        atMost(
                "firstIndex() is too high; the log has lost entries that no snapshot contains",
                model.appliedIndex() + 1,
                first);
        atLeast("lastIndex() is too low; the end of the log is lost", model.lastIndex(), last);
        atMost(
                "lastIndex() is too high; new entries cut the old suffix, and a received snapshot replaces the whole log",
                model.lastIndex(),
                last);
        checkTerm(first - 1, "the term before the first entry");
        for (long index = first; index <= last; index++) {
            checkTerm(index, "the term of the stored entry");
            checkEntries(index, index + 1, Long.MAX_VALUE);
        }
        if (first > 1) {
            equal(
                    "entries() must be empty from the deleted index " + (first - 1),
                    List.of(),
                    entries(first - 1, last + 1, Long.MAX_VALUE));
            equal(
                    "a fetch must be empty from the deleted index " + (first - 1),
                    List.of(),
                    fetched(new EntryFetch(2, model.hardState().term(), first - 1, last + 1, Long.MAX_VALUE)));
        }
        checkEarlierResult();
        if (first <= last) {
            checkLimits(first, last + 1);
            checkLimits((first + last) / 2, last + 1);
            checkFetches(first, last + 1);
            earlierResult = checkEntries(first, last + 1, Long.MAX_VALUE);
            earlierCopy = List.copyOf(earlierResult);
        }
    }

    private void checkTerm(final long index, final String meaning) {
        final String call = "term(" + index + ")";
        equal(call + " is not " + meaning, model.term(index), call(call, () -> storage.term(index)));
    }

    private void checkEarlierResult() {
        final String problem = "a write has changed a list that entries() returned earlier; return a copy";
        try {
            equal(problem, earlierCopy, new ArrayList<>(earlierResult));
        } catch (final RuntimeException e) {
            throw new AssertionError(problem, e);
        }
    }

    /** Tries the limits at which the first entries just fit, and just do not fit. */
    private void checkLimits(final long from, final long until) {
        checkEntries(from, until, 0);
        long bytes = 0;
        for (long index = from; index < Math.min(until, from + 4); index++) {
            bytes += model.entry(index).sizeBytes();
            checkEntries(from, until, bytes - 1);
            checkEntries(from, until, bytes);
        }
    }

    private List<Entry> checkEntries(final long from, final long until, final long maxBytes) {
        return checked(describe(from, until, maxBytes), entries(from, until, maxBytes), from, until, maxBytes);
    }

    /** The ranges repeat after each write, so a result that the storage has kept for too long shows. */
    private void checkFetches(final long first, final long end) {
        final long term = model.hardState().term();
        for (final EntryFetch fetch : List.of(
                new EntryFetch(2, term, first, end, Long.MAX_VALUE),
                new EntryFetch(3, term, first, end, model.entry(first).sizeBytes()),
                new EntryFetch(3, term, first, first + 1, Long.MAX_VALUE),
                new EntryFetch(EntryFetch.STATE_MACHINE, term, (first + end) / 2, end, Long.MAX_VALUE))) {
            checked(fetch.toString(), fetched(fetch), fetch.fromIndex(), fetch.untilIndexExclusive(), fetch.maxBytes());
        }
    }

    private List<Entry> fetched(final EntryFetch fetch) {
        return call("tryEntries(" + fetch + ")", () -> {
            final List<Entry> found = storage.tryEntries(fetch);
            return found == null ? loader.await(fetch) : found;
        });
    }

    private List<Entry> checked(
            final String call, final List<Entry> found, final long from, final long until, final long maxBytes) {
        atLeast(call + " must return the first entry, whatever its size", 1, found.size());
        atMost(call + " returns too many entries; the end is exclusive", until - from, found.size());
        long index = from;
        for (final Entry entry : found) {
            checkEntry(call, model.entry(index++), entry);
        }
        if (found.size() > 1) {
            atMost(
                    call + " exceeds the limit for the sum of Entry.sizeBytes()",
                    maxBytes,
                    found.stream().mapToLong(Entry::sizeBytes).sum());
        }
        return found;
    }

    private static void checkEntry(final String call, final Entry expected, final Entry found) {
        if (expected.equals(found)) {
            return;
        }
        final String problem = call + " returns entry " + expected.index() + " with the wrong ";
        equal(problem + "index", expected.index(), found.index());
        equal(problem + "term", expected.term(), found.term());
        equalBytes(problem + "data", expected.data(), found.data());
        equalBytes(problem + "context", expected.context(), found.context());
        if (expected.confChange() != null && found.confChange() != null) {
            equalBytes(
                    problem + "context in its change",
                    expected.confChange().context(),
                    found.confChange().context());
        }
        throw difference(problem + "change of the members", expected.confChange(), found.confChange());
    }

    private List<Entry> entries(final long from, final long until, final long maxBytes) {
        return call(describe(from, until, maxBytes), () -> storage.entries(from, until, maxBytes));
    }

    private static String describe(final long from, final long until, final long maxBytes) {
        return "entries(" + from + ", " + until + ", " + (maxBytes == Long.MAX_VALUE ? "Long.MAX_VALUE" : maxBytes)
                + ")";
    }

    private static <T> T call(final String call, final Callable<T> method) {
        try {
            return Objects.requireNonNull(method.call(), "the result is null");
        } catch (final Exception e) {
            throw new AssertionError(call + " is a valid call, but has failed: " + e, e);
        }
    }

    private static void equal(final String problem, final @Nullable Object expected, final @Nullable Object found) {
        if (!Objects.equals(expected, found)) {
            throw difference(problem, expected, found);
        }
    }

    private static void equalBytes(final String problem, final byte[] expected, final byte[] found) {
        final int offset = Arrays.mismatch(expected, found);
        if (offset >= 0) {
            throw difference(problem + ", from byte " + offset + " on", hex(expected, offset), hex(found, offset));
        }
    }

    private static String hex(final byte[] bytes, final int offset) {
        return "[" + HexFormat.of().formatHex(bytes, offset, Math.min(bytes.length, offset + SHOWN_BYTES)) + "] of "
                + bytes.length + " bytes";
    }

    private static void atLeast(final String problem, final long min, final long found) {
        if (found < min) {
            throw new AssertionError(problem + ": min=" + min + ", found=" + found);
        }
    }

    private static void atMost(final String problem, final long max, final long found) {
        if (found > max) {
            throw new AssertionError(problem + ": max=" + max + ", found=" + found);
        }
    }

    private static AssertionError difference(
            final String problem, final @Nullable Object expected, final @Nullable Object found) {
        return new AssertionError(problem + ": expected=" + expected + ", found=" + found);
    }
}
