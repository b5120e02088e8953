package io.balsa.testkit;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.EntryFetch;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.consensus.raw.Storage;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A storage that replays a journal, with one planted mistake or none. The file has the numbers of the writes, which stay in memory. */
final class JournalStorage implements Storage, Closeable {
    /** How the storage differs from the plain one, and a part of the message that reports it; empty if the difference is allowed. */
    enum Trait {
        PLAIN(""),
        KEEPS_TWO_COMPACTED_ENTRIES(""),
        KEEPS_COMPACTED_ENTRIES_AFTER_RESTART(""),
        SKIPS_WRITES_WITHOUT_SYNC(""),
        RETURNS_ONE_ENTRY_AT_A_TIME(""),
        RAISES_COMMIT_TO_SNAPSHOT(""),
        PREPARES_SNAPSHOT_ON_REQUEST(""),
        FETCHES_IN_BACKGROUND(""),

        LOSES_VOTE_AT_RESTART("the vote is wrong"),
        SKIPS_CHANGE_OF_VOTE_ALONE("the vote is wrong"),
        KEEPS_VOTE_IN_NEW_TERM("the vote is wrong"),
        SKIPS_CHANGE_OF_COMMIT_ALONE("a commit index with mustSync is lost"),
        COMMITS_WHOLE_LOG("the commit index is above"),
        STORES_TERM_AS_INT("the term of the hard state is wrong"),
        STORES_VOTE_AS_INT("the vote is wrong"),
        LOSES_HARD_STATE_AT_COMPACTION("the term of the hard state is wrong"),
        FLUSHES_ONLY_AT_CLOSE("crash: open the files"),
        OVERWRITES_JOURNAL_AFTER_RESTART("close, and open again"),
        KEEPS_SUFFIX_IN_MEMORY("new entries cut the old suffix"),
        KEEPS_SUFFIX_AFTER_RESTART("new entries cut the old suffix"),
        PREFERS_ENTRY_OF_HIGHER_TERM("lastIndex() is too high"),
        KEEPS_LOG_AFTER_SNAPSHOT("a received snapshot replaces the whole log"),
        IGNORES_SNAPSHOT_AT_APPLIED_INDEX("lacks the data of the newest snapshot"),
        STORES_SNAPSHOT_AFTER_ENTRIES("the end of the log is lost"),
        COMPACTS_WHOLE_LOG("the end of the log is lost"),
        COMPACTS_ONE_TOO_MANY("lost entries that no snapshot contains"),
        LOSES_TERM_OF_COMPACTED_ENTRY("is not the term before the first entry"),
        ENDS_EMPTY_LOG_AT_ZERO("lastIndex() is too low"),
        STARTS_LOG_AT_ZERO("firstIndex() is too low"),
        RETURNS_LIVE_VIEW("return a copy"),
        INCLUDES_END_OF_RANGE("the end is exclusive"),
        COUNTS_ONLY_DATA("exceeds the limit"),
        OMITS_LARGE_FIRST_ENTRY("must return the first entry"),
        SKIPS_DELETED_ENTRIES("must be empty from the deleted index"),
        THROWS_FOR_DELETED_ENTRIES("is a valid call, but has failed"),
        ANSWERS_EMPTY_UNTIL_LOADED("must return the first entry"),
        KEEPS_FETCHED_ENTRIES_AFTER_A_WRITE("EntryFetch[receiverId=2"),
        SORTS_KEYS_AS_TEXT("with the wrong index"),
        STORES_LENGTH_AS_SHORT("with the wrong data"),
        DROPS_CONTEXT("with the wrong context, from byte 0"),
        DROPS_CONTEXT_OF_CHANGE("with the wrong context in its change"),
        DROPS_V1("with the wrong change of the members"),
        TAKES_EMPTY_CHANGE_FOR_COMMAND("with the wrong change of the members"),
        FLATTENS_JOINT_MEMBERSHIP("membership() does not return"),
        REPORTS_COMMIT_AS_APPLIED("appliedIndex() is not"),
        DROPS_DATA_OF_SNAPSHOT("lacks the data of the newest snapshot"),
        IGNORES_MIN_INDEX("although none has reached that index");

        final String report;

        Trait(final String report) {
            this.report = report;
        }
    }

    private final Trait trait;
    private final List<Consumer<JournalStorage>> writes;
    private final Membership firstMembers;
    private final Writer journal;
    private final NavigableMap<Long, Entry> log = new TreeMap<>();
    private final NavigableMap<Long, Entry> fetchedByIndex = new TreeMap<>();
    private HardState state = HardState.EMPTY;
    private Snapshot snapshot;
    private long baseIndex;
    private long baseTerm;
    private long preparedIndex;
    private boolean isReplaying = true;

    JournalStorage(
            final Trait trait,
            final List<Consumer<JournalStorage>> writes,
            final Path directory,
            final Membership firstMembers)
            throws IOException {
        this.trait = trait;
        this.writes = writes;
        this.firstMembers = firstMembers;
        final Path file = Files.createDirectories(directory.resolve("log")).resolve("journal");
        if (Files.exists(file)) {
            Files.readAllLines(file)
                    .forEach(line -> writes.get(Integer.parseInt(line)).accept(this));
        }
        isReplaying = false;
        journal = Files.newBufferedWriter(
                file, CREATE, trait == Trait.OVERWRITES_JOURNAL_AFTER_RESTART ? TRUNCATE_EXISTING : APPEND);
    }

    void save(final Ready ready) throws IOException {
        if (ready.mustSync() || trait != Trait.SKIPS_WRITES_WITHOUT_SYNC) {
            write(storage -> storage.applyBatch(ready));
        }
    }

    void compact(final Snapshot own) throws IOException {
        write(storage -> storage.applyCompaction(own));
    }

    private void write(final Consumer<JournalStorage> write) throws IOException {
        journal.write(writes.size() + "\n");
        if (trait != Trait.FLUSHES_ONLY_AT_CLOSE) {
            journal.flush();
        }
        writes.add(write);
        write.accept(this);
    }

    private void applyBatch(final Ready ready) {
        applySnapshot(ready.snapshot());
        for (final Entry entry : ready.entries()) {
            if (trait == Trait.PREFERS_ENTRY_OF_HIGHER_TERM
                    && log.getOrDefault(entry.index(), entry).term() > entry.term()) {
                continue;
            }
            if (trait != (isReplaying ? Trait.KEEPS_SUFFIX_AFTER_RESTART : Trait.KEEPS_SUFFIX_IN_MEMORY)) {
                log.tailMap(entry.index()).clear();
            }
            log.put(entry.index(), isReplaying ? replayed(entry) : entry);
        }
        if (trait == Trait.STORES_SNAPSHOT_AFTER_ENTRIES) {
            applySnapshot(ready.snapshot());
        }
        if (ready.hardState() != null) {
            state = isReplaying ? replayed(ready.hardState()) : ready.hardState();
        }
    }

    private void applySnapshot(final Snapshot received) {
        if (received != null
                && (trait != Trait.IGNORES_SNAPSHOT_AT_APPLIED_INDEX || received.index() > appliedIndex())) {
            snapshot = received;
            baseIndex = received.index();
            baseTerm = received.term();
            (trait == Trait.KEEPS_LOG_AFTER_SNAPSHOT ? log.headMap(baseIndex, true) : log).clear();
        }
    }

    private void applyCompaction(final Snapshot own) {
        final long index = switch (trait) {
            case KEEPS_TWO_COMPACTED_ENTRIES -> Math.max(baseIndex, own.index() - 2);
            case KEEPS_COMPACTED_ENTRIES_AFTER_RESTART -> isReplaying ? baseIndex : own.index();
            case COMPACTS_ONE_TOO_MANY -> Math.min(lastIndex(), own.index() + 1);
            default -> own.index();
        };
        snapshot = own;
        baseTerm = isReplaying && trait == Trait.LOSES_TERM_OF_COMPACTED_ENTRY ? 0 : term(index);
        baseIndex = index;
        (trait == Trait.COMPACTS_WHOLE_LOG ? log : log.headMap(index, true)).clear();
        if (isReplaying && trait == Trait.LOSES_HARD_STATE_AT_COMPACTION) {
            state = HardState.EMPTY;
        }
    }

    private HardState replayed(final HardState next) {
        return switch (trait) {
            case LOSES_VOTE_AT_RESTART -> new HardState(next.term(), 0, next.commit());
            case SKIPS_CHANGE_OF_VOTE_ALONE ->
                next.term() == state.term() && next.commit() == state.commit() ? state : next;
            case SKIPS_CHANGE_OF_COMMIT_ALONE ->
                next.term() == state.term() && next.voteId() == state.voteId() ? state : next;
            case KEEPS_VOTE_IN_NEW_TERM ->
                next.voteId() == 0 ? new HardState(next.term(), state.voteId(), next.commit()) : next;
            case STORES_TERM_AS_INT -> new HardState((int) next.term(), next.voteId(), next.commit());
            case STORES_VOTE_AS_INT -> new HardState(next.term(), next.voteId() & Integer.MAX_VALUE, next.commit());
            default -> next;
        };
    }

    private Entry replayed(final Entry entry) {
        return new Entry(
                entry.index(),
                entry.term(),
                trait == Trait.STORES_LENGTH_AS_SHORT
                        ? Arrays.copyOf(entry.data(), entry.data().length & 0xFFFF)
                        : entry.data(),
                trait == Trait.DROPS_CONTEXT ? new byte[0] : entry.context(),
                entry.confChange() == null ? null : replayed(entry.confChange()));
    }

    private ConfChange replayed(final ConfChange change) {
        return switch (trait) {
            case DROPS_CONTEXT_OF_CHANGE -> new ConfChange(change.change(), new byte[0], change.isV1(), change.id());
            case DROPS_V1 -> ConfChange.of(change.change(), change.context());
            case TAKES_EMPTY_CHANGE_FOR_COMMAND -> change.change().leavesJoint() ? null : change;
            default -> change;
        };
    }

    @Override
    public HardState hardState() {
        return switch (trait) {
            case RAISES_COMMIT_TO_SNAPSHOT ->
                new HardState(state.term(), state.voteId(), Math.max(state.commit(), appliedIndex()));
            case COMMITS_WHOLE_LOG -> new HardState(state.term(), state.voteId(), lastIndex());
            default -> state;
        };
    }

    @Override
    public long appliedIndex() {
        return Math.max(
                snapshot == null ? 0 : snapshot.index(), trait == Trait.REPORTS_COMMIT_AS_APPLIED ? state.commit() : 0);
    }

    @Override
    public Membership membership() {
        final Membership members = snapshot == null ? firstMembers : snapshot.membership();
        return trait == Trait.FLATTENS_JOINT_MEMBERSHIP && members.isJoint()
                ? MembershipChanger.leaveJoint(members)
                : members;
    }

    @Override
    public long firstIndex() {
        return trait == Trait.STARTS_LOG_AT_ZERO && lastIndex() == 0 ? 0 : baseIndex + 1;
    }

    @Override
    public long lastIndex() {
        return trait == Trait.ENDS_EMPTY_LOG_AT_ZERO && log.isEmpty() ? 0 : baseIndex + log.size();
    }

    @Override
    public long term(final long index) {
        return index == baseIndex ? baseTerm : log.get(index).term();
    }

    @Override
    public List<Entry> entries(final long from, final long until, final long maxBytes) {
        if (from <= baseIndex && trait == Trait.THROWS_FOR_DELETED_ENTRIES) {
            throw new IndexOutOfBoundsException(from);
        }
        if (from <= baseIndex && trait != Trait.SKIPS_DELETED_ENTRIES) {
            return List.of();
        }
        final List<Entry> found = new ArrayList<>();
        long bytes = 0;
        for (final Entry entry : log.subMap(from, true, until, trait == Trait.INCLUDES_END_OF_RANGE)
                .values()) {
            bytes += trait == Trait.COUNTS_ONLY_DATA ? entry.data().length : entry.sizeBytes();
            if (bytes > maxBytes && (!found.isEmpty() || trait == Trait.OMITS_LARGE_FIRST_ENTRY)) {
                break;
            }
            found.add(entry);
        }
        return switch (trait) {
            case RETURNS_ONE_ENTRY_AT_A_TIME -> found.subList(0, 1);
            case SORTS_KEYS_AS_TEXT ->
                found.stream()
                        .sorted(Comparator.comparing(entry -> "log/" + entry.index()))
                        .toList();
            case RETURNS_LIVE_VIEW -> view(from, found.size());
            default -> found;
        };
    }

    @Override
    public List<Entry> tryEntries(final EntryFetch fetch) {
        return switch (trait) {
            case FETCHES_IN_BACKGROUND, KEEPS_FETCHED_ENTRIES_AFTER_A_WRITE -> null;
            case ANSWERS_EMPTY_UNTIL_LOADED -> List.of();
            default -> Storage.super.tryEntries(fetch);
        };
    }

    List<Entry> load(final EntryFetch fetch) {
        final List<Entry> found = Storage.super.tryEntries(fetch);
        return trait == Trait.KEEPS_FETCHED_ENTRIES_AFTER_A_WRITE
                ? found.stream()
                        .map(entry -> fetchedByIndex.computeIfAbsent(entry.index(), _ -> entry))
                        .toList()
                : found;
    }

    private List<Entry> view(final long from, final int size) {
        return new AbstractList<>() {
            @Override
            public Entry get(final int offset) {
                return log.get(from + offset);
            }

            @Override
            public int size() {
                return size;
            }
        };
    }

    @Override
    public Snapshot snapshot(final long minIndex) {
        if (snapshot == null || (snapshot.index() < minIndex && trait != Trait.IGNORES_MIN_INDEX)) {
            return null;
        }
        if (trait == Trait.PREPARES_SNAPSHOT_ON_REQUEST && preparedIndex < minIndex) {
            preparedIndex = minIndex;
            return null;
        }
        return trait == Trait.DROPS_DATA_OF_SNAPSHOT
                ? new Snapshot(snapshot.index(), snapshot.term(), snapshot.membership(), new byte[0])
                : snapshot;
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
