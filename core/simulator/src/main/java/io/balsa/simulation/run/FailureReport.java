package io.balsa.simulation.run;

import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.Fault;

/** Creates the report about a run that violates a property. */
public final class FailureReport {
    private FailureReport() {}

    /** Reduces the faults of the run, and returns the report. */
    static String of(final RunSpec spec, final SimViolation violation) {
        return of(spec, violation, Shrinker.shrink(spec, violation.property()));
    }

    /** Returns the report about a reduced run. */
    public static String of(final RunSpec spec, final SimViolation violation, final RunSpec small) {
        final SimViolation shown = small.run(RunTrace.NONE).violation();
        final StringBuilder text = new StringBuilder();
        text.append("VIOLATED  ").append(violation.property()).append(System.lineSeparator());
        text.append("seed      ").append(spec.seed()).append(System.lineSeparator());
        text.append("what      ")
                .append(shown == null ? violation.text() : shown.text())
                .append(System.lineSeparator());
        text.append("replay    ").append(small.replay()).append(System.lineSeparator());
        text.append("faults    ")
                .append(small.kept().size())
                .append(" of the ")
                .append(spec.kept().size())
                .append(" that were drawn:")
                .append(System.lineSeparator());
        for (final Fault fault : small.faults()) {
            text.append("          ").append(fault).append(System.lineSeparator());
        }
        return text.toString();
    }
}
