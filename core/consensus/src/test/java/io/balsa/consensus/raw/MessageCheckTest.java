package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class MessageCheckTest extends ThreeNodes {
    static Stream<Arguments> damaged() {
        return Stream.of(
                arguments("another node", down(MessageType.HEARTBEAT).to(3).term(9)),
                arguments("sender", down(MessageType.VOTE).from(0).term(9)),
                arguments("sender", down(MessageType.VOTE).from(2).term(9)),
                arguments("out of range", down(MessageType.HEARTBEAT).term(Long.MAX_VALUE)),
                arguments("out of range", append().commit(-1)),
                arguments("term is missing", down(MessageType.VOTE).term(0)),
                arguments("order of a log", append(Entry.of(2, 1, A), Entry.of(4, 2, A))),
                arguments("order of a log", append(Entry.of(2, 3, A), Entry.of(3, 2, A))),
                arguments("newer than", append(Entry.of(2, 10, A))),
                arguments("committed one", append(Entry.of(1, 9, A)).index(0).logTerm(0)),
                arguments("committed one", append().logTerm(2)),
                arguments("newer than", down(MessageType.VOTE).term(2).logTerm(99)),
                arguments("older term", down(MessageType.SNAPSHOT).snapshot(new Snapshot(9, 0, MEMBERS, A))),
                arguments("another leader", append().from(3).term(1)),
                arguments("lacks entries", down(MessageType.HEARTBEAT).term(9).commit(2)),
                arguments("snapshot is missing", down(MessageType.SNAPSHOT).term(9)),
                arguments("one entry", down(MessageType.READ_INDEX_RESPONSE).term(9)),
                arguments("another leader", up(MessageType.HEARTBEAT)),
                arguments("never sent", up(MessageType.APPEND_RESPONSE).index(2)),
                arguments(
                        "never sent", up(MessageType.HEARTBEAT_RESPONSE).context(new byte[] {0, 0, 0, 0, 0, 0, 0, 1})),
                arguments("needs an entry", up(MessageType.PROPOSE)));
    }

    private static Message.Builder append(final Entry... entries) {
        return down(MessageType.APPEND).term(9).index(1).logTerm(1).entries(List.of(entries));
    }

    @ParameterizedTest
    @MethodSource("damaged")
    void shouldRejectADamagedMessageAndChangeNothing(final String problem, final Message.Builder builder) {
        final Message message = builder.build();
        final RawNode node = (message.to() == 1 ? leader : follower).raw;

        assertThatThrownBy(() -> node.step(message))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);

        assertThat(node.hasReady()).isFalse();
        leader.raw.propose(A);
        settle();
        assertThat(follower.appliedIndex).isEqualTo(2);
    }

    @Test
    void shouldJoinWithoutMembersOnlyWhenTheLogStartsWithThem() {
        final TestNode node = new TestNode(follower.config, Membership.NONE);
        assertThatThrownBy(() -> node.raw.step(
                        append(Entry.of(1, 1, A)).index(0).logTerm(0).build()))
                .hasMessageContaining("first members");

        final ConfChange first =
                new ConfChange(MembershipChange.builder().addVoter(1).build(), A, true, 0);
        node.raw.step(
                append(Entry.of(1, 1, first)).index(0).logTerm(0).commit(1).build());
        node.work();
        assertThat(node.members).isEqualTo(Membership.ofVoters(1));
    }

    @Test
    void shouldNotJoinAsTheOnlyVoter() {
        final RawNode node = new TestNode(follower.config, Membership.ofVoters(2)).raw;

        assertThatThrownBy(() ->
                        node.step(append(Entry.of(1, 1, A)).index(0).logTerm(0).build()))
                .hasMessageContaining("first members");
    }

    @Test
    void shouldRejectTheCommitOfAFirstEntryThatWasNeverWritten() {
        final TestNode node = new TestNode(follower.config, Membership.ofVoters(2));
        node.raw.campaign();
        node.take();
        node.write();

        assertThatThrownBy(() -> node.raw.step(
                        down(MessageType.HEARTBEAT).term(2).commit(1).build()))
                .hasMessageContaining("lacks entries");
    }

    @Slow
    @Test
    void shouldRejectOrSurviveAnyMessage() {
        Seeds.forEach(MessageCheckTest.class, 400, seed -> {
            final Random random = new Random(seed);
            final TestNode node = new MessageCheckTest().leader;
            for (int i = 0; i < 200; i++) {
                final boolean hadWork = random.nextBoolean() || node.raw.hasReady();
                try {
                    node.raw.step(randomMessage(random, node.raw.status()));
                } catch (final IllegalArgumentException e) {
                    assertThat(e).hasMessageContaining("message=[");
                    assertThat(hadWork || !node.raw.hasReady()).isTrue();
                }
                if (random.nextBoolean()) {
                    node.raw.tick();
                    node.work();
                } else if (random.nextInt(10) == 0) {
                    node.compact();
                    node.raw.campaign();
                }
            }
            node.restart();
        });
    }

    /** The numbers are near the node's own, so that many messages pass the first checks. */
    private static Message randomMessage(final Random random, final RaftStatus status) {
        final long index = near(random, status.lastIndex());
        final List<Entry> entries = LongStream.rangeClosed(index + 1, index + random.nextInt(3))
                .mapToObj(i -> random.nextInt(4) == 0
                        ? Entry.of(i, near(random, status.term()), addLearner(random.nextInt(5)))
                        : Entry.of(i, near(random, status.term()), A))
                .toList();
        return Message.builder(MessageType.values()[random.nextInt(MessageType.values().length)])
                .from(2 + random.nextInt(3))
                .to(1)
                .term(random.nextInt(5) == 0 ? near(random, status.term()) : status.term())
                .index(index)
                .logTerm(near(random, status.lastTerm()))
                .entries(entries)
                .commit(near(random, status.commitIndex()))
                .commitTerm(near(random, status.lastTerm()))
                .snapshot(new Snapshot(index + 1, near(random, status.lastTerm()), MEMBERS, new byte[8]))
                .reject(random.nextInt(3) == 0)
                .rejectHint(near(random, index))
                .requestSnapshot(random.nextInt(9) == 0 ? index : 0)
                .build();
    }

    private static long near(final Random random, final long value) {
        return Math.max(0, random.nextBoolean() ? value : value + random.nextInt(5) - 2);
    }
}
