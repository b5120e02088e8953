package io.balsa.consensus.raw;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A group whose leader is node 1. All nodes have applied entry 1 of term 1. */
abstract class ThreeNodes {
    static final Membership MEMBERS = Membership.ofVoters(1, 2, 3);
    static final byte[] A = {'a'};
    static final byte[] B = {'b'};

    final TestNode leader = node(1);
    final TestNode follower = node(2);
    final TestNode third = node(3);
    final List<ReadState> reads = new ArrayList<>();

    ThreeNodes() {
        leader.raw.campaign();
        settle();
    }

    static TestNode node(final int id) {
        return new TestNode(RaftConfig.builder(id).build(), MEMBERS);
    }

    /** Returns a message from the leader to the follower. */
    static Message.Builder down(final MessageType type) {
        return Message.builder(type).from(1).to(2).term(1);
    }

    /** Returns a message from the follower to the leader. */
    static Message.Builder up(final MessageType type) {
        return Message.builder(type).from(2).to(1).term(1);
    }

    static ConfChange addLearner(final int id) {
        return ConfChange.of(MembershipChange.builder().addLearner(id).build());
    }

    final void settle() {
        settleWithout(message -> false);
    }

    /** Delivers messages until the group is idle, without ticks. Returns the messages that it has held back. */
    final List<Message> settleWithout(final Predicate<Message> isHeld) {
        final List<TestNode> nodes = List.of(leader, follower, third);
        final List<Message> held = new ArrayList<>();
        while (nodes.stream().anyMatch(node -> node.raw.hasReady())) {
            for (final Ready ready :
                    nodes.stream().flatMap(node -> node.work().stream()).toList()) {
                reads.addAll(ready.readStates());
                for (final Message message : ready.messages()) {
                    if (message.to() > nodes.size() || isHeld.test(message)) {
                        held.add(message);
                    } else {
                        nodes.get(message.to() - 1).raw.step(message);
                    }
                }
            }
        }
        return held;
    }
}
