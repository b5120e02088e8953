package io.balsa.node.replica.quarantine;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter is the value of one member, and a dash is an unknown value. This replica has the value "a", and its place is a dot. */
class VerdictTest {
    @ParameterizedTest
    @CsvSource({
        ".,       UNDECIDED",
        ".b,      UNDECIDED",
        ".bb,     DIFFERS",
        "b.b,     DIFFERS",
        ".aa,     AGREES",
        ".ab,     UNDECIDED",
        ".bc,     UNDECIDED",
        ".b-,     UNDECIDED",
        ".--,     UNDECIDED",
        ".bba,    UNDECIDED",
        ".bb-,    UNDECIDED",
        ".bbb,    DIFFERS",
        ".bb--,   UNDECIDED",
        ".bbcc,   UNDECIDED",
        ".abbb,   DIFFERS",
        "-bb.b,   DIFFERS",
        ".baaa,   AGREES"
    })
    void shouldNeedAMajorityOfAllVoters(final String values, final Verdict expected) {
        assertThat(judge(voters(values.length()), values)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "1, b.,    UNDECIDED",
        "1, bb.,   DIFFERS",
        "2, bb.,   DIFFERS",
        "3, bba.,  DIFFERS",
        "3, b--.,  UNDECIDED",
        "3, .babb, UNDECIDED"
    })
    void shouldJudgeLearnersButNotCountThemForTheMajority(
            final int voterCount, final String values, final Verdict expected) {
        Membership members = voters(voterCount);
        for (int id = voterCount + 1; id <= values.length(); id++) {
            members = MembershipChanger.apply(members, MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, id));
        }

        assertThat(judge(members, values)).isEqualTo(expected);
    }

    @Test
    void shouldNeedBothMajoritiesOfAJointMembership() {
        final Membership joint = MembershipChanger.apply(
                voters(3),
                MembershipChange.builder()
                        .remove(2)
                        .remove(3)
                        .addVoter(4)
                        .addVoter(5)
                        .build());

        assertThat(judge(joint, ".bb--")).isEqualTo(Verdict.UNDECIDED);
        assertThat(judge(joint, ".bbcc")).isEqualTo(Verdict.UNDECIDED);
        assertThat(judge(joint, ".bbbb")).isEqualTo(Verdict.DIFFERS);
    }

    private static Membership voters(final int count) {
        return Membership.ofVoters(IntStream.rangeClosed(1, count).toArray());
    }

    private static Verdict judge(final Membership members, final String values) {
        final long knownMask = IntStream.range(0, values.length())
                .filter(slot -> Character.isLetter(values.charAt(slot)))
                .mapToLong(slot -> 1L << slot)
                .sum();
        return Verdict.of(members, 'a', knownMask, values.chars().asLongStream().toArray());
    }
}
