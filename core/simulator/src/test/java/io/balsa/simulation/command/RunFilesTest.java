package io.balsa.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulation.fault.FaultKind;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.run.RunSpec;
import io.balsa.simulation.trace.RecordedTrace;
import io.balsa.simulation.trace.TlaTrace;
import io.balsa.testing.QuietNodes;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Files can be written for every run. */
@ExtendWith(QuietNodes.class)
@Slow
class RunFilesTest {
    @TempDir
    private Path folder;

    @Test
    void shouldRecordTheRequestsAndAnswersOfClients() {
        final RecordedTrace trace = new RecordedTrace("");

        RunSpec.of(1, FaultPlan.of("calm"), 3).run(trace);

        assertThat(trace.toJson().get("clients"))
                .extracting(row -> row.get(3).asText())
                .anyMatch(text -> text.matches("write register \\d to \\d+"))
                .anyMatch(text -> text.matches("write register \\d to \\d+: 1"));
    }

    @Thorough
    @Test
    void shouldWriteEveryFileWhenOldMessagesArriveAgain() throws IOException {
        final RunSpec spec = RunSpec.of(1, FaultPlan.of("echo"), 3);
        assertThat(spec.faults()).anyMatch(fault -> fault.kind() == FaultKind.ECHO);

        final String told = RunFiles.writeAll(folder, spec);

        assertThat(spec.run(new TlaTrace()).violation()).isNull();
        assertThat(told).startsWith(folder.resolve("echo-1.html").toString()).contains("the trace ends after");
        for (final String kind : List.of("html", "json", "ndjson")) {
            assertThat(Files.size(folder.resolve("echo-1." + kind))).isPositive();
        }
    }
}
