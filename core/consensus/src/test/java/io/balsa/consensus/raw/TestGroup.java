package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Nodes from {@link RawNode#builder} on a network without delay. The first one leads, and all have applied entry 1. */
final class TestGroup {
    final Map<Long, TestNode> nodes = new LinkedHashMap<>();
    final List<Message> sent = new ArrayList<>();
    final RecordingLogger logger = new RecordingLogger();
    Predicate<Message> arrives = message -> true;

    private final Consumer<RawNodeBuilder> settings;
    private final Membership firstMembers;

    TestGroup() {
        this(settings -> {});
    }

    TestGroup(final Consumer<RawNodeBuilder> settings) {
        this(settings, 1, 2, 3);
    }

    TestGroup(final Consumer<RawNodeBuilder> settings, final long... voters) {
        this.settings = settings;
        firstMembers = Membership.ofVoters(voters);
        for (final long id : voters) {
            start(id);
        }
        raw(voters[0]).campaign();
        settle();
        assertThat(leaderId()).isEqualTo(voters[0]);
    }

    /** Starts a node with an empty storage. */
    TestNode start(final long id) {
        final RawNodeBuilder builder = RawNode.builder(id).logger(logger);
        settings.accept(builder);
        nodes.put(id, new TestNode(builder::build, firstMembers));
        return node(id);
    }

    TestNode node(final long id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    RawNode raw(final long id) {
        return node(id).raw;
    }

    long leaderId() {
        return nodes.keySet().stream()
                .filter(id -> raw(id).status().role() == Role.LEADER)
                .findFirst()
                .orElse(0L);
    }

    /** Makes a node the leader of a new term, without ticks. */
    void elect(final long id) {
        for (final TestNode node : nodes.values()) {
            node.raw.stepDown();
            node.raw.forgetLeader();
        }
        raw(id).campaign();
        settle();
        assertThat(leaderId()).isEqualTo(id);
    }

    void write(final int count) {
        for (int i = 0; i < count; i++) {
            raw(leaderId()).propose(ThreeNodes.A);
            settle();
        }
    }

    long change(final MembershipChange.Builder change) {
        final long index = raw(leaderId()).proposeConfChange(ConfChange.of(change.build()));
        settle();
        return index;
    }

    void tick(final int count) {
        for (int i = 0; i < count; i++) {
            nodes.values().forEach(node -> node.raw.tick());
            settle();
        }
    }

    void settle() {
        for (int round = 0; nodes.values().stream().anyMatch(node -> node.raw.hasReady()); round++) {
            assertThat(round).as("rounds of messages without a tick").isLessThan(200);
            nodes.values().forEach(node -> node.sent().forEach(message -> deliver(node, message)));
        }
    }

    private void deliver(final TestNode sender, final Message message) {
        sent.add(message);
        final boolean hasArrived = nodes.containsKey(message.toId()) && arrives.test(message);
        if (hasArrived) {
            raw(message.toId()).step(message);
        }
        if (message.type() == MessageType.SNAPSHOT) {
            sender.raw.reportSnapshot(message.toId(), hasArrived);
        }
    }

    List<Message> sent(final MessageType type) {
        return sent.stream().filter(message -> message.type() == type).toList();
    }
}
