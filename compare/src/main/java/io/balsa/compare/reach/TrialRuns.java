package io.balsa.compare.reach;

import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.DataFiles;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.fork.Role;
import io.balsa.compare.platform.Heartbeat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/**
 * Runs benchmarks with the {@link Tracer}, and keeps their traces with the build. Each trial run has a JVM of its own. In a shared JVM, only
 * the first benchmark would run the code that fills a static field.
 *
 * <p>Threading: one thread, which runs several forks at a time.
 */
public final class TrialRuns {
    /** Each fork may take a large heap, so more processors do not run more forks. */
    private static final int MOST_AT_ONCE = 4;

    private static final int ITERATION_MS = 100;

    /** The length of a trial run. */
    enum Length {
        /** The optimizing compiler would only take processor time from the other forks. */
        SHORT(2, List.of("-XX:TieredStopAtLevel=1")),
        /** As long as a comparison waits for a late state, after the declared warm-up. */
        LONG(80, List.of());

        private final int iterations;
        private final List<String> flags;

        Length(final int iterations, final List<String> flags) {
            this.flags = flags;
            this.iterations = iterations;
        }

        ForkPlan applyTo(final ForkPlan plan) {
            final int warmups = this == LONG ? (int) (plan.warmupMs() / ITERATION_MS) : 0;
            return new ForkPlan(
                    plan.benchmark(), plan.parameters(), plan.mode(), 0, warmups + iterations, ITERATION_MS);
        }
    }

    private final Path ownJar;
    private final Path scratch;
    private final Consumer<String> progress;

    /**
     * Prepares the trial runs of one comparison.
     *
     * @param ownJar as for a {@link ForkRunner}
     * @param scratch an existing directory for temporary files
     */
    public TrialRuns(final Path ownJar, final Path scratch, final Consumer<String> progress) {
        this.ownJar = ownJar;
        this.scratch = scratch.toAbsolutePath();
        this.progress = progress;
    }

    /** Returns the trace of each benchmark, by its key. A run that has failed gives a trace with a gap, and is not kept. */
    Map<String, Trace> of(final Arm arm, final List<ForkPlan> plans, final Length length)
            throws IOException, InterruptedException {
        final Batch batch = new Batch(arm, length);
        plans.forEach(batch::recall);
        final int missing = batch.missing(plans).size();
        if (missing == 0) {
            return batch.traces;
        }
        progress.accept("finding out which methods the benchmarks call, in the " + Role.of(arm.name()) + " build: "
                + missing + (length == Length.LONG ? " longer" : "") + (missing == 1 ? " trial run" : " trial runs"));
        final int atOnce =
                Math.min(missing, Math.min(MOST_AT_ONCE, Runtime.getRuntime().availableProcessors()));
        return Heartbeat.during(progress, () -> batch.traces.size() + " of " + plans.size() + " are known", () -> {
            batch.runAll(batch.missing(plans), atOnce);
            if (atOnce > 1) {
                // A benchmark may need a file or a port for itself.
                batch.runAll(batch.missing(plans), 1);
            }
            batch.missing(plans).forEach(plan -> batch.traces.put(plan.key(), Trace.unknown("its trial run failed")));
            return batch.traces;
        });
    }

    /** The trial runs of one build and length. */
    private final class Batch {
        private final Map<String, Trace> traces = new ConcurrentHashMap<>();
        private final Arm arm;
        private final Length length;
        private final Path kept;
        private final List<String> files;

        Batch(final Arm arm, final Length length) throws IOException {
            this.arm = arm;
            this.length = length;
            files = DataFiles.stamps(arm);
            final Optional<Path> ofBuild = BuildStore.folderOf(arm.jar());
            kept = Files.createDirectories(
                    ofBuild.isPresent()
                            ? ofBuild.get().resolve("traces")
                            : Files.createTempDirectory(scratch, "traces-"));
        }

        private Path fileOf(final ForkPlan plan) {
            final String run = List.of(
                            length.applyTo(plan),
                            arm.javaHome(),
                            arm.jvmArguments(),
                            arm.addedArguments(),
                            files.hashCode())
                    .toString();
            return kept.resolve(UUID.nameUUIDFromBytes(run.getBytes(StandardCharsets.UTF_8)) + ".gz");
        }

        void recall(final ForkPlan plan) {
            try {
                traces.put(plan.key(), Trace.read(fileOf(plan)));
            } catch (final IOException e) {
                return; // The trace is missing or damaged, so the benchmark runs again.
            }
        }

        Queue<ForkPlan> missing(final List<ForkPlan> plans) {
            return plans.stream()
                    .filter(plan -> !traces.containsKey(plan.key()))
                    .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
        }

        void runAll(final Queue<ForkPlan> open, final int atOnce) throws IOException, InterruptedException {
            final ExecutorService threads = Executors.newFixedThreadPool(atOnce);
            try {
                final Callable<Boolean> worker = () -> runEach(open);
                for (final Future<Boolean> done : threads.invokeAll(Collections.nCopies(atOnce, worker))) {
                    done.get();
                }
            } catch (final ExecutionException e) {
                throw new IOException("a trial run could not start: cause=" + e.getCause(), e);
            } finally {
                threads.shutdownNow();
            }
        }

        private boolean runEach(final Queue<ForkPlan> open) throws IOException, InterruptedException {
            final Path folder = Files.createTempDirectory(scratch, "trial-");
            final Path file = folder.resolve("trace.gz");
            final Arm traced = arm.as(
                    arm.name(),
                    arm.label(),
                    Stream.concat(length.flags.stream(), Stream.of(agent(file))).toList());
            final ForkRunner runner = new ForkRunner(ownJar, folder);
            for (ForkPlan plan = open.poll(); plan != null; plan = open.poll()) {
                Files.deleteIfExists(file);
                final Contest alone = new Contest(length.applyTo(plan), List.of(traced));
                if (runner.run(alone, 0, 0).get(0).failure() == null && Files.exists(file)) {
                    Files.move(file, fileOf(plan), StandardCopyOption.REPLACE_EXISTING);
                    recall(plan);
                }
            }
            return true;
        }
    }

    /** Writes the jar of the agent, and returns its flag. */
    private static String agent(final Path trace) throws IOException {
        final Path jar = Files.createTempFile("versus-agent-", ".jar"); // The flag allows no "=" in this path.
        jar.toFile().deleteOnExit();
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", Calls.class.getName());
        manifest.getMainAttributes()
                .putValue("Boot-Class-Path", jar.getFileName().toString());
        final String entry = Type.getInternalName(Calls.class) + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream bytes = Objects.requireNonNull(Calls.class.getResourceAsStream("/" + entry))) {
            out.putNextEntry(new JarEntry(entry));
            bytes.transferTo(out);
        }
        final List<String> urls = new ArrayList<>(
                List.of(trace.toUri().toString(), ForkHelpers.jar().toUri().toString()));
        Stream.of(Tracer.class, ClassReader.class)
                .map(type -> type.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString()
                        .replace(" ", "%20"))
                .forEach(urls::add);
        return "-javaagent:" + jar + "=" + String.join(" ", urls);
    }
}
