package io.balsa.compare.fork;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.runner.IterationType;

/** Benchmarks for real pairs. At the end of its trial, a fork writes on which cores it may run into the folder {@code -Dcore.folder}. */
@State(Scope.Thread)
@Warmup(iterations = 3, time = 2)
public class CoreBenchmark {
    private final Path folder = Path.of(System.getProperty("core.folder"));
    private final long pid = ProcessHandle.current().pid();

    private FileChannel shared;
    private MappedByteBuffer owner;
    private FileLock lock;
    private int calls;

    @Setup(Level.Trial)
    public void open() throws IOException {
        shared = FileChannel.open(
                folder.resolve("shared"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        owner = shared.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
    }

    @TearDown(Level.Trial)
    public void close() throws IOException {
        shared.close();
        final String cores =
                Files.exists(Path.of("/proc/thread-self")) ? cores("thread-self") + " " + cores("self") : "";
        Files.writeString(
                folder.resolve("cores"),
                cores + " " + Runtime.getRuntime().availableProcessors() + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    static String cores(final String task) throws IOException {
        return SharedCore.status(Path.of("/proc", task), "Cpus_allowed_list");
    }

    @Benchmark
    public int count() {
        return calls++;
    }

    /** Writes the length of each iteration in ms. */
    @State(Scope.Thread)
    public static class SlowSetup {
        @Setup(Level.Iteration)
        public void prepare(final IterationParams iteration) throws IOException {
            LockSupport.parkNanos(30_000_000);
            Files.writeString(
                    Path.of(System.getProperty("core.folder"), "lengths"),
                    iteration.getTime().convertTo(TimeUnit.MILLISECONDS) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    @Benchmark
    @Warmup(iterations = 3, time = 300, timeUnit = TimeUnit.MILLISECONDS)
    public int prepared(final SlowSetup setup) {
        return calls++;
    }

    /** Stands for a cache that the other fork empties. */
    @Benchmark
    public void refill() {
        if (owner.getLong(0) != pid) {
            owner.putLong(0, pid);
            LockSupport.parkNanos(20_000_000);
        }
    }

    /** Each arm has a lock of its own, as with a database in its working folder. */
    @Benchmark
    public void lock() throws IOException {
        if (lock == null) {
            lock = Objects.requireNonNull(shared.tryLock(Integer.getInteger("core.arm"), 1, false), "locked");
        }
    }

    @Benchmark
    public void lockInNewArm() throws IOException {
        if (Integer.getInteger("core.arm") == 9) {
            lock();
        }
    }

    /** Starts threads only after the warm-up. */
    @Benchmark
    public void spawn(final IterationParams iteration) throws InterruptedException {
        if (iteration.getType() == IterationType.MEASUREMENT) {
            final Thread thread = new Thread(Thread::yield);
            thread.start();
            thread.join();
        }
    }
}
