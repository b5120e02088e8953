package io.balsa.compare.fork;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Fails at the events that match {@code -Dfails}: the number of the fork in its arm, and {@code start}, {@code late} or {@code end}. */
@State(Scope.Thread)
public class FailingBenchmark {
    private final Path starts = Path.of(System.getProperty("turns.notes") + System.getProperty("turns.name"));

    private long number;

    @Setup
    public void start() throws IOException {
        number = Files.size(Files.writeString(starts, "x", StandardOpenOption.CREATE, StandardOpenOption.APPEND));
        reach("start");
    }

    @Setup(Level.Iteration)
    public void iterate() throws IOException {
        if (Files.size(starts) > number) {
            reach("late");
        }
    }

    @TearDown
    public void end() {
        reach("end");
    }

    @Benchmark
    public void pause() {
        LockSupport.parkNanos(1_000_000);
    }

    private void reach(final String event) {
        if ((number + event).matches(System.getProperty("fails"))) {
            throw new IllegalStateException("planted");
        }
    }
}
