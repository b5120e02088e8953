package io.balsa.bench.report.peers;

import io.balsa.bench.peers.PeersRecord;
import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.probe.MachineProbe;
import io.balsa.bench.probe.StallProbe;
import io.balsa.bench.result.Remarks;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.history.Parts;
import io.balsa.compare.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the machine of a run, because the machine affects which system is faster. A shortage of processor time slows a
 * polling system down more than other systems.
 */
final class MachineFacts {
    private static final String UNPROBED = "only the machine of the client was probed, and not the hosts";
    private static final double PERCENT = 100;
    private static final double NS_PER_MS = 1e6;

    /** If the host or other programs take less than this share of the processor time, their effect counts as small. */
    private static final double LITTLE = 0.02;

    private MachineFacts() {}

    /** Returns the facts as the last part of a sentence, including the full stop. */
    static String sentence(final PeersRecord run, final Environment environment) {
        if (!run.plan().hosts().names().isEmpty()) {
            return String.join(", ", run.plan().hosts().names()) + "; " + UNPROBED + ".";
        }
        return "%s, %d cores, %s%s; %s."
                .formatted(
                        environment.processor(),
                        environment.cores(),
                        run.plan().durable() ? environment.dataDisk().fileSystem() : "data in memory",
                        run.plan().durable() ? syncs(run.probes()) : "",
                        String.join("; ", disturbances(run)));
    }

    /** Returns what took processor time away from the measured systems, with one phrase for each cause. */
    static List<String> disturbances(final PeersRecord run) {
        if (!run.plan().hosts().names().isEmpty()) {
            return new ArrayList<>(List.of(UNPROBED));
        }
        final OptionalDouble known = mean(run, LoadFigures::refusedShare);
        final double refused = known.orElse(0);
        final double other = mean(run, LoadFigures::otherShare).orElse(0);
        final StallProbe.Stalls stalls = run.stalls();
        final List<String> facts = new ArrayList<>();
        if (refused >= LITTLE) {
            facts.add("the hypervisor or a quota withheld %.0f%% of the processor time".formatted(PERCENT * refused));
        }
        Remarks.ofPausesUnderLoad(run.trials().stream()
                        .filter(trial -> trial.system().equals(run.plan().balsa()))
                        .flatMap(trial -> trial.loads().stream())
                        .map(load -> new Remarks.Pauses(load.commandsPerSecond(), load.refusedShare()))
                        .toList())
                .ifPresent(facts::add);
        if (stalls != null && stalls.share() >= LITTLE) {
            facts.add(words(stalls));
        }
        if (known.isEmpty()) {
            facts.add("it is unknown how much processor time went to a hypervisor or to other programs");
            return facts;
        }
        if (facts.isEmpty()) {
            facts.add("the machine got all of its processor time");
        }
        facts.add(
                other < LITTLE
                        ? "no other program ran"
                        : "other programs used %.0f%% of the processor time".formatted(PERCENT * other));
        return facts;
    }

    /** Describes how long busy cores were paused. The counters of the operating system may not show that the host has paused a core. */
    private static String words(final StallProbe.Stalls stalls) {
        return "busy cores were paused %.0f%% of the time, for up to %.0f ms%s"
                .formatted(
                        PERCENT * stalls.share(),
                        stalls.longestNs() / NS_PER_MS,
                        stalls.capped() ? ", because the hypervisor limits processor time" : "");
    }

    private static String syncs(final List<MachineProbe> probes) {
        if (probes.isEmpty()) {
            return "";
        }
        final double[] medians =
                probes.stream().mapToDouble(probe -> probe.sync().p50Ns()).toArray();
        return " whose sync takes " + Format.time(Math.round(Parts.median(medians)));
    }

    /** Leaves out the loads whose share is unknown. */
    private static OptionalDouble mean(final PeersRecord run, final Function<LoadFigures, @Nullable Double> share) {
        return run.trials().stream()
                .flatMap(trial -> trial.loads().stream())
                .flatMap(load -> Stream.ofNullable(share.apply(load)))
                .mapToDouble(Double::doubleValue)
                .average();
    }
}
