package io.balsa.protobuf.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.raw.ConfChange;
import io.balsa.testing.Seeds;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs Balsa and etcd's Raft in one group. {@link History} checks safety at each step, and {@link Group#heal} checks progress. */
@Thorough
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class MixedGroupTest {
    private static final int EPISODES_PER_ROUND = 100;
    private static final int MAX_ROUNDS = 100;

    private static Path executable;

    @BeforeAll
    static void buildGoProgram() throws IOException, InterruptedException {
        executable = GoProgram.build();
    }

    @Test
    void shouldAgreeInEverySituationUnderLeadersOfBothLibraries() {
        Seeds.forEach(
                MixedGroupTest.class,
                8,
                seed -> run(seed, group -> {
                    final Episodes episodes = new Episodes(group);

                    for (int round = 0;
                            round < MAX_ROUNDS
                                    && !group.history.missingSituations().isEmpty();
                            round++) {
                        episodes.play(EPISODES_PER_ROUND);
                    }

                    assertThat(group.history.missingSituations()).isEmpty();
                }));
    }

    @Test
    void shouldReplaceAllNodesOfGroupThatEtcdHasFounded() {
        final List<Integer> founders = List.of(2, 4, 6);
        Seeds.forEach(
                MixedGroupTest.class,
                4,
                seed -> run(seed, group -> {
                    // Without snapshots, a new node learns the first members from the log.
                    group.compacts = seed % 2 == 0;
                    founders.forEach(id -> ((EtcdPeer) group.peer(id)).bootstrap(founders));
                    group.startAll();
                    group.run(1);
                    group.heal();

                    for (final int id : founders) {
                        change(group, Operation.ADD_LEARNER, id - 1);
                        change(group, Operation.ADD_VOTER, id - 1);
                        change(group, Operation.REMOVE, id);
                    }

                    assertThat(group.peer(1).machine().members)
                            .isEqualTo(Membership.ofVoters(Ids.of(1), Ids.of(3), Ids.of(5)));
                }));
    }

    @Test
    void shouldRepeatRunWithSameSeed() {
        final Consumer<Group> script = group -> new Episodes(group).play(EPISODES_PER_ROUND);

        assertThat(run(1, script)).isEqualTo(run(1, script)).isNotEqualTo(run(2, script));
    }

    private static void change(final Group group, final Operation operation, final int nodeId) {
        final Membership before = group.history.members();
        final ConfChange change =
                new ConfChange(MembershipChange.of(operation, Ids.of(nodeId)), new byte[0], true, nodeId);
        group.network.setFaultPercent(5);
        group.runUntil(
                change + " is applied",
                () -> !group.history.members().equals(before),
                () -> group.peer(group.history.newestLeaderId()).propose(change));
        group.heal();
    }

    private static String run(final long seed, final Consumer<Group> script) {
        try (GoProgram program = new GoProgram(executable)) {
            final Group group = new Group(seed, program);
            try {
                script.accept(group);
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError(e + "\n" + group, e);
            }
            return group.history.summary();
        }
    }
}
