package io.balsa.ranges.client;

import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Span;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An attempt whose function has ended, until its outcome is known. */
final class Ready {
    final Call<?> call;
    final Attempt attempt;
    final Lock lock;
    final long bytes;

    /** Further keys for its claim. */
    final List<Span> wanted;

    /** Completes with null if the attempt is committed; see {@link Committer#commit}. */
    final CompletableFuture<Committer.@Nullable Setback> outcome = new CompletableFuture<>();

    /** How often a convoy has left without it, or has failed with it. Guarded by the {@link Convoys}. */
    int delays;

    Ready(final Call<?> call, final Attempt attempt, final Lock lock, final long bytes, final List<Span> wanted) {
        this.wanted = wanted;
        this.call = call;
        this.attempt = attempt;
        this.lock = lock;
        this.bytes = bytes;
    }

    Footprint footprint() {
        return lock.footprint();
    }

    /** Returns the version at which its reads are checked. An attempt without reads is as good at any version. */
    long readVersion() {
        return footprint().reads().isEmpty() ? Long.MAX_VALUE : lock.id().version();
    }
}
