package io.balsa.compare.fork;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * A benchmark that writes the start and the end of its iterations, and the end of its JVM, to the file of {@code -Dturns.notes}. It throws
 * with {@code -Dturns.fails=true}, and hangs with {@code -Dturns.hangs=true}. With {@code -Dturns.strays=true}, it leaves a thread running.
 * With {@code -Dturns.ticks=true}, another thread writes lines all the time.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class TurnsBenchmark {
    private static final int BYTES = Integer.getInteger("turns.bytes", 1024);

    private long value;

    /** Writes a line when the JVM ends. */
    @Setup(Level.Trial)
    public void prepareToLeave() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                note("leave");
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
        if (Boolean.getBoolean("turns.ticks")) {
            final Thread ticker = new Thread(TurnsBenchmark::tick);
            ticker.setDaemon(true);
            ticker.start();
        }
        if (Boolean.getBoolean("turns.strays")) {
            final Thread stray = new Thread(TurnsBenchmark::hang);
            stray.setDaemon(false);
            stray.start();
        }
    }

    /** Writes a line when an iteration starts. */
    @Setup(Level.Iteration)
    public void begin() throws IOException {
        note("begin");
    }

    /** Writes a line when an iteration ends. */
    @TearDown(Level.Iteration)
    public void end() throws IOException {
        note("end");
    }

    /** Writes the value of a flag that this benchmark requests. */
    @Benchmark
    @Fork(jvmArgsAppend = "-Dturns.own=asked")
    public long own() throws IOException {
        if (value == 0) {
            note(System.getProperty("turns.own"));
        }
        return ++value;
    }

    /** A parameter with characters that have a meaning in JMH's command line. */
    @State(Scope.Thread)
    public static class Text {
        @Param({"a,b=c", ""})
        public String text;
    }

    /** Writes the value of its parameter. */
    @Benchmark
    public long echo(final Text given) throws IOException {
        if (value == 0) {
            note("[" + given.text + "]");
        }
        return ++value;
    }

    /** Allocates an array of 1,024 bytes, or of {@code -Dturns.bytes}. */
    @Benchmark
    public byte[] allocate() {
        return new byte[BYTES];
    }

    private static void tick() {
        try {
            while (true) {
                note("tick");
                LockSupport.parkNanos(1_000_000);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void hang() {
        while (true) {
            LockSupport.park();
        }
    }

    private static void note(final String what) throws IOException {
        final Path notes = Path.of(System.getProperty("turns.notes"));
        final String name = System.getProperty("turns.name");
        Files.writeString(notes, name + " " + what + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Benchmark
    public long add() {
        if (Boolean.getBoolean("turns.fails")) {
            throw new IllegalStateException("as it was told to");
        }
        if (Boolean.getBoolean("turns.hangs")) {
            hang();
        }
        return value++;
    }
}
