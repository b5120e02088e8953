package io.balsa.compare.flames;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The events that the profiler can sample. */
public enum ProfileEvent {
    /** Processor time. */
    CPU("every 1 ms of processor time", "samples", List.of("interval=1000000")),
    /**
     * Wall-clock time, including waits. The profiler is told not to combine equal samples. Each sample needs its own time
     * stamp, so that the samples of slow commits can be found.
     */
    WALL("at most one sample per ms for each thread", "samples", List.of("interval=1000000", "nobatch")),
    /** Allocated bytes on the heap. */
    ALLOC("every 16 KiB", "bytes", List.of("alloc=16384")),
    /** Time during which threads wait for monitors and locks. */
    LOCK("waits of 1 µs or more", "ns", List.of("lock=1000"));

    private final String interval;
    private final String unit;
    private final List<String> options;

    ProfileEvent(final String interval, final String unit, final List<String> options) {
        this.interval = interval;
        this.unit = unit;
        this.options = options;
    }

    /**
     * Returns the event with the given name. The name has the format of {@link #word}.
     *
     * @throws IllegalArgumentException if no event has this name
     */
    public static ProfileEvent parse(final String word) {
        return Arrays.stream(values())
                .filter(event -> event.word().equals(word))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("no such event: found=" + word + ", expected=" + words()));
    }

    /** Returns all names, separated by commas. */
    public static String words() {
        return Arrays.stream(values()).map(ProfileEvent::word).collect(Collectors.joining(", "));
    }

    /** Returns the name that the command line uses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the sampling interval as text. */
    public String interval() {
        return interval;
    }

    /** Returns the unit in which the samples of a stack are added up, such as bytes. */
    public String unit() {
        return unit;
    }

    /** Returns the options for running the profiler as a JVM agent, separated by commas. */
    String agentOptions() {
        return String.join(",", options) + ",clock=monotonic";
    }

    /** Returns the options in the form that the profiler's command line needs. */
    List<String> commandArguments() {
        final List<String> arguments = new ArrayList<>(List.of("--event", word(), "--clock", "monotonic"));
        for (final String option : options) {
            final int equals = option.indexOf('=');
            arguments.add("--" + (equals < 0 ? option : option.substring(0, equals)));
            if (equals >= 0) {
                arguments.add(option.substring(equals + 1));
            }
        }
        return arguments;
    }
}
