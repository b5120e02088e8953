package io.balsa.consensus.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.consensus.membership.MembershipRefusedException.Reason;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests witnesses, which are voters without payloads: which members may be one, and how they are added and removed. */
class WitnessMembershipTest {
    private static final int[] NONE = {};
    private final Membership membership = Membership.ofVoters(1, 2, 3).withWitnesses(3);

    @Test
    void shouldDistinguishWitnessesFromOtherVoters() {
        assertThat(membership.isWitness(3)).isTrue();
        assertThat(membership.isVoter(3)).isTrue();
        assertThat(membership.isWitness(2)).isFalse();
        assertThat(membership.witnesses()).containsExactly(3);
        assertThat(membership).hasToString("voters=(1 2 3) witnesses=(3)");
        assertThat(membership).isNotEqualTo(Membership.ofVoters(1, 2, 3));
        assertThat(membership)
                .isEqualTo(Membership.ofVoters(3, 2, 1).withWitnesses(3))
                .hasSameHashCodeAs(Membership.ofVoters(3, 2, 1).withWitnesses(3));
    }

    /** Every majority must contain a voter that stores payloads. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 1", "4, 2", "5, 2", "6, 3", "7, 3"})
    void shouldAcceptWitnessesWhileEveryMajorityHasAVoterWithPayloads(final int voters, final int mostWitnesses) {
        final Membership all =
                Membership.ofVoters(IntStream.rangeClosed(1, voters).toArray());

        assertThat(all.withWitnesses(IntStream.rangeClosed(1, mostWitnesses).toArray())
                        .witnesses())
                .hasSize(mostWitnesses);

        assertThatThrownBy(() -> all.withWitnesses(
                        IntStream.rangeClosed(1, mostWitnesses + 1).toArray()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("a majority could consist only of witnesses");
        assertThat(mostWitnesses).isLessThan(voters / 2 + 1);
    }

    @Test
    void shouldRejectWitnessesThatDoNotVoteOrAreTooManyInOneHalf() {
        final Membership learner = Membership.of(new int[] {1, 2}, NONE, new int[] {3}, NONE, false);
        assertThatThrownBy(() -> learner.withWitnesses(3)).hasMessageStartingWith("only a voter can be a witness");
        assertThatThrownBy(() -> learner.withWitnesses(9)).hasMessageStartingWith("only a voter can be a witness");
        final Membership joint = Membership.of(new int[] {1, 2, 3}, new int[] {3, 4}, NONE, NONE, false);

        assertThat(joint.withWitnesses(3).witnesses()).containsExactly(3);
        assertThatThrownBy(() -> joint.withWitnesses(3, 4)).hasMessageStartingWith("a majority could consist");
    }

    @Test
    void shouldAddAndRemoveAWitnessInOneStep() {
        final Membership added = change(Membership.ofVoters(1, 2), Operation.ADD_WITNESS, 3);

        assertThat(added).isEqualTo(membership);
        assertThat(change(added, Operation.ADD_WITNESS, 3)).as("again").isEqualTo(membership);
        assertThat(change(added, Operation.REMOVE, 3)).isEqualTo(Membership.ofVoters(1, 2));
        assertThat(change(membership, Operation.ADD_VOTER, 4).witnesses()).containsExactly(3);
    }

    @Test
    void shouldTurnALearnerIntoAWitness() {
        final Membership learner = Membership.of(new int[] {1, 2}, NONE, new int[] {3}, NONE, false);

        assertThat(change(learner, Operation.ADD_WITNESS, 3)).isEqualTo(membership);
    }

    /** While it votes in the outgoing half, it stays a witness. Afterwards, it is no longer a member. */
    @Test
    void shouldKeepAReplacedWitnessUntilTheJointMembershipEnds() {
        final MembershipChange replace =
                MembershipChange.builder().addWitness(4).remove(3).build();

        final Membership joint = MembershipChanger.apply(membership, replace);

        assertThat(joint).hasToString("voters=(1 2 4)&&(1 2 3) witnesses=(3 4) autoleave");
        assertThat(MembershipChanger.leaveJoint(joint))
                .isEqualTo(Membership.ofVoters(1, 2, 4).withWitnesses(4));
    }

    @Test
    void shouldRejectAMajorityOfWitnessesOnly() {
        final Membership two = Membership.ofVoters(1, 3).withWitnesses(3);

        assertRefused(Reason.TOO_MANY_WITNESSES, two, MembershipChange.of(Operation.REMOVE, 1));
        assertRefused(Reason.TOO_MANY_WITNESSES, two, MembershipChange.of(Operation.ADD_WITNESS, 4));
        assertRefused(
                Reason.TOO_MANY_WITNESSES,
                membership,
                MembershipChange.builder().addWitness(4).remove(2).build());
    }

    /** The node itself may not know its new role yet, and could become leader without some payloads. */
    @Test
    void shouldRejectASwapOfRolesBetweenAWitnessAndAnotherMember() {
        assertRefused(Reason.WITNESS, membership, MembershipChange.of(Operation.ADD_VOTER, 3));
        assertRefused(Reason.WITNESS, membership, MembershipChange.of(Operation.ADD_LEARNER, 3));
        assertRefused(Reason.WITNESS, membership, MembershipChange.of(Operation.ADD_WITNESS, 2));
        assertRefused(
                Reason.WITNESS,
                membership,
                MembershipChange.builder().remove(3).addVoter(3).build());
        assertRefused(
                Reason.WITNESS,
                membership,
                MembershipChange.builder().remove(3).addLearner(3).build());
        assertRefused(
                Reason.WITNESS,
                membership,
                MembershipChange.builder().remove(2).addWitness(2).addVoter(4).build());
    }

    private static Membership change(final Membership current, final Operation operation, final int nodeId) {
        return MembershipChanger.apply(current, MembershipChange.of(operation, nodeId));
    }

    private static void assertRefused(final Reason reason, final Membership current, final MembershipChange change) {
        assertThatThrownBy(() -> MembershipChanger.apply(current, change))
                .isInstanceOfSatisfying(
                        MembershipRefusedException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(reason));
    }
}
