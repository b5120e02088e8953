package io.balsa.bench.history;

import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.compare.history.HistoryRecord;
import io.balsa.compare.history.HistoryRecorder;
import java.io.IOException;
import java.nio.file.Path;

/** Adds runs to the history. */
public final class RunHistory {
    private RunHistory() {}

    /**
     * Returns whether a run's figures are comparable with other runs on this machine. They are comparable only if the nodes were separate
     * processes that the run started. In any other run, the nodes may have run on different hardware, or shared a JVM with the
     * load generator.
     */
    public static boolean takes(final RunRecord run) {
        return run.cluster().form() == ClusterForm.PROCESSES;
    }

    /**
     * Adds a run.
     *
     * @return the history file
     */
    public static Path add(final HistoryRecorder recorder, final RunDirectory directory) throws IOException {
        final RunRecord run = directory.readRun();
        return recorder.append(
                HistoryRecord.Kind.RUN,
                directory.path(),
                run.startedAt(),
                run.series(),
                directory.readEnvironment(),
                RunFigures.of(run, directory),
                null);
    }
}
