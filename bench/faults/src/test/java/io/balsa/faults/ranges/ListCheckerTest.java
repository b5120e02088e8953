package io.balsa.faults.ranges;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.SimViolation;
import io.balsa.testing.Slow;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A history is calls separated by semicolons: the ending, the begin and the end, and then the {@link ListStep}s. */
class ListCheckerTest {
    static List<ListCall> history(final String text) {
        final List<ListCall> calls = new ArrayList<>();
        for (final String call : text.split(";", -1)) {
            final String[] words = call.strip().split(" ", 4);
            calls.add(new ListCall(
                    calls.size(),
                    ListCall.Ending.valueOf(words[0]),
                    Long.parseLong(words[1]),
                    Long.parseLong(words[2]),
                    ListStep.parse(words[3])));
        }
        return calls;
    }

    private static SimViolation anomalyOf(final List<ListCall> calls) {
        try {
            ListChecker.check(calls);
        } catch (final SimViolation found) {
            return found;
        }
        throw new AssertionError("no anomaly was found");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            one after the other            | 0 | OK 0 1 1= 1+1 1=1 1+2; OK 2 3 1=1,2 2=
            the later call is first        | 0 | OK 0 9 1+1; OK 1 8 1+2; OK 10 11 1=2,1
            an old read while concurrent   | 0 | OK 0 5 1+1; OK 5 6 1=; OK 7 8 1=1
            an append that no call reads   | 0 | OK 0 1 1=; OK 2 3 1+1 2+2
            a failed append is missing     | 0 | FAIL 0 1 1+1; OK 2 3 1=
            an unknown append is missing   | 0 | INFO 0 1 1+1; OK 2 3 1=
            an unknown append appears late | 1 | INFO 0 1 1+1; OK 2 3 1=; OK 4 5 1=1
            """)
    void shouldAcceptStrictlySerializableHistory(final String name, final int committed, final String text) {
        assertThat(ListChecker.check(history(text))).as(name).isEqualTo(committed);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            garbage read    | OK 0 1 2+1; OK 2 3 1=1
            aborted read    | FAIL 0 1 1+1; OK 2 3 1=1
            duplicate       | OK 0 1 1+1; OK 2 3 1=1,1
            duplicate       | INFO 0 1 1+1; OK 0 1 1+2; OK 2 3 1=1,2,1
            lost append     | OK 0 1 1+1; OK 2 3 1=
            lost append     | OK 0 5 1= 1+1; OK 0 5 1= 1+2; OK 6 7 1=2
            diverging reads | OK 0 9 1+1; OK 0 9 1+2; OK 0 9 1=1; OK 0 9 1=2,1
            torn appends    | OK 0 1 1+1 1+2; OK 2 3 1=2,1
            torn appends    | INFO 0 1 1+1 1+2; OK 2 3 1=2
            own appends     | OK 0 1 1+1 1=
            own appends     | OK 0 1 1=1 1+1
            """)
    void shouldFindAnomalyInOneList(final String anomaly, final String text) {
        assertThat(anomalyOf(history(text)).property()).isEqualTo(anomaly);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write cycle, G0         | write-write write-write          | OK 0 9 1+1 2+1; OK 0 9 1+2 2+2; OK 0 9 1=1,2; OK 0 9 2=2,1
            intermediate read, G1b  | write-read read-write            | OK 0 9 1+1 1+2; OK 0 9 1=1
            circular flow, G1c      | write-read write-read            | OK 0 9 1+1 2=2; OK 0 9 2+2 1=1
            read skew, G-single     | write-read read-write            | OK 0 9 1+1 2+1; OK 0 9 1=1 2=
            unrepeatable read       | write-read read-write            | OK 0 9 1+1; OK 0 9 1= 1=1
            lost update             | write-write read-write           | OK 0 9 1+1; OK 0 9 1= 1+2; OK 0 9 1=1,2
            write skew, G2          | read-write read-write            | OK 0 9 1= 2+1; OK 0 9 2= 1+2; OK 10 11 1=2 2=1
            long fork               | write-read read-write write-read read-write | OK 0 9 1+1; OK 0 9 2+2; OK 0 9 1=1 2=; OK 0 9 1= 2=2
            stale read              | real-time read-write             | OK 0 1 1+1; OK 0 2 3+3; OK 3 4 1=; OK 5 6 1=1
            read from the future    | real-time write-read             | OK 0 1 1=1; OK 2 3 1+1
            writes against time     | real-time write-write            | OK 0 1 1+1; OK 2 3 1+2; OK 4 5 1=2,1
            causal reverse          | real-time write-read read-write  | OK 1 2 1+1; OK 3 4 2+2; OK 0 9 1= 2=2
            half of an unknown call | write-read read-write            | INFO 0 1 1+1 2+1; OK 2 3 1=1 2=
            an unknown call undone  | write-read real-time read-write  | INFO 0 1 1+1; OK 2 3 1=1; OK 4 5 1=
            """)
    void shouldFindCycle(final String name, final String edges, final String text) {
        final SimViolation found = anomalyOf(history(text));

        assertThat(found.property()).as(name).isEqualTo("cycle");
        assertThat(Pattern.compile("next by (\\S+)")
                        .matcher(found.text())
                        .results()
                        .map(edge -> edge.group(1)))
                .containsExactlyInAnyOrder(edges.split(" ", -1));
    }

    @Slow
    @Test
    void shouldFindOneStaleReadInLongHistory() {
        final List<ListCall> calls = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            calls.add(new ListCall(
                    i % 8, ListCall.Ending.OK, i, i + 7, ListStep.parse(i + "=" + i + " " + (i + 1) + "+" + (i + 1))));
        }
        calls.addAll(history("OK 0 0 0+0"));
        assertThat(ListChecker.check(calls)).isZero();

        calls.addAll(history("OK 15000 15001 100="));

        assertThat(anomalyOf(calls).text()).contains("100=\n").hasLineCount(5);
    }
}
