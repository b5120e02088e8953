package io.balsa.bench.turns;

import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.client.ClientException;
import io.balsa.compare.fork.FairOrder;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Starts clusters of any system, warms them up, and gives them turns in a fair order. Only one cluster runs at a time; the others are paused.
 *
 * <p>Threading: one thread.
 */
public class TurnEngine<A extends TurnEngine.Participant> implements AutoCloseable {
    private final Random random = new Random();
    private final List<A> arms = new ArrayList<>();
    private FairOrder<A> order = new FairOrder<>(random);
    private @Nullable A running;
    private BiConsumer<String, RuntimeException> onFailure = (arm, cause) -> {
        throw new IllegalStateException("cluster " + arm + ": " + cause.getMessage(), cause);
    };

    /** A running cluster with its client. It reports a failure with an {@link IllegalStateException}. */
    public interface Participant {
        /** Returns a unique name. */
        String name();

        /** Stops or continues all processes. */
        void pause(boolean isPaused) throws IOException;

        /** Fails if a process has ended. */
        void check() throws IOException;

        /** Returns what nodes and client have used so far. */
        ProcessUse use() throws IOException;

        /** Ends all processes, even paused ones, and deletes their data. */
        void close();
    }

    /** Work that runs while all other arms are paused. */
    @FunctionalInterface
    public interface Work<A, T> {
        /** Does the work. */
        T run(A arm) throws IOException, InterruptedException;
    }

    /** A slice of a warm-up. */
    @FunctionalInterface
    public interface Slice<A> {
        /** Sends all loads within the given time, and returns the sum of their rates. */
        double send(A arm, double seconds) throws IOException, InterruptedException;
    }

    /** Creates an engine without clusters. */
    public TurnEngine() {}

    /** Lets the other arms continue when an arm fails. By default, a failure causes an {@link IllegalStateException}. */
    public final void onFailure(final BiConsumer<String, RuntimeException> handler) {
        onFailure = handler;
    }

    /** Replaces all clusters by new ones, which start in random order. A starter that fails must end its own processes. */
    public final <S> void start(final List<S> wanted, final Function<S, String> names, final Work<S, A> starter)
            throws IOException, InterruptedException {
        close();
        for (final S arm : new FairOrder<S>(random).next(wanted)) {
            switchTo(null);
            try {
                running = starter.run(arm);
                arms.add(running);
            } catch (final IllegalStateException | ClusterException | ClientException e) {
                onFailure.accept(names.apply(arm), e);
            }
        }
    }

    /** Returns the number of arms that have not failed. */
    public final int size() {
        return arms.size();
    }

    /**
     * Sends slices in turns until every arm has settled or has reached the limit.
     *
     * @param rule creates an arm's warm-up from what the arm has used so far
     * @param keepsAgesEqual whether an arm that settles early continues; this matters for small differences between similar arms
     * @return the warm-up of each arm, by name
     */
    public final Map<String, WarmupRecord> settle(
            final Function<ProcessUse, Warmup> rule, final boolean keepsAgesEqual, final Slice<A> slice)
            throws IOException, InterruptedException {
        final Map<String, Warmup> states = round(arm -> rule.apply(arm.use()));
        final Map<String, WarmupRecord> over = new TreeMap<>();
        final Predicate<A> isCold = arm -> !over.containsKey(arm.name());
        while (arms.stream().anyMatch(isCold)) {
            roundOf(isCold.or(arm -> keepsAgesEqual), arm -> {
                final Warmup warmup = Objects.requireNonNull(states.get(arm.name()));
                warmup.onSlice(slice.send(arm, warmup.sliceSeconds()), arm.use());
                if (warmup.isOver()) {
                    over.putIfAbsent(arm.name(), warmup.result());
                }
                return warmup;
            });
        }
        order = new FairOrder<>(random);
        return over;
    }

    /** Gives each arm one turn, and returns the results by the names of the arms. An arm that fails is stopped, and has no result. */
    public final <T> Map<String, T> round(final Work<A, T> work) throws IOException, InterruptedException {
        return roundOf(arm -> true, work);
    }

    private <T> Map<String, T> roundOf(final Predicate<A> takesPart, final Work<A, T> work)
            throws IOException, InterruptedException {
        final Map<String, T> results = new TreeMap<>();
        for (final A arm : order.next(arms).stream().filter(takesPart).toList()) {
            switchTo(arm);
            try {
                arm.check();
                results.put(arm.name(), work.run(arm));
            } catch (final IllegalStateException | ClusterException | ClientException e) {
                running = null;
                arms.remove(arm);
                arm.close();
                onFailure.accept(arm.name(), e);
            }
        }
        return results;
    }

    private void switchTo(final @Nullable A next) throws IOException {
        if (Objects.equals(running, next)) {
            return;
        }
        if (running != null) {
            running.pause(true);
        }
        running = next;
        if (next != null) {
            next.pause(false);
        }
    }

    /** Stops all clusters and deletes their data. */
    @Override
    public final void close() {
        final List<AutoCloseable> started =
                arms.stream().<AutoCloseable>map(arm -> arm::close).toList();
        arms.clear();
        running = null;
        order = new FairOrder<>(random);
        CloseHelper.closeAll(started);
    }
}
