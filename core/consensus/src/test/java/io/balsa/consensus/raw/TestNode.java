package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A node with its storage and a state machine that keeps a hash of all entries. Writes and entries wait until the test lets them proceed. */
final class TestNode {
    final RaftConfig config;
    final MemoryStorage storage;
    final ColdStorage cold;
    final Queue<Ready> unwritten = new ArrayDeque<>();
    final Queue<Ready> unapplied = new ArrayDeque<>();
    private final Function<Storage, RawNode> factory;
    Predicate<Entry> rejects = entry -> false;
    RawNode raw;
    Membership members;
    long appliedIndex;
    long hash;
    private boolean hasRequestedSnapshot;

    TestNode(final RaftConfig config, final Membership firstMembers) {
        this(storage -> new RawNode(config, storage), firstMembers);
    }

    TestNode(final Function<Storage, RawNode> factory, final Membership firstMembers) {
        this.factory = factory;
        storage = new MemoryStorage(firstMembers);
        cold = new ColdStorage(storage);
        restart();
        config = raw.status().config();
    }

    long id() {
        return raw.idOf(config.nodeId());
    }

    void requestSnapshot() {
        raw.requestSnapshot();
        hasRequestedSnapshot = true;
    }

    void restart() {
        unwritten.clear();
        unapplied.clear();
        raw = factory.apply(cold);
        members = storage.membership();
        appliedIndex = 0;
        hash = 0;
        load(storage.snapshot(1));
    }

    private void load(final @Nullable Snapshot snapshot) {
        if (snapshot != null) {
            assertThat(snapshot.index()).isGreaterThan(hasRequestedSnapshot ? appliedIndex - 1 : appliedIndex);
            members = snapshot.membership();
            appliedIndex = snapshot.index();
            hash = ByteBuffer.wrap(snapshot.data()).getLong();
        }
    }

    Ready take() {
        final Ready ready = raw.ready();
        unwritten.add(ready);
        unapplied.add(ready);
        raw.advanceAsync(ready);
        return ready;
    }

    void write() {
        final Ready ready = unwritten.remove();
        storage.save(ready);
        raw.onPersisted(ready.number());
    }

    void endFetch(final int position) {
        final EntryFetch fetch = cold.open.remove(position);
        raw.onEntriesFetched(fetch, cold.load(fetch));
    }

    boolean mayApply() {
        final Ready next = unapplied.peek();
        return next != null && (next.snapshot() == null || !unwritten.contains(next));
    }

    void apply(final Consumer<Entry> afterEach) {
        final Ready ready = unapplied.remove();
        load(ready.snapshot());
        for (final Entry entry : ready.committedEntries()) {
            assertThat(entry.index()).isEqualTo(++appliedIndex);
            if (entry.confChange() != null && rejects.test(entry)) {
                raw.rejectConfChange(entry);
            } else if (entry.confChange() != null) {
                members = raw.applyConfChange(entry);
            }
            hash = 31 * hash + Objects.hash(entry, members);
            afterEach.accept(entry);
        }
        raw.onApplied(appliedIndex);
    }

    void compact() {
        if (appliedIndex > storage.appliedIndex()) {
            final Snapshot snapshot = raw.createSnapshot(
                    appliedIndex, ByteBuffer.allocate(Long.BYTES).putLong(hash).array());
            assertThat(snapshot.term()).isEqualTo(storage.term(appliedIndex));
            storage.saveSnapshot(snapshot);
            assertThat(storage.membership()).isEqualTo(members);
            storage.compact(appliedIndex);
        }
    }

    /** Does all work, and returns its batches. */
    List<Ready> work() {
        final List<Ready> batches = new ArrayList<>();
        while (raw.hasReady()) {
            batches.add(take());
            write();
            apply(entry -> {});
        }
        return batches;
    }

    /** Does all work, and returns its messages. */
    List<Message> sent() {
        return work().stream().flatMap(ready -> ready.messages().stream()).toList();
    }

    @Override
    public String toString() {
        final RaftStatus status = raw.status();
        return "\n" + id() + ": " + status.role() + " term=" + status.term() + " promotable=" + status.isPromotable()
                + " last=" + status.lastIndex() + "/" + status.lastTerm() + " commit=" + status.commitIndex()
                + " applied=" + appliedIndex + " " + members;
    }
}
