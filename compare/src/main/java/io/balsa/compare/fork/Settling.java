package io.balsa.compare.fork;

import java.util.ArrayList;
import java.util.List;

/** Decides whether a fork has warmed up: its JIT compiler is nearly idle, and its speed no longer changes. */
final class Settling {
    /** Number of latest iterations that are examined. */
    private static final int WINDOW = 5;
    /** A compiler with a backlog works all the time. Without one, it still compiles rare paths, JMH and the profilers. */
    private static final double IDLE_COMPILER_SHARE = 0.3;

    private static final double SAME_SPEED = 1.05;

    private record Step(double time, double lengthMs, double compilingMs) {}

    private final List<Step> steps = new ArrayList<>();
    private boolean wasSettled;

    /** Adds an iteration: its time per operation, its length, and how long the compiler has worked since the previous iteration. */
    void add(final double time, final double lengthMs, final double compilingMs) {
        steps.add(new Step(time, lengthMs, compilingMs));
    }

    /** A fork stays settled while its compiler is idle. On a busy machine, the speeds of all forks are rarely even at the same time. */
    boolean isSettled() {
        final int size = steps.size();
        final int window = Math.min(WINDOW, size / 2);
        if (window == 0) {
            return false;
        }
        final List<Step> latest = steps.subList(size - window, size);
        final List<Step> before = steps.subList(size - 2 * window, size - window);
        wasSettled = latest.stream().mapToDouble(Step::compilingMs).sum()
                        <= IDLE_COMPILER_SHARE
                                * latest.stream().mapToDouble(Step::lengthMs).sum()
                && (wasSettled || !(isSlower(before, latest) || isSlower(latest, before)));
        return wasSettled;
    }

    /** Compares the best and the median times. A busy machine rarely moves both. */
    private static boolean isSlower(final List<Step> one, final List<Step> other) {
        final double[] slow = one.stream().mapToDouble(Step::time).sorted().toArray();
        final double[] fast = other.stream().mapToDouble(Step::time).sorted().toArray();
        return slow[0] > SAME_SPEED * fast[0] && slow[slow.length / 2] > SAME_SPEED * fast[fast.length / 2];
    }
}
