package io.balsa.bench.peers.balsa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReplicaReport;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class MissedEntriesTest {
    @Test
    void shouldWaitUntilTheHostItselfHasAppliedTheHighestCommitOfEachGroup() {
        final Queue<List<ReplicaReport>> answers = new ArrayDeque<>(List.of(
                List.of(replica(0, 1, 9), replica(0, 2, 8), replica(1, 1, 5)),
                List.of(replica(1, 1, 6)),
                List.of(replica(1, 3, 5)),
                List.of(replica(0, 1, 9), replica(0, 3, 8), replica(1, 3, 6)),
                List.of(replica(0, 3, 9))));

        new MissedEntries(3, 2, answers::remove, groupId -> answers.remove()).awaitApplied();

        assertThat(answers).isEmpty();
    }

    @Test
    void shouldFailWhenTheOtherHostsOmitAGroup() {
        assertThatThrownBy(() -> new MissedEntries(3, 2, () -> List.of(replica(0, 1, 9)), groupId -> List.of()))
                .hasMessageContaining("found=1, expected=2");
    }

    private static ReplicaReport replica(final int groupId, final int hostId, final long index) {
        final List<Integer> voters = List.of(1, 2, 3);
        return new ReplicaReport(groupId, hostId, 1, 1, index, index, 7, voters, List.of(), false, voters, "");
    }
}
