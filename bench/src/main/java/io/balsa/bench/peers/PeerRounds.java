package io.balsa.bench.peers;

import io.balsa.bench.peers.trial.LoadFigures;
import io.balsa.bench.peers.trial.PeerLoad;
import io.balsa.bench.peers.trial.PeerTrial;
import io.balsa.bench.peers.trial.TrialPlan;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.turns.TurnEngine;
import io.balsa.compare.fork.FairOrder;
import io.balsa.compare.platform.Progress;
import io.balsa.rig.machine.LocalMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Measures all rounds of a plan. The clusters of a start warm up once, and then take turns under each load. If a start has only one round,
 * or clusters that cannot rest, its systems run one after another. A system that fails takes part again in the next start.
 *
 * <p>Threading: one thread. Ctrl-C kills all nodes and deletes their data.
 */
public final class PeerRounds implements AutoCloseable {
    static final int COLD_REPEATS = 2;

    private final PeersPlan plan;
    private final Path output;
    private final Progress progress;
    private final Path place;
    private final TurnEngine<TrialProcess> turns = new TurnEngine<>();
    private final List<Start> starts = new ArrayList<>();
    private final List<TrialProcess> processes = new ArrayList<>();
    private final Thread hook = new Thread(this::end, "bench-peers-shutdown");
    private volatile boolean isEnded;

    /** Receives the results so far. */
    @FunctionalInterface
    public interface Listener {
        /** Called whenever all systems have had their turn under a load. */
        void onTrials(List<PeerTrial> trials) throws IOException;
    }

    /** The results of one start of a system. */
    private static final class Start {
        private final String system;
        private final List<Integer> rounds;
        private final Map<Integer, List<LoadFigures>> figures = new HashMap<>();
        private String title;
        private @Nullable String failure;
        private @Nullable WarmupRecord warmup;

        Start(final String system, final List<Integer> rounds) {
            this.system = system;
            this.rounds = rounds;
            title = system;
        }

        List<LoadFigures> in(final int round) {
            return figures.computeIfAbsent(round, first -> new ArrayList<>());
        }

        Stream<PeerTrial> trials(final int loads) {
            return rounds.stream()
                    .filter(round -> failure != null || !in(round).isEmpty())
                    .map(round -> new PeerTrial(
                            system,
                            title,
                            round,
                            in(round).size() < loads ? failure : null,
                            List.copyOf(in(round)),
                            round.equals(rounds.get(0)) ? warmup : null));
        }
    }

    /** @param place directory for the nodes' data during the run */
    public PeerRounds(final PeersPlan plan, final PeersDirectory directory, final Path place, final Progress progress) {
        this.plan = plan;
        this.progress = progress;
        output = directory.path().toAbsolutePath();
        this.place = place;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Measures the systems that have a class path, and returns their trials in the order of the rounds. */
    public List<PeerTrial> run(final Map<String, String> classPaths, final Listener listener)
            throws IOException, InterruptedException {
        turns.onFailure((system, cause) -> {
            if (!isEnded) {
                latest(system).failure = cause.getMessage();
                progress.result(system + " failed: " + cause.getMessage());
            }
        });
        final FairOrder<String> order = new FairOrder<>(new Random());
        for (int start = 0; start < plan.starts(); start++) {
            final List<Integer> rounds = plan.roundsOf(start);
            final List<String> all = order.next(List.copyOf(classPaths.keySet()));
            final int together = rounds.size() == 1 || !plan.takesTurns() ? 1 : all.size();
            for (int from = 0; from < all.size(); from += together) {
                final String first = all.get(from);
                turns.start(
                        all.subList(from, from + together),
                        system -> system,
                        system -> start(system, rounds, Objects.requireNonNull(classPaths.get(system))));
                for (final List<PeerLoad> group : plan.groups()) {
                    warmUp(group.stream()
                            .filter(load -> load.groupCase() == null && !load.isCold())
                            .toList());
                    measure(
                            group.stream()
                                    .filter(load -> plan.gives(load, first))
                                    .toList(),
                            rounds,
                            listener);
                }
            }
        }
        turns.close();
        return trials();
    }

    private TrialProcess start(final String system, final List<Integer> rounds, final String classPath)
            throws IOException, InterruptedException {
        progress.phase("start " + system, plan.startSeconds());
        starts.add(new Start(system, rounds));
        final TrialProcess process = launch(system, rounds.get(0), classPath);
        latest(system).title = process.awaitStart();
        return process;
    }

    private synchronized TrialProcess launch(final String system, final int round, final String classPath)
            throws IOException {
        checkRunning();
        final LocalMachine machine = new LocalMachine(place);
        final TrialPlan trial = new TrialPlan(
                system,
                round,
                plan.nodes(),
                plan.clients(),
                plan.durable(),
                plan.memoryMegabytes(),
                plan.loads(),
                plan.leadSeconds(),
                plan.seconds(),
                machine.folder(),
                machine.memoryFolder(),
                output.toString(),
                plan.hosts(),
                plan.settings());
        final TrialProcess process = new TrialProcess(trial, classPath, machine, progress);
        processes.add(process);
        return process;
    }

    private void warmUp(final List<PeerLoad> group) throws IOException, InterruptedException {
        if (plan.warmupSeconds(group) == 0) {
            return;
        }
        progress.phase("warm up until compiler and rate have settled", turns.size() * plan.warmupSeconds(group));
        // A slice of the warm-up ends with its last answer, which takes seconds under many conflicts.
        final long endNs = System.nanoTime() + Math.round(turns.size() * plan.warmupLimitSeconds(group) * 1e9);
        final BooleanSupplier isLate = () -> plan.hasRanges() && System.nanoTime() > endNs;
        turns.settle(use -> plan.warmup(group, use).until(isLate), false, (arm, seconds) -> arm.warmUp(group, seconds))
                .forEach((system, warmup) -> {
                    // Keep the first warm-up, which began with cold code, or a later one that did not settle.
                    if (latest(system).warmup == null || warmup.remark() != null) {
                        latest(system).warmup = warmup;
                    }
                    progress.result(system + ": "
                            + warmup.describe()
                                    .replace(BenchSetting.WARMUP_LIMIT_SECONDS.key(), "--warmup-limit")
                                    .replace("--minutes", "--warmup-limit"));
                });
    }

    /** The rounds of a load follow each other, so that the fair order balances the positions under each load. */
    private void measure(final List<PeerLoad> group, final List<Integer> rounds, final Listener listener)
            throws IOException, InterruptedException {
        for (final PeerLoad load : group) {
            for (final int round : PeersPlan.roundsFor(load, rounds)) {
                if (PeersPlan.warmsBetweenRounds(load) && round != rounds.get(0)) {
                    warmUp(List.of(load));
                }
                progress.phase(
                        "round %d of %d: %s".formatted(round, plan.rounds(), load.words()),
                        turns.size() * plan.turnSeconds(load));
                turns.round(arm -> measureWarm(arm, load, round)).forEach((system, figures) -> {
                    latest(system).in(round).add(figures);
                    progress.result(system + ": " + figures.words());
                });
                checkRunning();
                listener.onTrials(trials());
            }
        }
    }

    /** A system whose warm-up has not settled would only be cold again. */
    private LoadFigures measureWarm(final TrialProcess arm, final PeerLoad load, final int round)
            throws IOException, InterruptedException {
        final WarmupRecord warmup = latest(arm.name()).warmup;
        int repeats = warmup != null && warmup.remark() == null ? COLD_REPEATS : 0;
        LoadFigures figures = arm.measure(load, round);
        while (figures.isWorthRepeating() && repeats-- > 0) {
            progress.result(arm.name() + ": the compilers were at work; measuring again");
            figures = arm.measure(load, round);
        }
        latest(arm.name()).title = arm.title();
        return figures;
    }

    private Start latest(final String system) {
        return starts.stream()
                .filter(start -> start.system.equals(system))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private List<PeerTrial> trials() {
        return starts.stream()
                .flatMap(start -> start.trials(plan.loads().size()))
                .sorted(Comparator.comparingInt(PeerTrial::round))
                .toList();
    }

    private void checkRunning() throws IOException {
        if (isEnded) {
            throw new IOException("the run is being stopped");
        }
    }

    /** Ignores errors: the next run in the same directory deletes the folders. */
    private synchronized void end() {
        isEnded = true;
        processes.forEach(process -> CloseHelper.quietClose(process::close));
    }

    @Override
    public void close() {
        end();
        // Removing a hook fails if the JVM is already shutting down.
        CloseHelper.quietClose(() -> Runtime.getRuntime().removeShutdownHook(hook));
    }
}
