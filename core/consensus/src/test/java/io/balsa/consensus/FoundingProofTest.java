package io.balsa.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.consensus.membership.Membership;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 has no data, and is one of three first members. */
class FoundingProofTest {
    private static final int ELECTION_TICKS = 10;
    private static final OriginReport WITH_LOG = new OriginReport(7, 1, 1, true, 0);

    private final Raft raft = new Raft(
            RaftConfig.builder(1).ticks(ELECTION_TICKS, 1).build(), RecoveredState.empty(Membership.ofVoters(1, 2, 3)));
    private final FoundingProof proof = raft.demandFoundingProof();

    @ParameterizedTest
    @CsvSource({
        "false, false, false, PROVEN",
        "false, false, true, ORDER_MISSING",
        "false, true, false, MEMBERS_SILENT",
        "false, true, true, MEMBERS_SILENT",
        "true, false, false, CLUSTER_EXISTS",
        "true, true, true, CLUSTER_EXISTS"
    })
    void shouldLetNoOrderOverruleDataOrSilence(
            final boolean isDataKnown, final boolean isAnySilent, final boolean lacksOrder, final Verdict expected) {
        assertThat(FoundingProof.judge(isDataKnown, isAnySilent, lacksOrder)).isEqualTo(expected);
    }

    @Test
    void shouldNeitherCampaignNorVoteUntilAllHaveAnswered() {
        raft.origins().onReport(2, OriginReport.NONE);

        assertThat(campaigns()).isFalse();
        assertThat(votesFor(2, 0)).isFalse();
        assertThat(raft.term()).isZero();
        assertThat(proof.check()).isEqualTo(Verdict.MEMBERS_SILENT);

        raft.origins().onReport(3, OriginReport.NONE);
        assertThat(campaigns()).isTrue();
    }

    @Test
    void shouldKeepTheProofWhenAMemberFailsAfterItsAnswer() {
        raft.origins().onReport(2, OriginReport.NONE);
        raft.origins().onReport(3, OriginReport.NONE);
        assertThat(proof.check()).isEqualTo(Verdict.PROVEN);

        raft.origins().forget(3);

        assertThat(votesFor(2, 0)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"7, true, 0", "7, false, 0", "0, false, 50"})
    void shouldVoteOnlyForTheMemberWithALog(final long origin, final boolean isCommitted, final long unseenIndex) {
        raft.origins().onReport(2, OriginReport.NONE);
        raft.origins().onReport(3, new OriginReport(origin, 1, 1, isCommitted, unseenIndex));

        assertThat(campaigns()).isFalse();
        assertThat(votesFor(2, 0)).isFalse();
        assertThat(votesFor(3, 1)).isTrue();
    }

    @Test
    void shouldVoteForAMemberThatHasLostItsUnsyncedEntries() {
        raft.origins().onReport(3, WITH_LOG);

        assertThat(votesFor(3, 0)).isTrue();
    }

    @Test
    void shouldNotTakeATermOrAFormerLeaderForProof() {
        raft.origins().onReport(2, OriginReport.NONE);
        raft.origins().onReport(3, WITH_LOG);
        raft.onHeartbeat(3, 1, 0, 0);
        raft.origins().forget(3);

        assertThat(campaigns()).isFalse();
        assertThat(votesFor(2, 0)).isFalse();
    }

    @Test
    void shouldWaitForTheOrder() {
        raft.origins().onReport(2, OriginReport.NONE);
        raft.origins().onReport(3, OriginReport.NONE);
        proof.awaitOrder(true);
        assertThat(campaigns()).isFalse();

        proof.awaitOrder(false);

        assertThat(campaigns()).isTrue();
    }

    private boolean campaigns() {
        for (int i = 0; i < 4 * ELECTION_TICKS; i++) {
            raft.tick();
        }
        raft.campaign();
        return raft.role() != Role.FOLLOWER;
    }

    private boolean votesFor(final int candidateId, final long lastIndex) {
        raft.onVoteRequest(candidateId, raft.term() + 1, false, false, 0, lastIndex, lastIndex);
        return raft.status().votedFor() == candidateId;
    }
}
