package io.balsa.ranges.client;

import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Page;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads the keys as they were at a version. It never waits for a writer. Threading: any thread. */
final class VersionReader {
    private final Router router;
    private final RegisterClient register;

    VersionReader(final Router router, final RegisterClient register) {
        this.router = router;
        this.register = register;
    }

    /** Returns the first entries of a span in the given direction, fewer than the limit only at the end of the span. */
    CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
            final Span span, final boolean isBackward, final int limit, final long version) {
        return read(span, isBackward, limit, version, () -> {});
    }

    /** @param betweenPages may end the read with an exception */
    CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
            final Span span,
            final boolean isBackward,
            final int limit,
            final long version,
            final Runnable betweenPages) {
        final NavigableMap<Key, byte @Nullable []> found = new TreeMap<>();
        return router.walk(
                        span,
                        isBackward,
                        (route, part) -> page(route, new Read(part, isBackward, limit - found.size(), version, null))
                                .thenApply(page -> {
                                    if (page == null) {
                                        return null;
                                    }
                                    found.putAll(page.entries());
                                    if (found.size() < limit
                                            && !span.after(page.covered(), isBackward)
                                                    .isEmpty()) {
                                        betweenPages.run();
                                    }
                                    return page.covered();
                                }),
                        () -> found.size() >= limit)
                .thenApply(none -> found);
    }

    private CompletableFuture<@Nullable Page> page(final Route route, final Read read) {
        return router.query(route, read.request()).thenCompose(reply -> switch (reply.status()) {
            case OK -> CompletableFuture.completedFuture(Page.read(reply.body()));
            case MOVED -> CompletableFuture.completedFuture(null);
            case LOCKED -> pageWithLocks(route, read, reply.body().list(In::id));
            default -> throw new TooOld(read.version());
        });
    }

    /**
     * The range is read again even if no attempt has a record. Its commit may have been finished and released since the first read. If the lock
     * is still there, its record would be, too.
     */
    private CompletableFuture<@Nullable Page> pageWithLocks(final Route route, final Read read, final List<Id> ids) {
        if (read.version() == Read.NEWEST) {
            return register.version()
                    .thenCompose(version ->
                            page(route, new Read(read.span(), read.isBackward(), read.limit(), version, null)));
        }
        return register.committed(read.version(), ids).thenCompose(committed -> page(route, read.knowing(committed)));
    }
}
