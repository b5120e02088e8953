package io.balsa.bench.jmh;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.MemoryStorage;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.RawNode;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import java.util.stream.IntStream;

/** {@link RawNode}s with their logs in memory, on one thread. Node 1 is the leader. Messages are passed as objects. */
final class RawGroup {
    private static final int ENTRIES_PER_SNAPSHOT = 4_096;

    private final RawNode[] nodes;
    private final MemoryStorage[] storages;
    private final Membership members;
    private long appliedBytes;
    private long compactedIndex;

    RawGroup(final int size) {
        members = Membership.ofVoters(IntStream.rangeClosed(1, size).toArray());
        nodes = new RawNode[size];
        storages = new MemoryStorage[size];
        for (int i = 0; i < size; i++) {
            storages[i] = new MemoryStorage(members);
            nodes[i] = new RawNode(RaftConfig.builder(i + 1).build(), storages[i]);
        }
        leader().campaign();
        settle();
    }

    RawNode leader() {
        return nodes[0];
    }

    /** Works until all nodes have applied all entries. Returns the bytes that they have applied so far. */
    long settle() {
        for (boolean isBusy = true; isBusy; ) {
            isBusy = false;
            for (int i = 0; i < nodes.length; i++) {
                while (nodes[i].hasReady()) {
                    work(nodes[i], storages[i]);
                    isBusy = true;
                }
            }
        }
        final long index = leader().status().lastIndex();
        if (index >= compactedIndex + ENTRIES_PER_SNAPSHOT) {
            // A node that has not applied this index fails at its next call.
            compactedIndex = index;
            for (final MemoryStorage storage : storages) {
                storage.saveSnapshot(new Snapshot(index, storage.term(index), members, new byte[0]));
                storage.compact(index);
            }
        }
        return appliedBytes;
    }

    private void work(final RawNode node, final MemoryStorage storage) {
        final Ready ready = node.ready();
        for (final Message message : ready.messages()) {
            nodes[message.to() - 1].step(message);
        }
        storage.save(ready);
        for (final Entry entry : ready.committedEntries()) {
            appliedBytes += entry.data().length;
        }
        node.advance(ready);
    }
}
