package io.balsa.bench.report;

import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.MicroRecord;
import io.balsa.bench.result.Remarks;
import io.balsa.bench.result.RunRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes whether the results of a run can be used.
 *
 * @param defects reasons why the run is not valid
 * @param remarks ways in which the machine distorted some results
 * @param cold why the code may not have been warm
 * @param aboveCapacity names of the loads whose optional rate the cluster did not hold
 */
record Validity(List<String> defects, List<String> remarks, List<String> cold, List<String> aboveCapacity) {

    static Validity of(final RunRecord run) {
        return new Validity(
                run.defects(),
                Remarks.of(run),
                Stream.concat(Remarks.ofCold(run.loads()).stream(), ofWarmup(run).stream())
                        .toList(),
                run.loads().stream()
                        .filter(LoadRecord::aboveCapacity)
                        .map(LoadRecord::name)
                        .toList());
    }

    /** Returns the remark on a warm-up that ended too early. It concerns every load. */
    private static Optional<String> ofWarmup(final RunRecord run) {
        return Optional.ofNullable(run.cluster().warmup())
                .map(WarmupRecord::remark)
                .filter(remark -> !remark.equals(Remarks.ofCold(run.loads()).orElse("")));
    }

    /** Returns the name of a load, with its marks. */
    static String label(final RunRecord run, final String load) {
        return load + marks(run, load);
    }

    static String marks(final RunRecord run, final String load) {
        return run.loads().stream()
                .filter(one -> one.name().equals(load))
                .flatMap(one -> Stream.ofNullable(one.numbers()))
                .map(numbers -> Remarks.marks(numbers, ofWarmup(run).isPresent()))
                .filter(marks -> !marks.isEmpty())
                .findFirst()
                .orElse("");
    }

    static String label(final MicroRecord benchmark) {
        return benchmark.name() + (Remarks.isQuiet(benchmark) ? "" : Remarks.MARK);
    }

    boolean isComplete() {
        return defects.isEmpty();
    }

    /** Returns whether there are neither defects nor remarks. */
    boolean isGood() {
        return isComplete() && remarks.isEmpty() && cold.isEmpty();
    }

    /** Returns the verdict in a few words. */
    String standing() {
        if (!isComplete()) {
            return "NOT VALID";
        }
        if (remarks.isEmpty() && !cold.isEmpty()) {
            return "VALID, BUT THE CODE MAY BE COLD";
        }
        return remarks.isEmpty() ? "VALID" : "COMPLETE, BUT THE MACHINE WAS BUSY";
    }

    /** Names the marks of a run that has remarks, after a space. */
    String usedMarks() {
        return cold.isEmpty() ? Remarks.MARK : (remarks.isEmpty() ? "" : Remarks.MARK + " or") + Remarks.COLD;
    }

    /** Explains the verdict. */
    String sentence() {
        final String marked =
                remarks.isEmpty() && cold.isEmpty() ? "" : " Figures with" + usedMarks() + " are less reliable.";
        return switch (defects.size()) {
            case 0 ->
                (aboveCapacity.isEmpty()
                                ? "Everything in the profile was measured"
                                : "The cluster lacks the capacity for " + String.join(", ", aboveCapacity)
                                        + ". The rest was measured")
                        + (isGood() ? ", and the machine was quiet." : "." + marked);
            case 1 -> "There is one problem. All other results are still usable." + marked;
            default -> "There are " + defects.size() + " problems. All other results are still usable." + marked;
        };
    }

    /** Returns all defects and remarks, one line each, defects first. */
    List<String> reasons() {
        return Stream.concat(Stream.concat(defects.stream(), remarks.stream()), cold.stream())
                .toList();
    }
}
