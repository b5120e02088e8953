package inmemory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.MemoryStorage;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.RawNode;
import io.balsa.consensus.raw.Ready;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Five nodes in one thread replicate a list of words. Nodes 4 and 5 join as learners, and then replace 1 and 2. */
public final class FiveNodes {
    record Node(RawNode raft, MemoryStorage storage, List<String> words) {}

    final Map<Long, Node> nodes = new TreeMap<>();
    final Set<Long> stopped = new TreeSet<>();
    private final Queue<Message> network = new ArrayDeque<>();

    FiveNodes() {
        for (long id = 1; id <= 5; id++) {
            // Nodes that join later also start with the first members. The log brings them up to date.
            final MemoryStorage storage = new MemoryStorage(Membership.ofVoters(1, 2, 3));
            final RawNode raft = RawNode.builder(id).build(storage);
            nodes.put(id, new Node(raft, storage, new ArrayList<>()));
        }
    }

    /** Prints what node 3 knows after each step, and at the end the words of all nodes. */
    public static void main(final String[] args) {
        new FiveNodes().run();
    }

    void run() {
        // Any member takes proposals: a follower forwards them to its leader.
        final RawNode raft = nodes.get(3L).raft;
        nodes.get(1L).raft.campaign();
        settle("elected", raft);

        raft.propose("one".getBytes(UTF_8));
        raft.proposeConfChange(ConfChange.of(
                MembershipChange.builder().addLearner(4).addLearner(5).build()));
        settle("joined", raft);

        // Several operations form one joint change. This one removes the leader, so the others elect a new one.
        final MembershipChange.Builder swap = MembershipChange.builder();
        swap.addVoter(4).addVoter(5).remove(1).remove(2);
        raft.propose("two".getBytes(UTF_8));
        raft.proposeConfChange(ConfChange.of(swap.build()));
        settle("replaced", raft);

        // The others may need the vote of a removed node until they know of the removal. So ask the leader.
        final RawNode leader = nodes.get(raft.leaderId()).raft;
        for (final long id : List.of(1L, 2L)) {
            if (leader.mayStop(id)) {
                stopped.add(id);
                System.out.println("stopped node " + id);
            }
        }

        raft.propose("three".getBytes(UTF_8));
        settle("written", raft);
        nodes.forEach((id, node) -> System.out.println("node " + id + " has " + node.words));
    }

    /** Runs for several election timeouts. A real program ticks every 100 ms, and repeats proposals that get lost. */
    private void settle(final String step, final RawNode observer) {
        for (int tick = 0; tick < 100; tick++) {
            nodes.forEach((id, node) -> {
                if (!stopped.contains(id)) {
                    node.raft.tick();
                    handleReady(node);
                }
            });
            while (!network.isEmpty()) {
                final Message message = network.remove();
                if (!stopped.contains(message.toId())) {
                    final Node receiver = nodes.get(message.toId());
                    receiver.raft.step(message);
                    handleReady(receiver);
                }
            }
        }
        System.out.println(step + ": leader=" + observer.leaderId() + " " + observer.membership());
    }

    /** Sends, stores and applies. No node compacts its log, so no batch contains a snapshot. */
    private void handleReady(final Node node) {
        while (node.raft.hasReady()) {
            final Ready ready = node.raft.ready();
            network.addAll(ready.messages());
            node.storage.save(ready);
            for (final Entry entry : ready.committedEntries()) {
                if (entry.confChange() != null) {
                    node.raft.applyConfChange(entry);
                } else if (entry.data().length > 0) { // The first entry of each leader is empty.
                    node.words.add(new String(entry.data(), UTF_8));
                }
            }
            node.raft.advance(ready);
        }
    }
}
