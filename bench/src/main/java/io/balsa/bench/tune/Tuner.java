package io.balsa.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Searches for better settings in three phases. The screen estimates the effect of each change, and the race compares combinations of
 * changes. The confirmation compares the winner with the original profile.
 *
 * <p>The result depends only on the seed and the measurements of the trials. Threading: one thread.
 */
final class Tuner {
    private static final String AGAIN = " again";
    /** Blocks beyond the plan, if failed trials leave too few for a decision. */
    private static final int SPARE_BLOCKS = 3;

    private final SearchSpace space;
    private final Objective objective;
    private final Candidate base;
    private final Arena arena;
    private final Random random;

    /**
     * Creates a search.
     *
     * @param baseName name of the profile to improve
     * @param seed seed of all random orders
     */
    Tuner(
            final SearchSpace space,
            final Objective objective,
            final String baseName,
            final Arena arena,
            final long seed) {
        this.space = space;
        this.objective = objective;
        this.arena = arena;
        base = Candidate.unchanged(baseName);
        random = new Random(seed);
    }

    /**
     * Runs the search.
     *
     * @throws IllegalStateException if nothing could be measured
     */
    TuneResult run(final TunePlan plan) throws IOException, InterruptedException {
        final Screening screening = screen(plan.screenBlocks());
        final List<Candidate> challengers =
                plan.raceTrials() == 0 ? screening.clearGains(space) : screening.challengers(space, plan.challengers());
        challengers.stream().limit(1).forEach(best -> reportBest(best.words(), screening.estimate(best)));
        final Race race =
                new Race(base.name(), challengers.stream().map(Candidate::name).toList());
        final int spent = run(race, challengers, plan);
        final List<CandidateRecord> candidates = challengers.stream()
                .map(challenger -> new CandidateRecord(
                        challenger.name(),
                        challenger.labels(),
                        race.rounds(challenger.name()),
                        race.estimate(challenger.name()),
                        race.dropped(challenger.name())))
                .toList();
        final Optional<Candidate> winner = plan.raceTrials() == 0
                ? challengers.stream().findFirst()
                : race.winner().flatMap(name -> named(challengers, name));
        if (winner.isEmpty()) {
            return withoutWinner(
                    screening, candidates, "no combination of changes was better than the original profile");
        }
        final int spared = (plan.raceTrials() - spent) / TunePlan.CONFIRM_TRIALS;
        final int blocks = blocksThatFit(winner.get(), plan.confirmBlocks() + Math.max(0, spared), plan);
        final Lead lead = new Lead(race.differences(winner.get().name()));
        final List<Confirmation.Block> measured = confirm(winner.get(), blocks, lead, plan);
        if (measured.size() < blocks && !lead.with(objective, measured).canWin(blocks)) {
            return withoutWinner(
                    screening,
                    candidates,
                    "not confirmed: " + winner.get().words() + ": "
                            + lead.with(objective, measured).describe(objective, blocks));
        }
        final Confirmation confirmation = Confirmation.of(objective, measured);
        return new TuneResult(
                screening,
                candidates,
                winner.get(),
                confirmation.verdicts(),
                confirmation.better(),
                confirmation.reasons());
    }

    private static TuneResult withoutWinner(
            final Screening screening, final List<CandidateRecord> candidates, final String reason) {
        return new TuneResult(screening, candidates, null, List.of(), false, List.of(reason));
    }

    /** Returns the duration of a block of the confirmation. With other flags, it includes two warm-ups. */
    private double blockSeconds(final Candidate winner, final TunePlan plan) {
        return TunePlan.CONFIRM_TRIALS * plan.trialSeconds() + (winner.changesFlags() ? 2 * arena.warmupSeconds() : 0);
    }

    private int blocksThatFit(final Candidate winner, final int planned, final TunePlan plan) {
        return (int) Math.clamp(arena.secondsLeft() / blockSeconds(winner, plan), Confirmation.fewestBlocks(), planned);
    }

    private void reportBest(final String changes, final double cost) {
        arena.report("best so far: " + changes + ": " + objective.gain(cost) + ", not confirmed yet");
    }

    private static Optional<Candidate> named(final List<Candidate> candidates, final String name) {
        return candidates.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst();
    }

    private Screening screen(final int blocks) throws IOException, InterruptedException {
        final List<Screening.Trial> trials = new ArrayList<>();
        for (int block = 0; block < blocks; block++) {
            for (final Candidate candidate : ScreenDesign.block(space.factors(), block, random)) {
                TrialRecord trial = arena.measure(Phase.SCREEN, block + 1, candidate);
                if (trial.figures() == null) {
                    // Repeat a failed trial once. If its result were missing, all effects that are estimated from this
                    // block would be less exact.
                    trial = arena.measure(Phase.SCREEN, block + 1, candidate);
                }
                trials.add(new Screening.Trial(block, candidate, trial.figures()));
            }
        }
        return Screening.of(space.factors(), trials, objective);
    }

    /**
     * Runs rounds until the race between the candidate settings is decided, or until the plan allows no further round. Returns the
     * number of trials that were run.
     */
    private int run(final Race race, final List<Candidate> challengers, final TunePlan plan)
            throws IOException, InterruptedException {
        int spent = 0;
        for (int round = 1; !race.isOver() && spent + race.running().size() + 1 <= plan.raceTrials(); round++) {
            final Candidate leader =
                    race.winner().flatMap(name -> named(challengers, name)).orElse(base);
            if (round > Race.fewestRounds()
                    && arena.secondsLeft() <= Confirmation.fewestBlocks() * blockSeconds(leader, plan)) {
                break;
            }
            final List<Candidate> order = new ArrayList<>(challengers);
            order.removeIf(challenger -> !race.running().contains(challenger.name()));
            order.add(base);
            Collections.shuffle(order, random);
            final Map<String, @Nullable Double> costs = new HashMap<>();
            for (final TrialRecord trial : arena.compare(Phase.RACE, round, order)) {
                final Figures figures = trial.figures();
                costs.put(trial.candidate(), figures == null ? null : objective.cost(figures));
            }
            spent += order.size();
            race.add(costs);
            race.winner()
                    .flatMap(name -> named(challengers, name))
                    .ifPresentOrElse(
                            best -> reportBest(best.words(), race.estimate(best.name())),
                            () -> arena.report("best so far: the unchanged profile"));
        }
        return spent;
    }

    /** Runs the blocks of the confirmation, for as long as the lead can win. */
    private List<Confirmation.Block> confirm(
            final Candidate winner, final int blocks, final Lead lead, final TunePlan plan)
            throws IOException, InterruptedException {
        final Candidate again = new Candidate(base.name() + AGAIN, base.changes());
        final List<Confirmation.Block> measured = new ArrayList<>();
        for (int block = 1; block <= blocks + SPARE_BLOCKS; block++) {
            final long complete =
                    measured.stream().filter(Confirmation.Block::isComplete).count();
            if (complete >= Confirmation.fewestBlocks() && (block > blocks || arena.secondsLeft() <= 0)) {
                break;
            }
            if (block <= blocks && !lead.with(objective, measured).canWin(blocks)) {
                break;
            }
            if (block == 1 && blocks * blockSeconds(winner, plan) > arena.secondsLeft()) {
                arena.report("the confirmation takes up to %.0f s, which is beyond --minutes"
                        .formatted(blocks * blockSeconds(winner, plan)));
            }
            // Two JVMs differ by chance. If the winner has its own, only new ones make the blocks independent.
            if (block == 1 || winner.changesFlags()) {
                arena.renew(List.of(base, winner));
            }
            final List<Candidate> order = new ArrayList<>(List.of(base, again, winner));
            Collections.shuffle(order, random);
            final Map<String, @Nullable Figures> figures = new HashMap<>();
            arena.compare(Phase.CONFIRM, block, order)
                    .forEach(trial -> figures.put(trial.candidate(), trial.figures()));
            measured.add(new Confirmation.Block(
                    figures.get(base.name()), figures.get(again.name()), figures.get(winner.name())));
        }
        return measured;
    }
}
