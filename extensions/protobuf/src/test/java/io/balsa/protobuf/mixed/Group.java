package io.balsa.protobuf.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Three nodes of each library, in lock step. In each tick, clients write and read on random nodes. */
final class Group {
    static final int SIZE = 6;

    private static final int STEPS_PER_TICK = 3;
    private static final int MAX_WAIT_TICKS = 1_000;

    final Random random;
    final History history = new History();
    final Network network;
    /** This node counts no ticks. As leader, it does not notice that it has lost its quorum. */
    int frozenId;

    boolean compacts = true;

    private final List<Peer> peers = new ArrayList<>();

    Group(final long seed, final GoProgram program) {
        random = new Random(seed);
        network = new Network(random, history, this::peer);
        for (int id = 1; id <= SIZE; id++) {
            final Machine machine = new Machine(id, history);
            peers.add(History.isBalsa(id) ? new BalsaPeer(machine, random) : new EtcdPeer(machine, random, program));
        }
    }

    Peer peer(final int id) {
        return peers.get(id - 1);
    }

    int anyId() {
        return random.nextInt(1, SIZE + 1);
    }

    void startAll() {
        peers.forEach(Peer::start);
    }

    /** Returns random bytes that start with the id of their proposer. */
    byte[] payload(final int proposerId) {
        final byte[] bytes = new byte[random.nextInt(4, 20)];
        random.nextBytes(bytes);
        bytes[0] = (byte) proposerId;
        return bytes;
    }

    void run(final int ticks) {
        for (int i = 0; i < ticks; i++) {
            for (int step = 0; step < STEPS_PER_TICK; step++) {
                peers.forEach(Peer::prepareWork);
                peers.forEach(this::work);
                network.deliverNext();
                request(anyId());
            }
            history.trace("tick");
            peers.stream().filter(peer -> peer.machine().id != frozenId).forEach(Peer::tick);
        }
    }

    void runUntil(final String goal, final BooleanSupplier isReached, final Runnable attempt) {
        for (int ticks = 0; !isReached.getAsBoolean(); ticks++) {
            assertThat(ticks).as("ticks until " + goal).isLessThan(MAX_WAIT_TICKS);
            attempt.run();
            run(1);
        }
    }

    /** Ends all faults, and waits until all members have applied new entries. */
    void heal() {
        frozenId = 0;
        network.separate();
        network.setFaultPercent(0);
        final long index = history.lastIndex() + 3;
        runUntil(
                "all members apply index " + index,
                () -> history.lastIndex() >= index
                        && Arrays.stream(history.members().memberIds())
                                .mapToInt(Ids::numberOf)
                                .allMatch(id -> peer(id).machine().appliedIndex >= index || refusesSnapshots(id)),
                () -> {});
    }

    /** etcd 3.4 refuses a snapshot in which it is only an outgoing voter. Such a node may lag until the joint membership ends. */
    private boolean refusesSnapshots(final int id) {
        final Membership members = history.members();
        return peer(id) instanceof EtcdPeer
                && members.isVoter(Ids.of(id))
                && Arrays.stream(members.voterIds()).noneMatch(voterId -> voterId == Ids.of(id));
    }

    private void request(final int id) {
        switch (random.nextInt(3)) {
            case 0 -> peer(id).propose(payload(id));
            case 1 -> peer(id).read(peer(id).machine().newRead());
            default -> {}
        }
    }

    private void work(final Peer peer) {
        final Machine machine = peer.machine();
        peer.work(bytes -> network.send(machine.id, bytes));
        if (compacts && machine.isAheadOfSnapshot() && random.nextInt(100) == 0) {
            peer.compact(Math.max(0, machine.appliedIndex - random.nextInt(10)));
        }
    }

    @Override
    public String toString() {
        return peers.stream().map(peer -> peer.machine() + "\n").collect(Collectors.joining()) + history.lastEvents();
    }
}
