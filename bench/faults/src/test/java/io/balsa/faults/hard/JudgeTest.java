package io.balsa.faults.hard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.client.LeaderDiskFullException;
import io.balsa.client.NoLeaderException;
import io.balsa.client.ResponseLostException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class JudgeTest {
    private static final long BEGIN_NS = 10_000_000_000L;
    private static final long END_NS = 30_000_000_000L;
    private static final Map<Integer, Term> TERMS = Map.of(0, new Term(3, true), 7, new Term(1, true));

    private final Judge judge = new Judge();

    static Stream<ClientException> failures() {
        return Stream.of(
                new IndeterminateOutcomeException("no answer: timeoutMs=10000"),
                new NoLeaderException("not sent in time"),
                new ResponseLostException("evicted"),
                new ClientException("anything else"));
    }

    @Test
    void shouldPassAnswersAndClearRefusals() {
        begin(TERMS);
        fail(BEGIN_NS, new LeaderDiskFullException("full"));
        judge.endCalm(END_NS, TERMS, List.of());

        judge.check();
        assertThat(judge.summary()).contains("1 calms, 20 s; calls: 1 answered, 1 refused, 0 failed");
    }

    @ParameterizedTest
    @MethodSource("failures")
    void shouldFailACallThatFailsWithinACalm(final ClientException error) {
        begin(TERMS);
        fail(BEGIN_NS, error);
        judge.endCalm(END_NS, TERMS, List.of());

        assertThatThrownBy(judge::check).hasMessageContaining("1 failed calls and 0 elections");
        assertThat(judge.summary()).contains("1 x calm 1, " + error.getClass().getSimpleName());
    }

    @Test
    void shouldExcuseACallThatHasMetAFault() {
        final ClientException error = new IndeterminateOutcomeException("no answer");
        fail(0, error);
        begin(TERMS);
        fail(BEGIN_NS - 1, error);
        judge.endCalm(END_NS, TERMS, List.of());
        fail(END_NS - 1, error);

        judge.check();
        assertThat(judge.summary()).contains("0 failed");
    }

    @Test
    void shouldFailACallThatFailsLongAfterItsFault() {
        begin(TERMS);
        judge.onCall(0, END_NS - 1, Outcome.FAILED, "no answer");
        judge.endCalm(END_NS, TERMS, List.of());

        assertThatThrownBy(judge::check).hasMessageContaining("1 failed calls");
    }

    @Test
    void shouldFailAnElectionEvenIfItHasNoWinnerYet() {
        begin(TERMS);
        judge.endCalm(END_NS, Map.of(0, new Term(4, false), 7, new Term(1, true)), List.of());

        assertThatThrownBy(judge::check).hasMessageContaining("0 failed calls and 1 elections");
    }

    @Test
    void shouldExcuseOneTermOfItsOwnGroupForEachHandOver() {
        begin(TERMS);
        judge.endCalm(END_NS, Map.of(0, new Term(5, true), 7, new Term(2, true)), List.of(0, 7, 7));

        assertThatThrownBy(judge::check).hasMessageContaining("1 elections");
        assertThat(judge.summary()).contains("2 hand-overs").endsWith("group 0, from term 3 to 5");
    }

    @Test
    void shouldExcuseTheFirstElectionOfAGroup() {
        begin(Map.of(0, new Term(3, true), 7, new Term(0, false), 8, new Term(2, true)));
        judge.endCalm(END_NS, Map.of(0, new Term(3, true), 7, new Term(1, true), 9, new Term(1, true)), List.of());

        judge.check();
        assertThat(judge.summary()).contains("0 elections");
    }

    @Test
    void shouldNotPassWithoutACalm() {
        judge.onCall(BEGIN_NS, END_NS, Outcome.ANSWERED, "");

        assertThatThrownBy(judge::check).hasMessageContaining("coverage");
    }

    @Test
    void shouldNotPassWhenOneCalmHasOnlyRefusals() {
        begin(TERMS);
        judge.endCalm(END_NS, TERMS, List.of());
        judge.beginCalm(2 * END_NS, TERMS);
        fail(2 * END_NS, new LeaderDiskFullException("full"));
        judge.endCalm(3 * END_NS, TERMS, List.of());

        assertThatThrownBy(judge::check).hasMessageContainingAll("coverage", "without them=[2]");
    }

    @Test
    void shouldNotPassWhenNoTermWasJudged() {
        begin(Map.of(0, new Term(3, false)));
        judge.endCalm(END_NS, TERMS, List.of());

        assertThatThrownBy(judge::check).hasMessageContaining("coverage");
    }

    private void begin(final Map<Integer, Term> terms) {
        judge.beginCalm(BEGIN_NS, terms);
        judge.onCall(BEGIN_NS, BEGIN_NS + 1, Outcome.ANSWERED, "");
    }

    private void fail(final long beginNs, final ClientException error) {
        judge.onCall(beginNs, beginNs + 2, Outcome.of(error), error.toString());
    }
}
