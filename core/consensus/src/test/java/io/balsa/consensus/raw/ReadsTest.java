package io.balsa.consensus.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReadsTest extends ThreeNodes {
    @Test
    void shouldConfirmReadsWithoutATickWhenEntriesAreSentToo() {
        leader.raw.propose(A);
        leader.raw.readIndex(A);
        leader.raw.readIndex(A);
        settle();
        assertThat(reads).containsExactly(new ReadState(1, A), new ReadState(1, A));

        follower.raw.readIndex(B);
        settle();
        assertThat(reads).endsWith(new ReadState(2, B));
    }

    @Test
    void shouldConfirmAFollowersReadWithoutATickWhenItsEarlierOneIsStillOpen() {
        follower.raw.readIndex(A);
        follower.sent().forEach(leader.raw::step);
        final List<Message> heartbeats = leader.sent();

        follower.raw.readIndex(B);
        follower.sent().forEach(leader.raw::step);
        heartbeats.stream().filter(m -> m.toId() == 2).forEach(follower.raw::step);
        follower.sent().forEach(leader.raw::step);
        final Ready answer = leader.raw.ready();
        leader.raw.advance(answer);

        assertThat(leader.raw.hasReady()).isTrue();
        answer.messages().forEach(follower.raw::step);
        settle();
        assertThat(reads).containsExactly(new ReadState(1, A), new ReadState(1, B));
    }

    @Test
    void shouldIgnoreAnAnswerFromBeforeARestart() {
        follower.raw.readIndex(A);
        final Message old =
                settleWithout(m -> m.type() == MessageType.READ_INDEX_RESPONSE).get(0);
        follower.restart();
        leader.raw.propose(A);
        settle();

        follower.raw.readIndex(A);
        assertThat(follower.raw.hasReady()).isTrue();
        follower.raw.step(old);
        settle();

        assertThat(reads).containsExactly(new ReadState(2, A));
    }

    @Test
    void shouldRepeatALostRequestWithAnotherContext() {
        follower.raw.readIndex(A);
        final List<Message> requests = new ArrayList<>();
        for (int tick = 0; tick <= follower.config.electionTicks(); tick++) {
            leader.raw.tick();
            follower.raw.tick();
            requests.addAll(settleWithout(m -> m.type() == MessageType.READ_INDEX));
        }
        assertThat(requests).hasSize(2).doesNotHaveDuplicates();

        requests.forEach(leader.raw::step);
        settle();
        assertThat(reads).containsExactly(new ReadState(1, A));
    }

    @Test
    void shouldReturnEachContextOfTheCurrentLeader() {
        follower.raw.step(down(MessageType.HEARTBEAT).context(new byte[3]).build());
        Stream.of(A, A, B)
                .forEach(context -> follower.raw.step(down(MessageType.HEARTBEAT)
                        .from(3)
                        .term(2)
                        .context(context)
                        .build()));
        follower.raw.step(down(MessageType.HEARTBEAT).context(new byte[4]).build());

        assertThat(follower.sent())
                .filteredOn(m -> m.to() == 3)
                .extracting(Message::context)
                .containsExactly(A, B);
    }

    @Test
    void shouldLimitWaitingReadsAndDropThemWhenTheLeaderChanges() {
        IntStream.range(0, Reads.MAX_WAITING).forEach(i -> leader.raw.readIndex(A));
        assertThatThrownBy(() -> leader.raw.readIndex(A)).hasMessageContaining("BACK_PRESSURED");

        leader.raw.step(up(MessageType.HEARTBEAT).term(2).build());

        final Ready ready = leader.take();
        assertThat(ready.droppedReads()).hasSize(Reads.MAX_WAITING);
        assertThat(ready.softState()).isEqualTo(new SoftState(Role.FOLLOWER, 2));
    }

    @Test
    void shouldNeedNoMessagesDuringALease() {
        leader.raw.configure(leader.config.toBuilder().leaseDurationNs(100).build());
        leader.raw.readIndex(A, 1_000);
        settle();

        leader.raw.readIndex(B, 1_099);
        assertThat(leader.take().readStates()).containsExactly(new ReadState(1, B));
        leader.raw.readIndex(B, 1_100);
        assertThat(leader.take().readStates()).isEmpty();
    }
}
