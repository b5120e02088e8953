package io.balsa.simulation.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.safety.Operation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
    @TempDir
    private Path folder;

    @Test
    void shouldWriteCallsAndAnswersInTheOrderOfTime() throws IOException {
        final Operation write = new Operation(7, 1, Kind.WRITE, 3, 0, 100);
        final Operation read = new Operation(8, 2, Kind.READ, 3, 0, 150);
        write.answer(1, 200);
        read.answer(7, 250);

        assertThat(written(write, read))
                .containsExactly(
                        "{:process 1, :type :invoke, :f :write, :key 3, :value 7, :time 100}",
                        "{:process 2, :type :invoke, :f :read, :key 3, :value nil, :time 150}",
                        "{:process 1, :type :ok, :f :write, :key 3, :value 7, :time 200}",
                        "{:process 2, :type :ok, :f :read, :key 3, :value 7, :time 250}");
    }

    @Test
    void shouldContinueAsAnotherProcessWhenAnOutcomeIsUnknown() throws IOException {
        final Operation unknown = new Operation(7, 1, Kind.SWAP, 3, 5, 100);
        final Operation refused = new Operation(8, 1, Kind.WRITE, 3, 0, 300);
        refused.refuse();

        assertThat(written(unknown, refused))
                .containsExactly(
                        "{:process 1, :type :invoke, :f :cas, :key 3, :value [5 7], :time 100}",
                        "{:process 1, :type :info, :f :cas, :key 3, :value [5 7], :time 100}",
                        "{:process 1001, :type :invoke, :f :write, :key 3, :value 8, :time 300}",
                        "{:process 1001, :type :fail, :f :write, :key 3, :value 8, :time 300}");
    }

    private List<String> written(final Operation... operations) throws IOException {
        final Path file = folder.resolve("history.edn");
        HistoryFile.write(file, List.of(operations));
        return Files.readAllLines(file);
    }
}
