package io.balsa.compare.comparison;

import io.balsa.compare.build.ChangedCode;
import io.balsa.compare.build.ClassReport;
import io.balsa.compare.build.Edits;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.EnvironmentReader;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.fork.ForkSchedule;
import io.balsa.compare.fork.ForkSchedule.Contest;
import io.balsa.compare.platform.Progress;
import io.balsa.compare.reach.Scope;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.StoppingRule;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the forks of two arms and judges them.
 *
 * <p>Threading: one thread. If the process is killed, the directory contains the forks that ran, and {@link Judgement} can judge them
 * later.
 */
public final class Comparison {
    private final ComparisonDirectory directory;
    private final Suite suite;
    private final NoiseHistory noise;
    private final ComparisonPlan plan;
    private final Instant startedAt;
    private final ForkRunner runner;
    private final Edits edits;
    private volatile @Nullable Continuation running;

    /** Forks that ran earlier. They belong to a baseline, or to the comparison that is being resumed. */
    private final List<ForkRecord> earlier = new ArrayList<>();

    /**
     * Creates a comparison.
     *
     * @param directory directory for its files
     * @param suite the program that runs the forks
     * @param noise recorded variation between runs of identical code on this machine
     * @param plan the benchmarks and how long they run
     * @param edits the sources that differ between the builds
     */
    public Comparison(
            final ComparisonDirectory directory,
            final Suite suite,
            final Instant startedAt,
            final NoiseHistory noise,
            final ComparisonPlan plan,
            final Edits edits) {
        this.directory = directory;
        this.suite = suite;
        this.startedAt = startedAt;
        this.noise = noise;
        this.plan = plan;
        this.edits = edits;
        runner = new ForkRunner(suite.jar(), directory.path());
    }

    /**
     * Runs the forks of two arms in turns and judges them. The comparison ends early if more forks would not change the result.
     *
     * @param remarks notes that the report shows with the verdicts, one per line
     * @param scope what the comparison covers; null if that is unknown
     */
    public ComparisonRecord run(
            final Kind kind,
            final Arm armA,
            final Arm armB,
            final List<String> remarks,
            final @Nullable Scope scope,
            final Progress progress)
            throws IOException, InterruptedException {
        final int fewest = StoppingRule.FORKS.fewestPairs();
        final ComparisonRecord begun =
                begin(kind, of(armA), of(armB), fewest, remarks).covering(scope);
        directory.write(begun);
        return measure(new Continuation(begun, plan), armA, armB, progress);
    }

    /**
     * Continues a comparison of the same two builds and judges all of its forks. Each repeated judgement adds a risk of a false alarm. So
     * each judgement uses a lower error rate than the previous one; see {@link io.balsa.compare.verdict.Question}. {@link Continuation}
     * selects the benchmarks that run again.
     */
    public ComparisonRecord resume(final Arm armA, final Arm armB, final Progress progress)
            throws IOException, InterruptedException {
        ForkFile.dropUnfinishedLine(directory.forksFile());
        earlier.addAll(directory.readForks());
        return measure(new Continuation(directory.read(), earlier, plan), armA, armB, progress);
    }

    private ComparisonRecord measure(final Continuation needs, final Arm armA, final Arm armB, final Progress progress)
            throws IOException, InterruptedException {
        final ForkSession session = session(progress);
        final ClassReport classes = new ClassReport(ChangedCode.between(armA, armB, edits), directory.classesFile());
        runner.watch(classes);
        needs.knowing(classes::isUntouched);
        running = needs;
        session.run(schedule(armA, armB), needs, plan);
        progress.finish();
        final ComparisonRecord whole = needs.completed(judge(needs.record(), session.forks()), session.forks())
                .remarking(classes.remarks());
        directory.write(whole);
        return whole;
    }

    /** Judges the forks that have been saved, because the process is ending. Any thread may call this. The result is never a pass. */
    public void cutShort() throws IOException {
        final Continuation needs = running;
        if (needs == null) {
            throw new IOException("no fork has run");
        }
        final List<ForkRecord> forks = directory.readForks();
        directory.write(needs.completed(
                Judgement.ofKilled(needs.record(), forks, noise), forks.subList(earlier.size(), forks.size())));
    }

    private ForkSchedule schedule(final Arm... arms) {
        return new ForkSchedule(
                plan.benchmarks().stream()
                        .map(benchmark -> new Contest(benchmark, List.of(arms)))
                        .toList(),
                startedAt.toEpochMilli());
    }

    /**
     * Records this machine's noise by running three arms in turns. Two arms have identical code, and the third is slower. Only the
     * identical arms are judged.
     */
    public ComparisonRecord record(final RecordedArms arms, final int blocks, final Progress progress)
            throws IOException, InterruptedException {
        final ForkSession session = session(progress);
        final ComparisonRecord begun = begin(Kind.SELF, of(arms.one()), of(arms.other()), blocks, List.of());
        session.run(new ForkSchedule(arms.withSlower(plan.benchmarks()), startedAt.toEpochMilli()), blocks);
        progress.finish();
        return judge(begun, session.forks());
    }

    /**
     * Starts a comparison with a baseline. The forks of the baseline are copied into the comparison's directory, so that the directory
     * contains all data of the comparison.
     *
     * @param forks planned number of forks for each benchmark
     */
    public ComparisonRecord begin(final Baseline baseline, final Arm arm, final int forks) throws IOException {
        final List<String> keys = plan.benchmarks().stream().map(ForkPlan::key).toList();
        for (final ForkRecord fork : baseline.forks()) {
            if (keys.contains(fork.key())) {
                earlier.add(fork.as("A", earlier.size()));
                ForkFile.append(directory.forksFile(), earlier.get(earlier.size() - 1));
            }
        }
        return begin(
                Kind.BASELINE,
                new ArmRecord("A", "baseline " + baseline.name(), baseline.environment()),
                of(arm),
                forks,
                List.of());
    }

    /** Runs the forks of a single arm. */
    public List<ForkRecord> run(final Arm arm, final int forks, final Progress progress)
            throws IOException, InterruptedException {
        final ForkSession session = session(progress);
        session.run(schedule(arm), forks);
        progress.finish();
        return session.forks();
    }

    /** Judges the forks of a comparison and saves the result. */
    public ComparisonRecord judge(final ComparisonRecord begun, final List<ForkRecord> forks) throws IOException {
        final ComparisonRecord found = Judgement.of(
                begun, Stream.concat(earlier.stream(), forks.stream()).toList(), noise);
        directory.write(found);
        return found;
    }

    private ForkSession session(final Progress progress) {
        return new ForkSession(
                runner,
                directory.forksFile(),
                earlier.size(),
                1 + earlier.stream().mapToInt(ForkRecord::block).max().orElse(-1),
                progress);
    }

    /** Saves the plan of the comparison first, so that its forks can be judged even if this process is killed. */
    private ComparisonRecord begin(
            final Kind kind, final ArmRecord armA, final ArmRecord armB, final int blocks, final List<String> remarks)
            throws IOException {
        final ComparisonRecord begun = new ComparisonRecord(
                ComparisonRecord.SCHEMA_VERSION,
                directory.id(),
                kind,
                startedAt.truncatedTo(ChronoUnit.SECONDS).toString(),
                plan.question(),
                0,
                blocks,
                plan.settings(),
                armA,
                armB,
                List.of(),
                List.of(),
                List.of(),
                remarks,
                false);
        directory.write(begun);
        return begun;
    }

    /** Describes an arm that runs on this machine. */
    private ArmRecord of(final Arm arm) throws IOException {
        final List<String> flags = Stream.concat(arm.jvmArguments().stream(), arm.addedArguments().stream())
                .toList();
        final Environment here = suite.environment().of(arm.commit(), flags, arm.dirty());
        return new ArmRecord(
                arm.name(),
                arm.label(),
                here.withNodes(EnvironmentReader.otherJvm(arm.javaHome()).orElse(here.jvm()), here.nodeJvmArguments()));
    }
}
