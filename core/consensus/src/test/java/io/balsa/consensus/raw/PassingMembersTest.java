package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.testing.Slow;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Many nodes with large ids join, get a snapshot, read, are removed, and ask for votes. */
class PassingMembersTest {
    private static final long LEADER = -1;
    private static final long FOLLOWER = -2;

    private final TestGroup group = new TestGroup(settings -> {}, LEADER, FOLLOWER);
    private long nextId = 1L << 40;

    @Slow
    @Test
    void shouldKeepNothingForEachFormerMember() throws IllegalAccessException {
        pass(300);
        final int before = countObjects(group.raw(LEADER), Collections.newSetFromMap(new IdentityHashMap<>()));

        pass(900);

        assertThat(countObjects(group.raw(LEADER), Collections.newSetFromMap(new IdentityHashMap<>())))
                .isLessThan(before + 300);
        group.node(FOLLOWER).restart();
        group.write(1);
        for (final TestNode node : group.nodes.values()) {
            assertThat(node.raw.leaderId()).isEqualTo(LEADER);
            assertThat(node.raw.membership().memberIds()).containsExactly(FOLLOWER, LEADER);
            assertThat(node.storage.hardState().voteId()).isEqualTo(LEADER);
        }
    }

    @Test
    void shouldAnswerEachStrangerByItsIdWhenTheAnswersWaitForTheDisk() {
        final TestNode voter = group.start(FOLLOWER);
        for (int i = 0; i < 300; i++) {
            voter.raw.step(voteRequest(nextId + i, 5).to(FOLLOWER).build());
            voter.raw.tick();
            voter.take();
        }

        while (!voter.unwritten.isEmpty()) {
            voter.write();
        }

        assertThat(voter.raw.ready().messages())
                .filteredOn(message -> message.type() == MessageType.VOTE_RESPONSE)
                .hasSize(300)
                .allMatch(message -> message.toId() >= nextId);
    }

    private static Message.Builder voteRequest(final long fromId, final long term) {
        return Message.builder(MessageType.VOTE).from(fromId).term(term);
    }

    private void pass(final int count) {
        for (int i = 0; i < count; i++) {
            final long id = nextId++;
            final RawNode joiner = group.start(id).raw;
            group.node(LEADER).compact();
            group.change(MembershipChange.builder().addLearner(id));
            group.tick(1);
            joiner.readIndex(ThreeNodes.A);
            group.change(MembershipChange.builder().remove(id));
            group.nodes.remove(id);
            group.raw(LEADER).step(voteRequest(id, 1).to(LEADER).build());
            group.settle();
            group.sent.clear();
        }
    }

    /** Counts the objects that a node keeps, without its storage and its logger. */
    private static int countObjects(final @Nullable Object object, final Set<Object> seen)
            throws IllegalAccessException {
        if (object == null || object instanceof Storage || object instanceof System.Logger || !seen.add(object)) {
            return 0;
        }
        int count = 1;
        if (object instanceof Map<?, ?> map) {
            count += map.size();
        } else if (object instanceof Collection<?> collection) {
            count += collection.size();
        } else if (object instanceof Object[] array) {
            count += array.length;
        }
        for (Class<?> type = object.getClass(); type.getName().startsWith("io.balsa"); type = type.getSuperclass()) {
            for (final Field field : type.getDeclaredFields()) {
                if (!field.getType().isPrimitive() && !Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    count += countObjects(field.get(object), seen);
                }
            }
        }
        return count;
    }
}
