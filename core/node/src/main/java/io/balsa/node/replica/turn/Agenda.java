package io.balsa.node.replica.turn;

import io.balsa.consensus.InvariantViolation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Knows which parts of a replica have work, and visits only those. With many groups, a replica is rarely in the processor's cache. So a turn
 * costs as much as the number of objects that it looks at.
 *
 * <p>Code that gives work to a part must {@link #mark} it. <em>News</em> concerns all parts: a tick, a wake-up by another thread, and a
 * change of role, members or connections.
 *
 * <p>Threading: the loop. Allocates nothing.
 */
public final class Agenda {
    private static final Topic[] TOPICS = Topic.values();

    private final @Nullable Part[] parts = new Part[TOPICS.length];
    private final Schedule schedule;
    private final boolean isChecked;

    // One bit per topic.
    private int added;
    private int marked;

    private boolean hasNews = true;
    private boolean isBusy = true;
    /** The earliest tick that a part has asked for since the last tick, in {@link Schedule#elapsedTicks}. */
    private long dueTick = Part.IDLE;

    /** @param isChecked whether each turn ends with a search for work without a mark. That is only exact if no other thread runs */
    public Agenda(final Schedule schedule, final boolean isChecked) {
        this.schedule = schedule;
        this.isChecked = isChecked;
    }

    public void add(final Topic topic, final Part part) {
        parts[topic.ordinal()] = part;
        added |= 1 << topic.ordinal();
        mark(topic);
    }

    /** Reports work for a part. Only for the steps of a turn, and for inputs that end with {@link Schedule#onInput}. */
    public void mark(final Topic topic) {
        marked |= added & 1 << topic.ordinal();
    }

    /** Returns an action that calls {@link #mark}. */
    public Runnable marker(final Topic topic) {
        return () -> mark(topic);
    }

    /** Marks all parts. */
    public void onNews() {
        marked = added;
        hasNews = true;
    }

    /** Returns whether there was news since the last {@link #beforeDrain}. */
    public boolean hasNews() {
        return hasNews;
    }

    public boolean isMarked(final Topic topic) {
        return (marked >>> topic.ordinal() & 1) != 0;
    }

    public boolean isIdle() {
        return marked == 0;
    }

    /** Returns whether a part needed the next tick at the end of the last turn. */
    public boolean isBusy() {
        return isBusy;
    }

    /** Returns whether a part waits for a later tick. */
    public boolean hasAlarm() {
        return dueTick != Part.IDLE;
    }

    public void tick(final long nowNs) {
        onNews();
        dueTick = Part.IDLE;
        for (int at = next(0); at < TOPICS.length; at = next(at + 1)) {
            partAt(at).tick(nowNs);
        }
    }

    public int beforeDrain(final long nowNs) {
        hasNews = false;
        int work = 0;
        for (int at = next(0); at < TOPICS.length; at = next(at + 1)) {
            work += partAt(at).beforeDrain(nowNs);
        }
        return work;
    }

    public int afterApply() {
        int work = 0;
        for (int at = next(0); at < TOPICS.length; at = next(at + 1)) {
            work += partAt(at).afterApply();
        }
        return work;
    }

    /**
     * Removes the marks of the parts that are done, and returns through how many ticks all parts can sleep.
     *
     * @param keepsMarks whether another turn follows at once, in which the parts see each other's work
     */
    public long endTurn(final long nowNs, final boolean keepsMarks) {
        final int visited = marked;
        isBusy = false;
        for (int at = next(0); at < TOPICS.length; at = next(at + 1)) {
            final long quietTicks = partAt(at).quietTicks(nowNs);
            isBusy |= quietTicks == 0;
            if (quietTicks != 0 && quietTicks != Part.IDLE) {
                dueTick = Math.min(dueTick, schedule.elapsedTicks() + quietTicks);
            }
            if (quietTicks != 0 && !keepsMarks && !partAt(at).watchesCore()) {
                marked &= ~(1 << at);
            }
        }
        if (isChecked && !hasAlarm() && !schedule.isWoken()) {
            requireNoWork(added & ~visited, nowNs);
        }
        return isBusy ? 0 : hasAlarm() ? Math.max(0, dueTick - schedule.elapsedTicks()) : Part.IDLE;
    }

    private void requireNoWork(final int topics, final long nowNs) {
        for (int left = topics; left != 0; left &= left - 1) {
            final int at = Integer.numberOfTrailingZeros(left);
            if (partAt(at).quietTicks(nowNs) == 0 || partAt(at).watchesCore()) {
                throw new InvariantViolation("a part has work, but is not marked: part=" + TOPICS[at]
                        + "; call Agenda.mark where the part gets this work");
            }
        }
    }

    /** Returns the first marked position from a position on. A part may mark a later one, which the same step then visits. */
    private int next(final int from) {
        return from + Integer.numberOfTrailingZeros(marked >>> from);
    }

    private Part partAt(final int at) {
        return Objects.requireNonNull(parts[at]);
    }
}
