package io.balsa.node.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.hosts.Inventory;
import io.balsa.consensus.FoundingProof.Verdict;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.node.replica.peers.Descent;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifeRulesTest {
    private static final Membership MEMBERS = Membership.ofVoters(1, 2, 3);
    private static final LifeRules NEW_ID =
            new LifeRules(1, 7, new Holding(GroupLife.UNKNOWN, OriginMark.NONE, 0, Membership.NONE), Inventory.EMPTY);

    @Test
    void shouldKeepOneGroupForEachId() {
        final Set<String> seen = new TreeSet<>();
        for (int seed = 1; seed <= 500; seed++) {
            final ModelCluster cluster = new ModelCluster(new Random(seed), seen);
            try {
                for (int step = 0; step < 40; step++) {
                    cluster.step();
                }
            } catch (final AssertionError e) {
                throw new AssertionError("seed " + seed + ":\n" + String.join("\n", cluster.history), e);
            }
        }

        assertThat(seen)
                .contains(
                        "Create FOUND",
                        "Create JOIN",
                        "Create NOTHING",
                        "Create WAIT",
                        "Create REFUSE_TAKEN",
                        "Create REFUSE_ENDED",
                        "CheckSplit FOUND",
                        "CheckSplit REFUSE_TAKEN",
                        "Split NOTHING",
                        "Join JOIN",
                        "Join REFUSE_ENDED",
                        "Invite JOIN",
                        "Follow FOUND",
                        "Restore FOUND");
    }

    @ParameterizedTest
    @CsvSource({
        "PROVEN, 3, 2, 2, FOUND",
        "PROVEN, 3, 3, 0, FOUND",
        "PROVEN, 4, 3, 2, FOUND",
        "PROVEN, 3, 1, 1, WAIT",
        "PROVEN, 4, 2, 2, WAIT",
        "PROVEN, 3, 2, 1, WAIT",
        "MEMBERS_SILENT, 3, 2, 2, WAIT",
        "ORDER_MISSING, 1, 1, 0, WAIT",
        "CLUSTER_EXISTS, 3, 3, 0, REFUSE_NO_DATA"
    })
    void shouldFoundOnlyWithProof(
            final Verdict cluster, final int hosts, final int answers, final int witnesses, final Ruling ruling) {
        final Evidence evidence = new Evidence(Sighting.NONE, LifeRules.prove(cluster, hosts, answers, witnesses));

        assertThat(NEW_ID.decide(new Request.Create(MEMBERS), evidence)).isEqualTo(ruling);
    }

    /** The inventory of the claimant may lack its own row, and a replica without a vote must leave it the one that it has. */
    @ParameterizedTest
    @CsvSource({"1, 0, false, FELLOW", "1, 0, true, MEMBER", "1000000000000, 0, false, MEMBER", "0, 1, false, RECORDED"
    })
    void shouldLetOnlyANewFellowFound(
            final long originIndex, final long lostIndex, final boolean hadReplica, final Sighting sighting) {
        final Origin origin = originIndex == 0 ? Origin.NONE : new Origin(5, originIndex, 2);
        final Holding own = new Holding(GroupLife.EMPTY, new OriginMark(origin, false), lostIndex, MEMBERS);
        final LifeRules rules = new LifeRules(1, 7, own, Inventory.EMPTY.withReplicas(2, IntStream.of(7), hadReplica));

        assertThat(rules.sight(2, LifeRules.digestOf(MEMBERS), MEMBERS)).isEqualTo(sighting);
        assertThat(rules.sight(2, LifeRules.digestOf(MEMBERS), Membership.ofVoters(1, 3, 4)))
                .isEqualTo(Sighting.FOREIGN);
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, FELLOW, WAIT",
        "UNKNOWN, MEMBER, JOIN",
        "LOST, FELLOW, JOIN",
        "REMOVED, RECORDED, REFUSE_REMOVED"
    })
    void shouldFollowTheOtherHostsWithoutAProof(final GroupLife life, final Sighting sighting, final Ruling ruling) {
        final LifeRules rules =
                new LifeRules(1, 7, new Holding(life, OriginMark.NONE, 0, Membership.NONE), Inventory.EMPTY);

        assertThat(rules.decide(new Request.Create(MEMBERS), new Evidence(sighting, Verdict.MEMBERS_SILENT)))
                .isEqualTo(ruling);
    }

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, true, FELLOW, PROVEN, FOUND",
        "UNKNOWN, false, FELLOW, PROVEN, NOTHING",
        "UNKNOWN, true, FELLOW, MEMBERS_SILENT, NOTHING",
        "UNKNOWN, true, NONE, PROVEN, NOTHING",
        "UNKNOWN, true, RECORDED, PROVEN, NOTHING",
        "UNKNOWN, true, FOREIGN, PROVEN, NOTHING",
        "LOST, true, FELLOW, PROVEN, NOTHING",
        "REMOVED, true, FELLOW, PROVEN, NOTHING",
        "ENDED, true, FELLOW, PROVEN, NOTHING"
    })
    void shouldFoundUnaskedOnlyBesideAFellow(
            final GroupLife life,
            final boolean isWitness,
            final Sighting sighting,
            final Verdict proof,
            final Ruling ruling) {
        final LifeRules rules =
                new LifeRules(1, 7, new Holding(life, OriginMark.NONE, 0, Membership.NONE), Inventory.EMPTY);

        assertThat(rules.decide(new Request.Follow(MEMBERS, isWitness), new Evidence(sighting, proof)))
                .isEqualTo(ruling);
    }

    @Test
    void shouldNotSplitIntoAnEndedIdThatWasRestoredOnASilentMember() {
        final Inventory restored = Inventory.EMPTY.withEnded(IntStream.of(7)).withReplicas(2, IntStream.of(7), true);

        assertThat(new LifeRules(1, 7, NEW_ID.own(), restored)
                        .decide(new Request.CheckSplit(MEMBERS, new Descent(0, 9)), Evidence.NONE))
                .isEqualTo(Ruling.REFUSE_TAKEN);
    }

    @Test
    void shouldRefuseAnIdThatIsClaimed() {
        final Evidence claimed = new Evidence(Sighting.CLAIMED, Verdict.PROVEN);

        assertThat(Set.of(
                        new Request.Create(MEMBERS),
                        new Request.CheckSplit(MEMBERS, new Descent(0, 9)),
                        new Request.Restore(5, false, true)))
                .allMatch(request -> NEW_ID.decide(request, claimed) == Ruling.REFUSE_TAKEN);
    }
}
