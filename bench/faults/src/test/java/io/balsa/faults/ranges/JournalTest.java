package io.balsa.faults.ranges;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.faults.hard.Judge;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    private final Judge judge = new Judge();
    private final Journal journal = new Journal(judge);

    private void report(final String kind, final int caller, final long timeNs, final String text) {
        journal.accept(kind + "\t" + caller + "\t" + timeNs + "\t" + text);
    }

    @Test
    void shouldWriteHistoryForElle(@TempDir final Path folder) throws IOException {
        final Path file = folder.resolve("history.edn");
        report("BEGIN", 1, 100, "7+1");
        report("BEGIN", 2, 110, "8+2");
        report("OK", 1, 120, "7+1 7=5,1 8=");
        report("INFO", 2, 130, "the register is silent");
        report("BEGIN", 2, 140, "8+3");
        report("FAIL", 2, 150, "aborted");

        ElleHistory.write(file, journal.listCalls());

        assertThat(file).hasContent("""
                {:index 0, :time 0, :type :invoke, :process 0, :f :txn, :value [[:append 7 1] [:r 7 nil] [:r 8 nil]]}
                {:index 1, :time 10, :type :invoke, :process 1, :f :txn, :value [[:append 8 2]]}
                {:index 2, :time 20, :type :ok, :process 0, :f :txn, :value [[:append 7 1] [:r 7 [5 1]] [:r 8 nil]]}
                {:index 3, :time 30, :type :info, :process 1, :f :txn, :value [[:append 8 2]]}
                {:index 4, :time 40, :type :invoke, :process 2, :f :txn, :value [[:append 8 3]]}
                {:index 5, :time 50, :type :fail, :process 2, :f :txn, :value [[:append 8 3]]}
                """);
    }

    @Test
    void shouldRecordCallOfKilledClientAsUnknown() {
        report("BEGIN", 1, System.nanoTime(), "7+1");
        report("COMMITTING", 1, System.nanoTime(), "");

        journal.onKilled(1);

        assertThat(journal.listCalls()).extracting(ListCall::ending).containsExactly(ListCall.Ending.INFO);
        assertThat(journal.killedInCommit()).isOne();
        journal.requireNoProblem();
    }

    @Test
    void shouldExcuseUnknownOutcomeOnlyAfterAnOutage() {
        report("BEGIN", 1, System.nanoTime(), "");
        journal.setOutage(true);
        journal.setOutage(false);
        report("INFO", 1, System.nanoTime(), "excused");
        journal.requireNoProblem();

        report("BEGIN", 1, System.nanoTime() + 1, "");
        report("INFO", 1, System.nanoTime() + 2, "not excused");

        assertThatThrownBy(journal::requireNoProblem).hasMessageContaining("not excused");
        assertThat(journal.summary()).contains("unknown outcomes  2");
    }
}
