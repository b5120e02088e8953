package io.balsa.bench.run;

import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.result.Remarks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs loads whose results are reported together, and remembers how the machine disturbed them.
 *
 * <p>Threading: one thread.
 */
public final class LoadSeries {
    private final List<Disturbance> disturbances = new ArrayList<>();

    /** Runs a load of this series, as {@link LoadPhases#run} does. */
    public MeasuredLoad run(final LoadPhases phases, final LoadSpec spec) throws IOException, InterruptedException {
        final MeasuredLoad measured = phases.run(spec);
        measured.disturbance().ifPresent(disturbances::add);
        return measured;
    }

    /** Returns remarks on how the machine has disturbed the loads so far, one line each. The list is empty if the machine was quiet. */
    public List<String> remarks() {
        return Remarks.ofLoads(disturbances);
    }
}
