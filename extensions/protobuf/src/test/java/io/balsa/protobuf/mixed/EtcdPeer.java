package io.balsa.protobuf.mixed;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.ReadState;
import io.balsa.protobuf.WireFormat;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A node of etcd's Raft. {@code nodes.go} is the other end. */
final class EtcdPeer implements Peer {
    private static final HexFormat HEX = HexFormat.of();

    private final Machine machine;
    private final Random random;
    private final GoProgram program;
    private final Set<ByteBuffer> ownReads = new HashSet<>();

    EtcdPeer(final Machine machine, final Random random, final GoProgram program) {
        this.machine = machine;
        this.random = random;
        this.program = program;
    }

    @Override
    public void found(final int voterCount) {
        call("found "
                + IntStream.rangeClosed(1, voterCount).mapToObj(Ids::textOf).collect(Collectors.joining(" ")));
    }

    /** Founds a group as etcd's {@code StartNode} does: the log starts with one change for each member. */
    void bootstrap(final List<Integer> voters) {
        call("bootstrap " + voters.stream().map(Ids::textOf).collect(Collectors.joining(" ")));
    }

    @Override
    public void start() {
        machine.onStart();
        call("start " + (random.nextBoolean() ? 100 : 10_000));
    }

    @Override
    public void tick() {
        call("tick " + random.nextInt(10, 20));
    }

    @Override
    public void step(final byte[] message) {
        call("step " + HEX.formatHex(message));
    }

    @Override
    public void propose(final byte[] data) {
        call("propose " + HEX.formatHex(data));
    }

    @Override
    public void propose(final ConfChange change) {
        call("change " + HEX.formatHex(WireFormat.RAFTPB.encodeEntry(Entry.of(0, 0, change))));
    }

    @Override
    public void read(final byte[] context) {
        ownReads.add(ByteBuffer.wrap(context));
        call("read " + HEX.formatHex(context));
    }

    @Override
    public void transfer(final int targetId) {
        call("transfer " + Ids.textOf(targetId));
    }

    @Override
    public void reportSnapshot(final int peerId, final boolean hasArrived) {
        call((hasArrived ? "snapshot-arrived " : "snapshot-lost ") + Ids.textOf(peerId));
    }

    @Override
    public void compact(final long index) {
        call("compact " + machine.appliedIndex + " " + HEX.formatHex(machine.snapshot()) + " " + index);
    }

    @Override
    public void prepareWork() {
        call("work");
    }

    @Override
    public void work(final Consumer<byte[]> network) {
        for (String line = program.readLine(); !line.equals("done"); line = program.readLine()) {
            final String[] words = line.split(" ", -1);
            switch (words[0]) {
                case "status" ->
                    machine.onStatus(Long.parseLong(words[1]), Ids.numberOf(Long.parseUnsignedLong(words[2])));
                case "send" -> network.accept(HEX.parseHex(words[1]));
                case "conflict" -> machine.onConflict();
                case "members" ->
                    machine.members = Membership.of(
                            ids(words[1]), ids(words[2]), ids(words[3]), ids(words[4]), Boolean.parseBoolean(words[5]));
                case "load" -> machine.load(Long.parseLong(words[1]), HEX.parseHex(words[2]));
                case "apply" -> machine.apply(WireFormat.RAFTPB.decodeEntry(HEX.parseHex(words[1])));
                case "read" -> onRead(new ReadState(Long.parseLong(words[1]), HEX.parseHex(words[2])));
                default -> throw program.failure(line);
            }
        }
        // A removed or demoted leader of etcd stays leader. It drops proposals or panics, so its owner must stop it.
        if (machine.isLeader() && !machine.members.isVoter(Ids.of(machine.id))) {
            start();
        }
    }

    @Override
    public Machine machine() {
        return machine;
    }

    /** A node of etcd 3.4 that forwards the read of another node also gets the answer. */
    private void onRead(final ReadState read) {
        if (ownReads.contains(ByteBuffer.wrap(read.context()))) {
            machine.onRead(read);
        }
    }

    private void call(final String command) {
        program.writeLine(Ids.textOf(machine.id) + " " + command);
    }

    private static long[] ids(final String list) {
        return Arrays.stream(list.split(","))
                .filter(id -> !id.isEmpty())
                .mapToLong(Long::parseUnsignedLong)
                .toArray();
    }
}
