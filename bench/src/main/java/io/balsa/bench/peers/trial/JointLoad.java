package io.balsa.bench.peers.trial;

import io.balsa.bench.load.LoadGenerator;
import io.balsa.bench.load.LoadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Combines several loads, each on its own thread. Threading: see {@link LoadGenerator}. */
final class JointLoad implements LoadGenerator {
    private final List<LoadGenerator> parts;

    /** Creates the joint load from at least one load. All loads have the same time window. */
    JointLoad(final List<LoadGenerator> parts) {
        this.parts = List.copyOf(parts);
    }

    @Override
    public LoadResult run() {
        final ExecutorService threads = Executors.newFixedThreadPool(parts.size());
        try {
            final List<Future<LoadResult>> running = new ArrayList<>();
            for (final LoadGenerator part : parts) {
                running.add(threads.submit((Callable<LoadResult>) part::run));
            }
            LoadResult all = running.get(0).get();
            for (final Future<LoadResult> part : running.subList(1, running.size())) {
                all = sum(all, part.get());
            }
            return all;
        } catch (final ExecutionException e) {
            throw new IllegalStateException("a load failed: cause=" + e.getCause(), e);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during a load", e);
        } finally {
            threads.shutdownNow();
        }
    }

    private static LoadResult sum(final LoadResult one, final LoadResult other) {
        one.response().add(other.response());
        if (one.service() != one.response()) {
            one.service().add(other.service());
        }
        return new LoadResult(
                one.intended() + other.intended(),
                one.answered() + other.answered(),
                one.unanswered() + other.unanswered(),
                one.refused() + other.refused(),
                one.firstRefusal() == null ? other.firstRefusal() : one.firstRefusal(),
                one.measuredSeconds(),
                one.response(),
                one.service());
    }

    @Override
    public long completed() {
        return parts.stream().mapToLong(LoadGenerator::completed).sum();
    }
}
