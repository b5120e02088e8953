package io.balsa.bench.run;

import io.balsa.bench.cluster.BenchCluster;
import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.cluster.ClusterSource;
import io.balsa.bench.cluster.ClusterSpec;
import io.balsa.bench.cluster.ClusterWatch;
import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.cluster.Topology;
import io.balsa.bench.gate.AllocationGate;
import io.balsa.bench.jmh.JmhSuite;
import io.balsa.bench.measure.LoadSender;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.probe.HiccupProbe;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.ClusterRecord;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.KneeRecord;
import io.balsa.bench.result.LimitSpread;
import io.balsa.bench.result.LoadRecord;
import io.balsa.bench.result.MicroRecord;
import io.balsa.bench.result.Remarks;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.result.RunRecord;
import io.balsa.bench.result.StagesRecord;
import io.balsa.bench.stages.StageSettings;
import io.balsa.bench.stats.LatencySummary;
import io.balsa.client.ClientException;
import io.balsa.client.StatusReport;
import io.balsa.codec.sbe.client.SyncMode;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.LatencyHistogram;
import io.balsa.compare.platform.Progress;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures everything that a profile asks for, in a fixed order. The machine is measured first, while it is idle. Next, the run sends the
 * loads to a warm cluster, and then kills its leader. The benchmarks run last, when the cluster no longer uses the cores.
 *
 * <p>If one part fails, the run records a problem and continues with the parts that are still possible. The results so far are saved after
 * each part, and are marked as unfinished. So a report can be written even if the run is killed. Threading: one thread.
 */
public final class BenchRun {
    private static final String SYNC_POLICY = "sync.policy";

    private final Profile profile;
    private final ClusterSource source;
    private final BenchSettings settings;
    private final NodeProfile nodes;
    private final Environment environment;
    private final RunDirectory directory;
    private final Path dataPlace;
    private final Instant startedAt;
    private final JmhSuite suite;
    private final RunPlan plan;
    private final Progress progress;
    private final MachineLooks looks;
    private final List<ObservedLoad> loads = new ArrayList<>();
    private final List<FailoverRecord> failovers = new ArrayList<>();
    private final List<MicroRecord> benchmarks = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    /** The problems that the measured build caused. */
    private final List<String> regressions = new ArrayList<>();

    private LatencySummary hiccup = LatencySummary.of(LatencyHistogram.create());
    private @Nullable KneeRecord knee;
    private @Nullable Thread shutdownHook;
    private ClusterRecord measured;
    private boolean durable;

    /**
     * Prepares a run.
     *
     * @param source the cluster to measure. The run kills the leader only if the run itself has started the nodes as separate processes. If
     *     the cluster was already running, the run skips the benchmarks.
     * @param directory directory for the results
     * @param dataPlace directory for the nodes' data during the run
     * @param terminal whether {@code out} is a terminal
     */
    public BenchRun(
            final Profile profile,
            final ClusterSource source,
            final Environment environment,
            final RunDirectory directory,
            final Path dataPlace,
            final Instant startedAt,
            final PrintStream out,
            final boolean terminal) {
        this.profile = profile;
        this.source = source;
        this.environment = environment;
        this.directory = directory;
        this.dataPlace = dataPlace;
        this.startedAt = startedAt;
        settings = possible(profile.settings(), source.form());
        nodes = StageSettings.applyTo(profile.nodes(), settings.integer(BenchSetting.STAGES_EVERY));
        measured = new ClusterRecord(source.form(), 0, null);
        durable = !"NEVER".equalsIgnoreCase(profile.nodes().nodeProperties().getProperty(SYNC_POLICY, "EVERY_BATCH"));
        suite = new JmhSuite(settings);
        plan = RunPlan.of(settings, suite);
        progress = new Progress(out, terminal, System::nanoTime, plan.totalSeconds());
        looks = new MachineLooks(dataPlace, settings, progress);
    }

    private static BenchSettings possible(final BenchSettings settings, final ClusterForm form) {
        return switch (form) {
            case PROCESSES -> {
                final Topology topology = Topology.of(settings);
                // Benchmarks would measure this machine, and not the hosts.
                final BenchSettings placed =
                        topology.hosts().isEmpty() ? settings : settings.with(BenchSetting.JMH_INCLUDE, "");
                // Fewer than three nodes cannot elect a leader after a kill.
                yield topology.nodes() < 3 ? placed.with(BenchSetting.FAILOVER_KILLS, "0") : placed;
            }
            case IN_PROCESS -> settings.with(BenchSetting.FAILOVER_KILLS, "0");
            case ADDRESSES -> settings.with(BenchSetting.FAILOVER_KILLS, "0").with(BenchSetting.JMH_INCLUDE, "");
        };
    }

    /** Returns the longest planned duration of the run. */
    public double plannedSeconds() {
        return plan.totalSeconds();
    }

    /**
     * Runs everything and saves {@code env.json}, {@code run.json} and {@code stages.json}.
     *
     * @throws IOException if the machine cannot be probed or a file cannot be written
     * @throws InterruptedException if the run is interrupted
     */
    public RunRecord execute() throws IOException, InterruptedException {
        directory.write(environment);
        if (environment.dataDisk().inMemory() && Topology.of(settings).hosts().isEmpty()) {
            problems.add("the data directory is in memory, so the run does not measure durable writes: directory="
                    + environment.dataDisk().directory() + ", file system="
                    + environment.dataDisk().fileSystem() + "; choose a directory on a disk with --data-dir");
        }
        looks.take("before all");
        progress.phase("wake-up delays of the idle machine", settings.seconds(BenchSetting.HICCUP_SECONDS));
        hiccup = LatencySummary.of(HiccupProbe.run(settings.nanos(BenchSetting.HICCUP_SECONDS)));
        saveUnfinished();
        if (plan.wantsCluster()) {
            runCluster();
        }
        look("after all loads");
        runBenchmarks();
        progress.finish();
        return save(problems);
    }

    /**
     * Saves the results so far, unless Ctrl-C is ending this process. Ctrl-C makes the current load fail. That failure must not overwrite
     * the results that were saved earlier.
     */
    private void saveUnfinished() throws IOException {
        if (isEnding()) {
            return;
        }
        final List<String> missing = plan.missing(
                loads.stream().map(load -> load.measured().load().name()).toList(),
                knee,
                failovers.size(),
                benchmarks.size());
        final List<String> told = new ArrayList<>(problems);
        told.add("the run did not finish" + (missing.isEmpty() ? "" : ": missing=" + String.join(", ", missing)));
        save(told);
    }

    private boolean isHere() {
        return source.form() != ClusterForm.ADDRESSES
                && Topology.of(settings).hosts().isEmpty();
    }

    private RunRecord save(final List<String> told) throws IOException {
        final List<LoadRecord> records =
                loads.stream().map(load -> load.toRecord(looks.all(), isHere())).toList();
        final RunRecord run = new RunRecord(
                RunRecord.SCHEMA_VERSION,
                directory.id(),
                profile.name(),
                startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
                Math.rint(progress.elapsedSeconds() * 10) / 10,
                environment.commit(),
                environment.dirty(),
                durable,
                Remarks.ofCold(records).map(measured::unsettled).orElse(measured),
                told,
                regressions,
                settings.values(),
                nodeProperties(),
                hiccup,
                looks.all(),
                LimitSpread.of(looks.all()),
                records,
                knee,
                failovers,
                benchmarks);
        directory.write(run);
        final StagesRecord stages = stages();
        if (!stages.loads().isEmpty()) {
            directory.write(stages);
        }
        return run;
    }

    private void look(final String name) throws IOException, InterruptedException {
        looks.take(name);
        saveUnfinished();
    }

    private void runCluster() throws IOException, InterruptedException {
        progress.phase(
                "the cluster: "
                        + (source.form() == ClusterForm.PROCESSES
                                ? Topology.of(settings).describe()
                                : source.form().word()),
                RunPlan.START_SECONDS);
        try (BenchCluster cluster = source.open(
                dataPlace, directory.nodes(), ClusterSpec.of(profile).withNodes(nodes))) {
            final Thread hook = new Thread(cluster::close, "bench-cluster-shutdown");
            shutdownHook = hook;
            Runtime.getRuntime().addShutdownHook(hook);
            try {
                cluster.start();
                ask(cluster);
                runLoads(cluster);
                if (cluster instanceof ProcessCluster processes) {
                    runFailovers(processes);
                }
            } catch (final IOException | IllegalStateException | ClusterException | ClientException e) {
                if (isEnding()) {
                    throw e;
                }
                final String cause = causeOf(e, cluster);
                problems.add(cause);
                progress.result("FAILED: " + cause);
            } finally {
                removeHook(hook);
            }
        }
    }

    /** A failed node or host explains more than the request that noticed it. */
    private static String causeOf(final Exception failure, final BenchCluster cluster) {
        try {
            cluster.check();
            return failure instanceof IOException ? failure.toString() : String.valueOf(failure.getMessage());
        } catch (final ClusterException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Asks the nodes how many members the cluster has, and whether they sync before they acknowledge. */
    private void ask(final BenchCluster cluster) {
        try (ClusterWatch watch = cluster.watch()) {
            final List<StatusReport> reports = watch.ask();
            measured = new ClusterRecord(source.form(), reports.size(), null);
            durable = reports.stream().allMatch(report -> report.syncMode() == SyncMode.EVERY_BATCH);
        }
    }

    /** Returns whether Ctrl-C is ending this process. The nodes are then stopped too, and nothing is left to measure. */
    private boolean isEnding() {
        return shutdownHook != null && shutdownHook.getState() != Thread.State.NEW;
    }

    private static void removeHook(final Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The JVM is shutting down, and the hook is already running.
            return;
        }
    }

    private void runLoads(final BenchCluster cluster) throws IOException, InterruptedException {
        if (!plan.wantsLoads()) {
            return;
        }
        try (LoadSender sender = LoadSender.open(cluster, settings, directory.nodes(), progress::tick);
                ClusterWatch watch = cluster.watch()) {
            final WarmLoads warm = WarmLoads.of(cluster, watch, sender, progress);
            final NodeObserver observer = new NodeObserver(cluster, watch, sender, settings, directory, progress);
            final WarmupRecord warmup = warm.warmUp(settings, LoadSpec.warmupOutstanding(settings), plan.warmupLoads());
            measured = new ClusterRecord(measured.form(), measured.nodes(), warmup);
            for (final LoadSpec spec : plan.closedLoops()) {
                if (RunPlan.isSingle(spec)) {
                    look("before " + spec.name());
                    runLoad(warm, observer, spec);
                    look("after " + spec.name());
                } else {
                    runLoad(warm, observer, spec);
                }
            }
            for (final LoadSpec spec : plan.openLoops()) {
                runLoad(warm, observer, spec);
            }
            if (KneeSweep.isWanted(settings)) {
                final KneeSweep sweep = new KneeSweep(settings, progress);
                while (!sweep.isOver()) {
                    knee = sweep.tryNext(warm, observer);
                    saveUnfinished();
                }
            }
        } finally {
            progress.reserve(0);
        }
    }

    private void runLoad(final WarmLoads warm, final NodeObserver observer, final LoadSpec spec)
            throws IOException, InterruptedException {
        final ObservedLoad load = warm.measure(spec, plan.isOptional(spec), observer::measure);
        loads.add(load);
        saveUnfinished();
        final LoadRecord record = load.toRecord(looks.all(), isHere());
        final LoadRecord.Numbers numbers = record.numbers();
        final WarmupRecord warmup = measured.warmup();
        progress.result(
                numbers == null
                        ? load.measured().sent().rateText() + ", " + record.failureText()
                        : load.measured().sent().describe(spec.name())
                                + Remarks.marks(numbers, warmup != null && warmup.remark() != null));
    }

    private void runFailovers(final ProcessCluster cluster) throws IOException, InterruptedException {
        final CheckedFailover trial = new CheckedFailover(cluster, settings, directory);
        for (int round = 1; round <= plan.kills(); round++) {
            progress.phase("leader killed under load, %d of %d".formatted(round, plan.kills()), plan.secondsPerKill());
            final FailoverRecord record = trial.run(round);
            failovers.add(record);
            if (record.failure() != null) {
                problems.add("failover " + round + ": " + record.failure());
            }
            saveUnfinished();
            progress.result(
                    record.recoverySeconds() == null
                            ? "FAILED: " + record.failure()
                            : "%.2f s to the next commit, acknowledged=%,d, lost=%d, applied twice=%d"
                                    .formatted(
                                            record.recoverySeconds(),
                                            record.acknowledged(),
                                            record.lost(),
                                            record.repeated()));
        }
    }

    private void runBenchmarks() throws InterruptedException {
        if (plan.benchmarks() == 0) {
            return;
        }
        final JmhSuite.Listener listener = new BenchmarkListener();
        try {
            if (settings.isOn(BenchSetting.JMH_GATE)) {
                runGate(listener);
            } else {
                problems.addAll(suite.run(directory.jmhJson(), directory.path().resolve("jmh.log"), listener)
                        .failures());
            }
        } catch (final IOException | RuntimeException e) {
            // Record the failure and do not throw, so that the results of the loads are still saved.
            problems.add("benchmarks could not be run: cause=" + e.getMessage());
        }
    }

    /** Saves the result of each benchmark as soon as it ends. */
    private final class BenchmarkListener implements JmhSuite.Listener {
        @Override
        public void onBenchmark(final int number, final String name) {
            progress.phase(
                    "benchmark %d of %d, %s".formatted(number, plan.benchmarks(), name), plan.secondsPerBenchmark());
        }

        @Override
        public void onMeasured(final MicroRecord record) {
            benchmarks.add(record);
            try {
                saveUnfinished();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private StagesRecord stages() {
        return new StagesRecord(
                StagesRecord.SCHEMA_VERSION,
                loads.stream()
                        .map(ObservedLoad::stages)
                        .flatMap(stages -> Optional.ofNullable(stages).stream())
                        .toList());
    }

    /** Checks that the benchmarks do not allocate. The measurements of this check replace the earlier results of the same benchmarks. */
    private void runGate(final JmhSuite.Listener listener) throws IOException, InterruptedException {
        final AllocationGate.Verdict verdict =
                new AllocationGate(settings, false, directory.path().resolve("allocation")).run(listener);
        for (final AllocationGate.Offender offender : verdict.offenders()) {
            regressions.add("a benchmark of the commit path allocates: benchmark="
                    + offender.record().name() + ", parameters="
                    + offender.record().parameters() + ", bytesPerOp="
                    + offender.record().allocatedBytesPerOp() + "; " + offender.where());
        }
        problems.addAll(regressions);
        problems.addAll(verdict.failures());
        benchmarks.clear();
        benchmarks.addAll(verdict.measured());
    }

    /** Returns the settings of the nodes. The result is empty if the cluster was already running, because its settings are then unknown. */
    private Map<String, String> nodeProperties() {
        return source.form() == ClusterForm.ADDRESSES ? Map.of() : Profile.effectiveSettings(nodes);
    }
}
