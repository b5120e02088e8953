package io.balsa.simulation.command;

import io.balsa.simulation.run.RunSpec;
import io.balsa.simulation.trace.RecordedTrace;
import io.balsa.simulation.trace.SpaceTimePage;
import io.balsa.simulation.trace.TlaTrace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the files about a run. For this, it repeats the run, which is always the same. */
final class RunFiles {
    private RunFiles() {}

    /**
     * Writes the run as a page, as JSON and as a trace for TLA+, to a folder that is created if it is missing.
     *
     * @return text for the user: the path of the page, with the other files next to it, and whether the trace for the specification is
     *     incomplete
     */
    static String writeAll(final Path folder, final RunSpec spec) throws IOException {
        final String name = spec.plan().name() + "-" + spec.seed();
        final RecordedTrace trace = new RecordedTrace(spec.replay());
        spec.run(trace);
        final TlaTrace tla = new TlaTrace();
        spec.run(tla);
        Files.createDirectories(folder);
        trace.writeJson(folder.resolve(name + ".json"));
        tla.write(folder.resolve(name + ".ndjson"));
        final Path page = folder.resolve(name + ".html");
        SpaceTimePage.write(page, "Plan " + spec.plan().name() + ", seed " + spec.seed(), trace);
        return tla.endReason().isEmpty()
                ? page.toString()
                : page + "\ntla       the trace ends after " + tla.lines().size() + " events, before "
                        + tla.endReason();
    }
}
