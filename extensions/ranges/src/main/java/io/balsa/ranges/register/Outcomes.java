package io.balsa.ranges.register;

import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Decides each attempt once, and puts all commits in one order.
 *
 * <p>The record of a commit outlives its open locks. So an open lock without a record belongs to an attempt that is not committed. The caller releases the
 * record when it has finished the locks. If a keeper has finished them, the caller may not know the outcome yet, and a <em>result</em> stays.
 */
final class Outcomes {
    static final long RESULT_MS = TimeUnit.DAYS.toMillis(1);

    /** About 20 MB. Only clients that fail leave results. */
    static final int MAX_RESULTS = 200_000;

    private record Result(long version, long expiryMs) {}

    /** In the order of their versions. */
    private final Map<Id, Commit> unfinished = new LinkedHashMap<>();

    /** In the order of their expiry. */
    private final Map<Id, Result> results = new LinkedHashMap<>();

    /** The settled attempts that are not too old to commit. */
    private final NavigableSet<Id> forbidden = new TreeSet<>();

    private long version;

    /** The results of attempts that have read below this version may have expired. */
    private long forgottenBelow;

    long version() {
        return version;
    }

    /** Lets the next commit have a version above the given one. */
    void skipTo(final long earlierVersion) {
        version = Math.max(version, earlierVersion);
    }

    void expire(final long timeMs, final long oldestAttempt) {
        while (!forbidden.isEmpty() && forbidden.first().version() < oldestAttempt) {
            forbidden.pollFirst();
        }
        final Iterator<Map.Entry<Id, Result>> oldest = results.entrySet().iterator();
        while (oldest.hasNext()) {
            final Map.Entry<Id, Result> result = oldest.next();
            if (result.getValue().expiryMs > timeMs && results.size() <= MAX_RESULTS) {
                return;
            }
            forgottenBelow = Math.max(forgottenBelow, result.getKey().version() + 1);
            oldest.remove();
        }
    }

    long versionOf(final Id id) {
        final Commit commit = unfinished.get(id);
        final Result result = results.get(id);
        return commit != null ? commit.version() : result != null ? result.version : Commit.NONE;
    }

    /** @param count number of transactions that the attempt commits together. Each gets a version, and the record has the last one */
    long commit(final Id id, final List<Span> spans, final int count, final long oldestAttempt) {
        final long earlier = versionOf(id);
        if (earlier != Commit.NONE || id.version() < oldestAttempt || forbidden.contains(id)) {
            return earlier;
        }
        version += count;
        unfinished.put(id, new Commit(id, version, spans));
        return version;
    }

    long settle(final Id id) {
        final long committed = versionOf(id);
        if (committed != Commit.NONE) {
            return committed;
        }
        if (id.version() <= version) {
            forbidden.add(id);
        }
        return id.version() < forgottenBelow ? Commit.FORGOTTEN : Commit.NONE;
    }

    void release(final Id id) {
        unfinished.remove(id);
        results.remove(id);
    }

    void onFinished(final Id id, final long timeMs) {
        final Commit commit = unfinished.remove(id);
        if (commit != null) {
            results.put(id, new Result(commit.version(), timeMs + RESULT_MS));
        }
    }

    Collection<Commit> unfinished() {
        return unfinished.values();
    }

    void writeTo(final Out out) {
        out.number(version)
                .number(forgottenBelow)
                .list(forbidden, Out::id)
                .list(unfinished.values(), (to, commit) -> commit.writeTo(to))
                .list(
                        results.entrySet(),
                        (to, result) -> to.id(result.getKey())
                                .number(result.getValue().version)
                                .number(result.getValue().expiryMs));
    }

    static Outcomes read(final In in) {
        final Outcomes outcomes = new Outcomes();
        outcomes.version = in.number();
        outcomes.forgottenBelow = in.number();
        outcomes.forbidden.addAll(in.list(In::id));
        in.list(Commit::read).forEach(commit -> outcomes.unfinished.put(commit.id(), commit));
        for (int left = in.integer(); left > 0; left--) {
            outcomes.results.put(in.id(), new Result(in.number(), in.number()));
        }
        return outcomes;
    }
}
