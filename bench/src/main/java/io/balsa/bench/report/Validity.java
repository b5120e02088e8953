package io.balsa.bench.report;

import io.balsa.bench.probe.WarmupRecord;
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
 */
record Validity(List<String> defects, List<String> remarks, Optional<String> cold) {
    static Validity of(final RunRecord run) {
        return new Validity(
                run.defects(),
                Remarks.of(run),
                Optional.ofNullable(run.cluster().warmup()).map(WarmupRecord::remark));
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
        if (remarks.isEmpty() && cold.isPresent()) {
            return "VALID, BUT THE CODE MAY BE COLD";
        }
        return remarks.isEmpty() ? "VALID" : "COMPLETE, BUT THE MACHINE WAS BUSY";
    }

    /** Explains the verdict. */
    String sentence() {
        return switch (defects.size()) {
            case 0 ->
                remarks.isEmpty()
                        ? "Everything in the profile was measured, and the machine was quiet."
                        : "Everything in the profile was measured. The results named below are less reliable, and are"
                                + " not added to the history.";
            case 1 -> "There is one problem. All other results are still usable.";
            default -> "There are " + defects.size() + " problems. All other results are still usable.";
        };
    }

    /** Returns all defects and remarks, one line each, defects first. */
    List<String> reasons() {
        return Stream.concat(Stream.concat(defects.stream(), remarks.stream()), cold.stream())
                .toList();
    }
}
