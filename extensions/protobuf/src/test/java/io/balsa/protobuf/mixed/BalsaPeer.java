package io.balsa.protobuf.mixed;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.HardState;
import io.balsa.consensus.raw.MemoryStorage;
import io.balsa.consensus.raw.RawNode;
import io.balsa.consensus.raw.RawNodeBuilder;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.RefusedException;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.protobuf.WireFormat;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.ResourceBundle;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A {@link RawNode} whose writes often complete later, so that a restart loses them. */
final class BalsaPeer implements Peer {
    private final Machine machine;
    private final Random random;
    private final MemoryStorage storage = new MemoryStorage(Membership.NONE);
    private final Queue<Ready> unsaved = new ArrayDeque<>();
    private RawNode node;

    BalsaPeer(final Machine machine, final Random random) {
        this.machine = machine;
        this.random = random;
    }

    @Override
    public void found(final int voterCount) {
        storage.applySnapshot(
                new Snapshot(1, 1, Membership.ofVoters(Ids.of(IntStream.rangeClosed(1, voterCount))), new byte[0]));
        storage.setHardState(new HardState(1, 0, 1));
    }

    @Override
    public void start() {
        final RawNodeBuilder builder =
                RawNode.builder(Ids.of(machine.id)).logger(new Trace()).raft(config -> config.seed(random.nextLong()));
        if (random.nextBoolean()) {
            builder.raft(config -> config.maxEntriesPerAppend(random.nextInt(4, 16))
                    .maxInflightAppends(random.nextInt(2, 8))
                    .eagerCommit(random.nextBoolean())
                    .quietStart(random.nextBoolean()));
        }
        unsaved.clear();
        node = builder.build(storage);
        machine.onStart();
        load(storage.snapshot(0));
    }

    @Override
    public void tick() {
        node.tick();
    }

    @Override
    public void step(final byte[] message) {
        node.step(WireFormat.RAFTPB.decode(message));
    }

    @Override
    public void propose(final byte[] data) {
        request(() -> node.propose(data));
    }

    @Override
    public void propose(final ConfChange change) {
        request(() -> node.proposeConfChange(change));
    }

    @Override
    public void read(final byte[] context) {
        request(() -> node.readIndex(context));
    }

    @Override
    public void transfer(final int targetId) {
        request(() -> node.transferLeader(Ids.of(targetId)));
    }

    @Override
    public void reportSnapshot(final int peerId, final boolean hasArrived) {
        node.reportSnapshot(Ids.of(peerId), hasArrived);
    }

    @Override
    public void compact(final long index) {
        storage.saveSnapshot(new Snapshot(
                machine.appliedIndex, storage.term(machine.appliedIndex), machine.members, machine.snapshot()));
        storage.compact(index);
    }

    @Override
    public void work(final Consumer<byte[]> network) {
        while (!unsaved.isEmpty() && random.nextInt(4) > 0) {
            saveAndApply(unsaved.element());
            node.onPersisted(unsaved.remove().number());
        }
        while (node.hasReady()) {
            final Ready ready = node.ready();
            machine.onStatus(node.status().term(), Ids.numberOf(node.leaderId()));
            ready.messages().forEach(message -> network.accept(WireFormat.RAFTPB.encode(message)));
            ready.readStates().forEach(machine::onRead);
            if (unsaved.isEmpty() && random.nextBoolean()) {
                saveAndApply(ready);
                node.advance(ready);
            } else {
                unsaved.add(ready);
                node.advanceAsync(ready);
            }
        }
    }

    @Override
    public Machine machine() {
        return machine;
    }

    private void saveAndApply(final Ready ready) {
        if (ready.snapshot() == null
                && !ready.entries().isEmpty()
                && ready.entries().get(0).index() <= storage.lastIndex()) {
            machine.onConflict();
        }
        storage.save(ready);
        load(ready.snapshot());
        for (final Entry entry : ready.committedEntries()) {
            if (entry.confChange() != null) {
                machine.members = node.applyConfChange(entry);
            }
            machine.apply(entry);
        }
        node.onApplied(machine.appliedIndex);
    }

    private void load(final @Nullable Snapshot snapshot) {
        if (snapshot != null) {
            machine.members = snapshot.membership();
            machine.load(snapshot.index(), snapshot.data());
        }
    }

    private void request(final Runnable call) {
        try {
            call.run();
        } catch (final RefusedException e) {
            machine.trace(e.getMessage());
        }
    }

    /** Puts the log of the node into the trace of the run. */
    private final class Trace implements System.Logger {
        @Override
        public String getName() {
            return "trace";
        }

        @Override
        public boolean isLoggable(final Level level) {
            return true;
        }

        @Override
        public void log(final Level level, final ResourceBundle bundle, final String line, final Throwable thrown) {
            machine.trace(line);
        }

        @Override
        public void log(final Level level, final ResourceBundle bundle, final String line, final Object... values) {
            machine.trace(line);
        }
    }
}
