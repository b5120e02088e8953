package io.balsa.compare.platform;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Prints the progress of a long command: one line per phase, and one per result. On a terminal, the last line is updated with the elapsed
 * time. If the output is not a terminal, no line is overwritten, and a long phase repeats its line every half minute.
 *
 * <p>The time left is a limit. So callers plan each phase at its longest, and the time left drops when a phase ends early. If phases take
 * longer than planned, the machine is slow, and the rest of the plan grows in proportion. A line says if its own phase is overdue.
 */
public final class Progress {
    private static final double NS_PER_SECOND = 1e9;
    private static final long REPEAT_NS = 30_000_000_000L;
    private static final double OVERDUE_SECONDS = 2;
    /** This share of the plan counts as done on time, so that one slow start does not multiply the whole plan. */
    private static final double TRUSTED_SHARE = 0.1;

    private static final String ERASE = "\r\u001b[K";

    private final PrintStream out;
    private final boolean terminal;
    private final LongSupplier clock;
    private final long startNs;
    private double limitSeconds = Double.POSITIVE_INFINITY;
    /** The planned time of the phases that have not started. */
    private double laterSeconds;

    private double reservedSeconds;
    private double onTimeSeconds;
    private double overdueSeconds;
    private boolean isPhaseKept;
    private String phase = "";
    private double phaseSeconds;
    private long phaseStartNs;
    private long printedNs;

    /**
     * Starts the clock.
     *
     * @param clock current time in ns
     * @param plannedSeconds longest duration of all phases; infinite if only {@link #endingBy} limits them
     */
    public Progress(
            final PrintStream out, final boolean terminal, final LongSupplier clock, final double plannedSeconds) {
        this.out = out;
        this.terminal = terminal;
        this.clock = clock;
        laterSeconds = plannedSeconds;
        onTimeSeconds = Math.max(1, TRUSTED_SHARE * plannedSeconds);
        startNs = clock.getAsLong();
        phaseStartNs = startNs;
        printedNs = startNs;
    }

    /** Sets the time since the start at which the command stops its work, whatever the plan says. Returns this object. */
    public Progress endingBy(final double seconds) {
        limitSeconds = seconds;
        return this;
    }

    /** Removes phases from the plan that are no longer needed. */
    public void skip(final double seconds) {
        laterSeconds = Math.max(0, laterSeconds - seconds);
    }

    /** Sets the time that later phases may take in addition to their plan. */
    public void reserve(final double seconds) {
        reservedSeconds = seconds;
    }

    /** Gives some of the reserved time to the current phase. */
    public void useReserve(final double seconds) {
        reservedSeconds -= seconds;
        phaseSeconds += seconds;
    }

    /** Returns the time since the start. */
    public double elapsedSeconds() {
        return (clock.getAsLong() - startNs) / NS_PER_SECOND;
    }

    /**
     * Starts a phase.
     *
     * @param seconds longest planned duration; 0 if it is unknown
     */
    public void phase(final String name, final double seconds) {
        if (phaseSeconds > 0) {
            onTimeSeconds += Math.min(phaseSeconds, secondsInPhase());
            overdueSeconds += Math.max(0, secondsInPhase() - phaseSeconds);
        }
        skip(seconds);
        isPhaseKept = false;
        phase = name;
        phaseSeconds = seconds;
        phaseStartNs = clock.getAsLong();
        printedNs = phaseStartNs;
        if (terminal) {
            tick();
        } else {
            out.println(line());
        }
    }

    /** Prints a line that stays, also on a terminal. */
    public void step(final String text) {
        phase(text, 0);
        if (terminal) {
            out.println();
        }
        phase = "";
    }

    /** Updates the displayed time. */
    public void tick() {
        if (terminal) {
            out.print(ERASE + line());
            out.flush();
        } else if (clock.getAsLong() - printedNs >= REPEAT_NS) {
            printedNs = clock.getAsLong();
            out.println(line());
        }
    }

    /** Prints a result of the phase. */
    public void result(final String text) {
        if (terminal) {
            out.print(ERASE);
            if (!isPhaseKept) {
                out.println(line());
            }
            isPhaseKept = true;
        }
        out.println("    " + text);
    }

    /** Removes the progress line, so that other output can follow. */
    public void finish() {
        if (terminal) {
            out.print(ERASE);
            out.flush();
        }
    }

    /** Returns a new progress object that measures time from now, but prints nothing. Use it for parts of a phase. */
    public Progress silent() {
        return new Progress(
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8), false, clock, 0);
    }

    private double secondsInPhase() {
        return (clock.getAsLong() - phaseStartNs) / NS_PER_SECOND;
    }

    private String line() {
        return String.format(Locale.ROOT, "[%3.0f s, %s] %s", elapsedSeconds(), timeLeft(), phase);
    }

    private String timeLeft() {
        final double untilLimit = limitSeconds - elapsedSeconds();
        if (untilLimit < 0) {
            return "the time is over";
        }
        final double pace = 1 + overdueSeconds / onTimeSeconds;
        final double ofPhase = pace * phaseSeconds - secondsInPhase();
        final double planned = Math.max(0, ofPhase) + pace * (laterSeconds + reservedSeconds);
        final boolean isOpenEnded = planned < untilLimit && (phaseSeconds == 0 || ofPhase < -OVERDUE_SECONDS);
        return String.format(
                Locale.ROOT,
                "up to %3.0f s %s",
                Math.min(planned, untilLimit),
                isOpenEnded ? "after this step" : "left");
    }
}
