package io.balsa.compare.platform;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Prints the progress of a long command: one line per phase, and one per result. On a terminal, the last line is updated with the elapsed
 * time. If the output is not a terminal, no line is overwritten, and a long phase repeats its line every half minute.
 */
public final class Progress {
    private static final double NS_PER_SECOND = 1e9;
    private static final long REPEAT_NS = 30_000_000_000L;
    private static final String ERASE = "\r\u001b[K";

    private final PrintStream out;
    private final boolean terminal;
    private final LongSupplier clock;
    private final long startNs;
    private double leftSeconds;
    private String phase = "";
    private double phaseSeconds;
    private long phaseStartNs;
    private long printedNs;

    /**
     * Starts the clock.
     *
     * @param clock current time in ns
     * @param plannedSeconds planned duration of the whole run
     */
    public Progress(
            final PrintStream out, final boolean terminal, final LongSupplier clock, final double plannedSeconds) {
        this.out = out;
        this.terminal = terminal;
        this.clock = clock;
        leftSeconds = plannedSeconds;
        startNs = clock.getAsLong();
        phaseStartNs = startNs;
        printedNs = startNs;
    }

    /** Returns the time since the start. */
    public double elapsedSeconds() {
        return (clock.getAsLong() - startNs) / NS_PER_SECOND;
    }

    /**
     * Starts a phase.
     *
     * @param seconds planned duration
     */
    public void phase(final String name, final double seconds) {
        phase(name, seconds, leftSeconds - phaseSeconds);
    }

    /**
     * Starts a phase, and corrects the planned duration of the whole run.
     *
     * @param seconds planned duration of this phase
     * @param secondsLeft planned duration of this phase and all following ones
     */
    public void phase(final String name, final double seconds, final double secondsLeft) {
        leftSeconds = secondsLeft;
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

    /** Prints a line that stays, also on a terminal, and corrects the planned duration of the rest. */
    public void step(final String text, final double secondsLeft) {
        phase(text, 0, secondsLeft);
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
            out.println(line());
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

    private String line() {
        final double inPhase = Math.min(phaseSeconds, (clock.getAsLong() - phaseStartNs) / NS_PER_SECOND);
        return String.format(
                Locale.ROOT,
                "[%3.0f s, about %3.0f s left] %s",
                elapsedSeconds(),
                Math.max(0, leftSeconds - inPhase),
                phase);
    }
}
