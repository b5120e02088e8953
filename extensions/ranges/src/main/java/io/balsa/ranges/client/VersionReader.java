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
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the keys as they were at a version. It never waits for a writer. Threading: any thread. */
final class VersionReader {
    private static final int NO_PAGE = -1;

    /** A version, and the reader's pin at it, if it has one. */
    record Moment(long version, @Nullable Id pin) {
        static final Moment NEWEST = new Moment(Read.NEWEST, null);
    }

    private final Router router;
    private final RegisterClient register;

    VersionReader(final Router router, final RegisterClient register) {
        this.router = router;
        this.register = register;
    }

    /**
     * Returns the first entries of some spans in the given direction, fewer than the limit only at their end.
     *
     * @param spans in ascending order
     * @param betweenPages gets the number of entries in the last page, and may end the read with an exception
     */
    CompletableFuture<NavigableMap<Key, byte @Nullable []>> read(
            final List<Span> spans,
            final boolean isBackward,
            final int limit,
            final Moment moment,
            final IntConsumer betweenPages) {
        final NavigableMap<Key, byte @Nullable []> found = new TreeMap<>();
        final int[] lastCount = {NO_PAGE};
        final Router.Step step = (route, part) -> {
            if (lastCount[0] != NO_PAGE) {
                betweenPages.accept(lastCount[0]);
            }
            final Read read =
                    new Read(part, isBackward, limit - found.size(), moment.version, null, moment.pin != null);
            return page(route, read, moment.pin).thenApply(page -> {
                lastCount[0] = page == null ? NO_PAGE : page.entries().size();
                if (page == null) {
                    return null;
                }
                found.putAll(page.entries());
                return page.covered();
            });
        };
        CompletableFuture<Void> walked = Futures.done();
        for (int i = 0; i < spans.size(); i++) {
            final Span span = spans.get(isBackward ? spans.size() - 1 - i : i);
            walked = walked.thenCompose(none -> found.size() < limit
                    ? router.walk(span, isBackward, step, () -> found.size() >= limit)
                    : Futures.done());
        }
        return walked.thenApply(none -> found);
    }

    private CompletableFuture<@Nullable Page> page(final Route route, final Read read, final @Nullable Id pin) {
        return router.query(route, read.request()).thenCompose(reply -> switch (reply.status()) {
            case OK -> confirm(Page.read(reply.body()), pin);
            case MOVED -> CompletableFuture.completedFuture(null);
            case LOCKED -> pageWithLocks(route, read, pin, reply.body().list(In::id));
            default -> throw Hindrance.tooOld(read.version());
        });
    }

    /** A pin that has ended never comes back. So one that exists after the read has kept its values until then. */
    private CompletableFuture<@Nullable Page> confirm(final Page page, final @Nullable Id pin) {
        if (page.needsPin() && pin != null) {
            return register.pins(List.of(pin)).thenApply(pins -> {
                if (pins.isEmpty()) {
                    throw Hindrance.tooOld(pin.version());
                }
                return page;
            });
        }
        return register.confirmStore(page.storeId()).thenApply(none -> page);
    }

    /**
     * The range is read again even if no attempt has a record. Its commit may have been finished and released since the first read. If the lock
     * is still open, its record would be there, too.
     */
    private CompletableFuture<@Nullable Page> pageWithLocks(
            final Route route, final Read read, final @Nullable Id pin, final List<Id> ids) {
        return read.version() == Read.NEWEST
                ? register.version().thenCompose(version -> page(route, read.at(version, null), pin))
                : register.committed(read.version(), ids)
                        .thenCompose(committed -> page(route, read.at(read.version(), committed), pin));
    }
}
