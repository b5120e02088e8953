package io.balsa.compare.comparison;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.verdict.Replay;
import java.util.List;

/**
 * Three arms that test how reliable the verdicts are. Two arms are identical copies of a build. The third copy is slowed down by a known amount.
 */
public final class RecordedArms {
    private final Arm own;
    private final List<String> handicap;

    /**
     * Creates the arms of a build.
     *
     * @param handicap JVM flags that make the third arm slower
     */
    public RecordedArms(final Arm own, final List<String> handicap) {
        this.own = own;
        this.handicap = List.copyOf(handicap);
    }

    /** Returns the first of the two identical arms. */
    public Arm one() {
        return own.as(Replay.ARM_A, own.label(), List.of());
    }

    /** Returns the second of the two identical arms. */
    public Arm other() {
        return own.as(Replay.ARM_SAME, own.label(), List.of());
    }

    /** Returns all three arms for each benchmark. */
    List<Contest> withSlower(final List<ForkPlan> plans) {
        final Arm slower = own.as(Replay.ARM_SLOW, own.label() + ", slowed", handicap);
        return plans.stream()
                .map(plan -> new Contest(plan, List.of(one(), other(), slower)))
                .toList();
    }
}
