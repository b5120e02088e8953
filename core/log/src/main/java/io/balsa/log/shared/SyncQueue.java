package io.balsa.log.shared;

import io.balsa.log.directory.LoopStorage;
import io.balsa.log.segment.LogSyncAgent;
import io.balsa.log.segment.QueuedLog;
import java.util.ArrayDeque;
import java.util.Queue;
import org.agrona.collections.LongArrayQueue;

/**
 * Maps the syncs of a shared log to the groups and actions that wait for them. All requests of one cycle get the same <em>ticket</em>,
 * which is the sequence number for the {@link LogSyncAgent}.
 *
 * <p>Threading: the duty cycle.
 */
final class SyncQueue {
    private record Action(long ticket, Runnable task) {}

    private final QueuedLog log;
    private final LogSyncAgent sync;
    private final Queue<StoredGroup> requesting = new ArrayDeque<>();
    private final Queue<StoredGroup> waiting = new ArrayDeque<>();
    /** The ticket and the sequence number for each element of {@link #waiting}. */
    private final LongArrayQueue numbers = new LongArrayQueue();

    private final Queue<Action> actions = new ArrayDeque<>();
    private long nextTicket = 1;
    private long reportedTicket;
    private boolean isRequested;

    SyncQueue(final QueuedLog log, final LogSyncAgent sync) {
        this.log = log;
        this.sync = sync;
    }

    /** Requests a sync, and returns its ticket. */
    long request() {
        isRequested = true;
        return nextTicket;
    }

    /** Requests a sync whose end is reported to a group. */
    long request(final StoredGroup group) {
        if (group.ticket != nextTicket) {
            group.ticket = request();
            requesting.add(group);
        }
        return nextTicket;
    }

    void afterSync(final Runnable task) {
        actions.add(new Action(request(), task));
    }

    /** Any thread may call this. */
    boolean isDone(final long ticket) {
        return ticket <= sync.completedSequence();
    }

    boolean isPending() {
        return isRequested || reportedTicket != sync.completedSequence() || log.isPending();
    }

    /** Passes on the requests. All records that they cover must be in the log. */
    int flush() {
        if (isRequested) {
            isRequested = false;
            while (!requesting.isEmpty()) {
                final StoredGroup group = requesting.remove();
                waiting.add(group);
                numbers.addLong(nextTicket);
                numbers.addLong(group.requestedSequence);
            }
            log.requestSync(nextTicket++);
        }
        return log.doWork();
    }

    int poll(final LoopStorage.Listener listener) {
        final long completed = sync.completedSequence();
        if (completed == reportedTicket) {
            return 0;
        }
        reportedTicket = completed;
        while (!waiting.isEmpty() && numbers.peekLong() <= completed) {
            numbers.removeLong();
            final long sequence = numbers.removeLong();
            final StoredGroup group = waiting.remove();
            if (!group.isRemoved) {
                listener.onPersisted(group.id, sequence);
            }
        }
        while (!actions.isEmpty() && actions.element().ticket() <= completed) {
            actions.remove().task().run();
        }
        return 1;
    }
}
