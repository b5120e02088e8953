package io.balsa.bench.profiling;

import io.balsa.bench.compare.LoadArm;
import io.balsa.bench.compare.LoadComparison;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.turns.ClusterArm;
import io.balsa.bench.turns.ClusterTurns;
import io.balsa.bench.turns.StartedArm;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.Role;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.platform.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Profiles the clusters of two builds. They warm up and take turns as in a {@link LoadComparison}, so both run on the same machine speed.
 * The profiler of a paused cluster is paused with it.
 *
 * <p>Threading: one thread.
 */
public final class ClusterProfiler {
    /** Time to start two clusters, or to attach the profiler to their nodes and read its samples. */
    private static final double SETUP_SECONDS = 15;

    private final BenchSettings settings;
    private final Path dataPlace;
    private final Path directory;
    private final Map<String, LoadArm> arms;
    private final List<LoadSpec> loads;
    private final Map<Subject, Difference> found = new LinkedHashMap<>();
    private List<String> remarks = List.of();

    /**
     * What a differential flame graph shows.
     *
     * @param role {@code leader} or {@code follower}
     */
    public record Subject(String load, String role, ProfileEvent event) {}

    /** The samples of both builds. */
    public record Difference(Stacks old, Stacks young) {}

    /**
     * Prepares the profiling.
     *
     * @param settings the workload, the loads and the warm-up
     * @param dataPlace existing directory for the nodes' data
     * @param directory existing directory for the nodes' output
     */
    public ClusterProfiler(
            final BenchSettings settings,
            final Path dataPlace,
            final Path directory,
            final LoadArm old,
            final LoadArm young) {
        this.settings = settings;
        this.dataPlace = dataPlace;
        this.directory = directory;
        arms = Map.of(Role.OLD, old, Role.NEW, young);
        loads = LoadComparison.loads(settings, old, young);
    }

    /**
     * Runs the clusters, and returns the samples of all starts together.
     *
     * @param starts number of starts of each cluster
     * @param seconds time under each load, for each cluster, event and start
     * @throws IOException if a cluster fails, or cannot be profiled
     */
    public Map<Subject, Difference> record(final List<ProfileEvent> events, final int starts, final double seconds)
            throws IOException, InterruptedException {
        final double eventSeconds =
                2 * ClusterTurns.warmupSeconds(settings) + loads.size() * (2 * seconds + SETUP_SECONDS);
        final Progress progress = new Progress(
                        System.out, Terminal.isStandardOutput(), System::nanoTime, Double.POSITIVE_INFINITY)
                .endingBy(starts * (SETUP_SECONDS + events.size() * eventSeconds));
        try (ClusterTurns turns = new ClusterTurns(settings, dataPlace, progress)) {
            for (int start = 1; start <= starts; start++) {
                turns.start(List.of(cluster(Role.OLD, start), cluster(Role.NEW, start)));
                for (final ProfileEvent event : events) {
                    // The profiler's signals interrupt system calls. The JIT compiler must see that in the warm-up.
                    final Map<String, NodeRecorder> rehearsals = attach(turns, event);
                    turns.warmUp(loads);
                    turns.round(arm -> of(rehearsals, arm).stop());
                    for (final LoadSpec load : loads) {
                        progress.phase("profile %s, %s".formatted(load.name(), event.word()), 2 * seconds);
                        progress.result(record(turns, load, event, seconds));
                    }
                }
            }
            remarks = turns.remarks();
            return found;
        } catch (final IllegalStateException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            progress.finish();
        }
    }

    /** Returns what has distorted the samples, such as a busy machine or cold code; one line each. */
    public List<String> remarks() {
        return remarks;
    }

    /** Records one load, and returns the rates in words. */
    private String record(final ClusterTurns turns, final LoadSpec load, final ProfileEvent event, final double seconds)
            throws IOException, InterruptedException {
        final Map<String, NodeRecorder> recorders = attach(turns, event);
        final int rounds = (int) Math.ceil(seconds / load.totalSeconds());
        final Map<String, Double> rates = new TreeMap<>();
        for (int round = 0; round < rounds; round++) {
            turns.round(arm ->
                    rates.merge(arm.name(), arm.measure(load, null).sent().commandsPerSecond() / rounds, Double::sum));
        }
        turns.round(arm -> {
            for (final NodeSamples node : of(recorders, arm).finish(arm.leaderId(), null, directory)) {
                final Difference both = found.computeIfAbsent(
                        new Subject(load.name(), node.role(), event), _ -> new Difference(new Stacks(), new Stacks()));
                (arm.name().equals(Role.OLD) ? both.old() : both.young()).addAll(node.all());
                Files.delete(node.recording());
            }
            return found;
        });
        return "commands/s with the profiler: old %,.0f, new %,.0f".formatted(rates.get(Role.OLD), rates.get(Role.NEW));
    }

    private static Map<String, NodeRecorder> attach(final ClusterTurns turns, final ProfileEvent event)
            throws IOException, InterruptedException {
        return turns.round(arm -> new NodeRecorder(arm.cluster(), arm.leaderId(), event));
    }

    private static NodeRecorder of(final Map<String, NodeRecorder> recorders, final StartedArm arm) {
        return Objects.requireNonNull(recorders.get(arm.name()));
    }

    private ClusterArm cluster(final String name, final int start) {
        return new ClusterArm(
                name,
                NodeRecorder.prepared(Objects.requireNonNull(arms.get(name)).cluster()),
                List.of(),
                directory.resolve("nodes").resolve(name + "-" + start));
    }
}
