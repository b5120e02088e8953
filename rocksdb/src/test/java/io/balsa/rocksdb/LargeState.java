package io.balsa.rocksdb;

import io.balsa.client.BalsaClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;
import org.agrona.IoUtil;

/** The program of {@code scripts/large-state}; its help text describes the steps. */
final class LargeState {
    private static final int MB = 1_000_000;
    private static final int ROWS_PER_COMMAND = 50;
    private static final long REQUEST_INTERVAL_NS = 1_000_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final ServiceProcesses nodes;
    private final BalsaClient client;
    private final long rows;
    private long peakDiskBytes;
    private long peakMemoryBytes;

    private LargeState(final ServiceProcesses nodes, final BalsaClient client, final long rows) {
        this.nodes = nodes;
        this.client = client;
        this.rows = rows;
    }

    public static void main(final String[] arguments) throws Exception {
        final List<String> flags =
                new ArrayList<>(List.of("-Xmx128m", "-XX:MaxDirectMemorySize=256m", "-XX:+UseSerialGC"));
        // The default would keep 5 GB of these long commands, and the follower would need no snapshot.
        flags.add("-Dnode.log.tail.entries=1000");
        final List<Long> sizes = new ArrayList<>();
        for (final String argument : arguments) {
            if (argument.contains("=")) {
                flags.add("-Dnode." + argument);
            } else if (argument.matches("[1-9]\\d{0,7}")) {
                sizes.add(Long.parseLong(argument) * MB);
            } else {
                refuse("neither a size in megabytes nor a setting: " + argument);
            }
        }
        for (final long bytes : sizes.isEmpty() ? List.of(800L * MB) : sizes) {
            final Path target = Files.createDirectories(Path.of(System.getProperty("balsa.home"), "target"));
            final long neededBytes = 6 * bytes + 6000L * MB;
            if (target.toFile().getUsableSpace() < neededBytes) {
                refuse("too little free disk space: folder=" + target + ", neededMegabytes=" + neededBytes / MB);
            }
            final Path folder = Files.createTempDirectory(target, "large-state-");
            final ServiceProcesses nodes = new ServiceProcesses(folder, Rows.class, Duration.ofMinutes(30), flags);
            final Runnable cleanUp = () -> {
                nodes.close();
                ServiceProcesses.IDS.forEach(
                        id -> IoUtil.delete(nodes.data(id).getParent().toFile(), true));
            };
            Runtime.getRuntime().addShutdownHook(new Thread(cleanUp));
            print("state: %d MB; logs in %s", bytes / MB, folder);
            try (BalsaClient client = BalsaClient.open(nodes.clients().build())) {
                nodes.startAll();
                new LargeState(nodes, client, bytes / Rows.ROW_BYTES).measure();
            } finally {
                cleanUp.run();
            }
        }
    }

    private void measure() throws Exception {
        write("fill", rows, row -> row);
        write("overwrite", rows / 4, row -> random.nextLong(rows));
        latency("warm-up", () -> pause(30));
        latency("undisturbed", () -> pause(20));
        latency("snapshots", () -> {
            for (int i = 0; i < 9; i++) {
                nodes.snapshot(1 + i % 3);
                pause(1);
            }
        });
        restarts();

        final int leader = nodes.leader();
        final int follower = leader % 3 + 1;
        nodes.kill(follower);
        IoUtil.delete(nodes.data(follower).toFile(), false);
        latency("warm-up", () -> pause(20));
        latency("one node down", () -> pause(10));
        latency("catch-up", () -> {
            nodes.start(follower);
            nodes.await("the catch-up", () -> {
                pause(1);
                return nodes.status(leader).commitIndex() - 100
                        <= nodes.status(follower).appliedIndex();
            });
        });
        print("resident memory without mapped files, peak of a node: %d MB", peakMemoryBytes / MB);
    }

    private void restarts() throws IOException {
        final long[] timesMs = new long[3];
        for (int i = 0; i < timesMs.length; i++) {
            nodes.close();
            final long startNs = System.nanoTime();
            nodes.startAll();
            client.query(randomKey());
            timesMs[i] = (System.nanoTime() - startNs) / 1_000_000;
        }
        print("restart after a kill of all nodes, until a read is answered: %s ms", Arrays.toString(timesMs));
    }

    private void write(final String name, final long count, final LongUnaryOperator keys) {
        final Queue<CompletableFuture<?>> open = new ArrayDeque<>();
        final long startNs = System.nanoTime();
        for (long row = 0; row < count; row += ROWS_PER_COMMAND) {
            open.add(client.commandAsync(command(row, ROWS_PER_COMMAND, keys)));
            if (open.size() > 32) {
                open.remove().join();
            }
            if (row % 10_000 == 0) {
                sample();
                System.err.print(name + ": " + 100 * row / count + "%\r");
            }
        }
        open.forEach(CompletableFuture::join);
        print(
                "%s: %.0f MB/s, disk %.2f",
                name, 1e3 * count * Rows.ROW_BYTES / (System.nanoTime() - startNs), takeDiskPeak());
    }

    /** Sends requests at a fixed rate while a step runs. Each latency counts from the time at which the request was due. */
    private void latency(final String name, final Step step) throws Exception {
        System.err.print(name + " ...\r");
        final FutureTask<?> running = new FutureTask<>(() -> {
            step.run();
            return null;
        });
        final Thread thread = new Thread(running);
        thread.setDaemon(true);
        thread.start();
        final List<CompletableFuture<Long>> answers = new ArrayList<>();
        final long startNs = System.nanoTime();
        do {
            final long dueNs = startNs + answers.size() * REQUEST_INTERVAL_NS;
            while (System.nanoTime() < dueNs) {
                LockSupport.parkNanos(dueNs - System.nanoTime());
            }
            final CompletableFuture<?> answer = random.nextBoolean()
                    ? client.queryAsync(randomKey())
                    : client.commandAsync(command(0, 1, row -> random.nextLong(rows)));
            answers.add(answer.thenApply(any -> System.nanoTime() - dueNs));
        } while (!running.isDone());
        running.get();
        final double[] ms = answers.stream()
                .mapToDouble(answer -> answer.join() / 1e6)
                .sorted()
                .toArray();
        print(
                "%s: %.0f s, p50 %.2f ms, p99 %.2f ms, max %.0f ms, disk %.2f",
                name,
                ms.length * REQUEST_INTERVAL_NS / 1e9,
                ms[ms.length / 2],
                ms[(int) (ms.length * 0.99)],
                ms[ms.length - 1],
                takeDiskPeak());
    }

    private byte[] command(final long firstRow, final int count, final LongUnaryOperator keys) {
        final ByteBuffer command = ByteBuffer.allocate(count * Rows.ROW_BYTES);
        random.nextBytes(command.array());
        for (int i = 0; i < count; i++) {
            command.putLong(i * Rows.ROW_BYTES, keys.applyAsLong(firstRow + i));
        }
        return command.array();
    }

    private byte[] randomKey() {
        return ByteBuffer.allocate(Long.BYTES).putLong(random.nextLong(rows)).array();
    }

    private void pause(final int seconds) {
        for (int i = 0; i < seconds; i++) {
            LockSupport.parkNanos(1_000_000_000);
            sample();
        }
    }

    /** Updates the peaks. */
    private void sample() {
        try {
            for (final int id : ServiceProcesses.IDS) {
                if (nodes.process(id) != null) {
                    peakDiskBytes = Math.max(peakDiskBytes, bytesWithoutLog(nodes.data(id)));
                    peakMemoryBytes = Math.max(peakMemoryBytes, memoryBytes(nodes.process(id)));
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the peak of the fullest disk since the last call, as a multiple of the state. */
    private double takeDiskPeak() {
        sample();
        final double peak = (double) peakDiskBytes / rows / Rows.ROW_BYTES;
        peakDiskBytes = 0;
        return peak;
    }

    private static long memoryBytes(final Process process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("RssAnon"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    /** Counts a file with several links once. Skips files that the node deletes meanwhile. */
    private static long bytesWithoutLog(final Path data) throws IOException {
        final Map<Object, Long> lengths = new HashMap<>();
        Files.walkFileTree(data, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) {
                if (!file.startsWith(data.resolve("log"))) {
                    lengths.put(attributes.fileKey(), attributes.size());
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(final Path file, final IOException e) {
                return FileVisitResult.CONTINUE;
            }
        });
        return lengths.values().stream().mapToLong(Long::longValue).sum();
    }

    private static void print(final String format, final Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    private static void refuse(final String problem) {
        System.err.println(problem + "; see --help");
        System.exit(2);
    }

    private interface Step {
        void run() throws IOException;
    }
}
