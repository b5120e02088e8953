package io.balsa.bench.peers.trial;

import io.balsa.bench.probe.WarmupRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of a trial.
 *
 * @param system name of the system, spelled as on the command line
 * @param title display name and version of the system
 * @param round number of the round; the first round is 1
 * @param failure why some loads are missing, or null
 * @param loads the loads that ran, in order
 * @param warmup the warm-up before the loads; null if there was none, in later rounds of a start, and in older runs
 */
public record PeerTrial(
        String system,
        String title,
        int round,
        @Nullable String failure,
        List<LoadFigures> loads,
        @Nullable WarmupRecord warmup) {}
