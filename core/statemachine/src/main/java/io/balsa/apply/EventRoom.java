package io.balsa.apply;

import io.balsa.apply.Subscriber.Standing;
import io.balsa.codec.EventBatch;
import io.balsa.codec.sbe.entry.EventsReleaseEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import java.util.List;
import org.agrona.MutableDirectBuffer;

/**
 * Keeps the events of a leader within one {@linkplain ReplyRoom#eventShare share} of memory. Commands wait while reading {@link Subscriber}s
 * have that much to read. The events of stuck ones are discarded beyond twice that much.
 *
 * <p>The commands and timers that are already in the log may send far more than expected. So at half of the limit, the leader also stops
 * applying them until its subscribers have read.
 *
 * <p>Threading: the duty cycle, while it has the state. Allocates nothing.
 */
public final class EventRoom {
    /** The followers are told when the leader has released this weight. */
    private static final long TOLD_WEIGHT = 256 << 10;
    /** The mean memory of a command's events follows about this many commands. */
    private static final int MEAN_COMMANDS = 8;
    /** One command may always be unapplied, whatever the mean, which only applied commands correct. */
    private static final int LEAST_UNAPPLIED = 2;
    /** Each look discards this part of the longest stuck queue, so that all stuck queues end up equally long. */
    private static final int CUT_PART = 8;

    private static final int RELEASE_LENGTH = EventsReleaseEntryEncoder.QueuesEncoder.sbeBlockLength();
    private static final int HEAD_LENGTH =
            MessageHeaderEncoder.ENCODED_LENGTH + EventsReleaseEntryEncoder.QueuesEncoder.HEADER_SIZE;

    private final SessionEvents events;
    private final SessionTable sessions;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final EventsReleaseEntryEncoder entry = new EventsReleaseEntryEncoder();

    private long term;
    private long lookedNs;
    private long lookedChange;
    private long lookedBytes;
    private long lookedCommands;
    private long toldWeight;

    private long shareBytes = Long.MAX_VALUE;
    private long unreadBytes;
    private long meanBytes;
    private boolean needsTicks;
    private boolean isTelling;

    EventRoom(final SessionEvents events, final SessionTable sessions) {
        this.events = events;
        this.sessions = sessions;
    }

    /** Called in each turn of a leader, before its first command. */
    public void lead(final long leaderTerm, final long lastIndex) {
        if (term != leaderTerm) {
            term = leaderTerm;
            unreadBytes = 0;
            needsTicks = true;
            final List<EventQueue> queues = events.queues();
            for (int i = 0; i < queues.size(); i++) {
                queues.get(i).subscriber.onTerm(true);
                queues.get(i).subscriber.isUntold = true;
            }
            events.lead(lastIndex + 1);
        }
    }

    /** Called when this replica does not lead. */
    public void follow() {
        events.lead(0);
        events.pause(false);
    }

    /** Returns whether enough has changed for a {@link #look} before the next tick. */
    public boolean hasChanged() {
        return events.changedWeight() - lookedChange >= EventBatch.ACK_WEIGHT;
    }

    /** Returns whether the standing of a subscriber may change with time, in a way that matters. */
    public boolean needsTicks() {
        return needsTicks;
    }

    /**
     * Judges the subscribers, and discards the events for which there is no room.
     *
     * @param isDeaf whether this node may have left acknowledgements unread, so that silence proves nothing
     */
    public void look(final long nowNs, final boolean isDeaf) {
        final long elapsedNs = isDeaf ? 0 : nowNs - lookedNs;
        final List<EventQueue> queues = events.queues();
        final long keptWeight = events.keptWeight();
        final boolean isFull = events.usedBytes() / 2 > shareBytes;
        long unreadWeight = 0;
        long longestStuck = 0;
        needsTicks = false;
        for (int i = 0; i < queues.size(); i++) {
            final EventQueue queue = queues.get(i);
            final Standing standing = queue.subscriber.look(queue.weight(), elapsedNs);
            switch (standing) {
                case READING -> unreadWeight += Math.max(0, queue.weight() - EventBatch.ACK_WEIGHT);
                case STUCK -> longestStuck = Math.max(longestStuck, queue.weight());
                case ABSENT -> events.cut(queue, keptWeight);
                case NEW -> {}
            }
            needsTicks |= queue.weight() > (standing == Standing.READING ? EventBatch.ACK_WEIGHT : keptWeight);
        }
        if (isFull && longestStuck > keptWeight) {
            cutStuck(Math.max(keptWeight, longestStuck - longestStuck / CUT_PART));
        }
        // Subscribers may share their events.
        unreadBytes = Math.min(unreadWeight, events.usedBytes());
        // The first request of a subscriber waits for the entries of earlier terms.
        events.pause(unreadBytes > shareBytes
                && events.isHalfFull()
                && events.calls().progress().appliedTerm() == term);
        isTelling |= events.releasedWeight() - toldWeight >= TOLD_WEIGHT;
        lookedChange = events.changedWeight();
        lookedNs = nowNs;
    }

    private void cutStuck(final long maxWeight) {
        final List<EventQueue> queues = events.queues();
        for (int i = 0; i < queues.size(); i++) {
            final EventQueue queue = queues.get(i);
            if (queue.subscriber.look(queue.weight(), 0) == Standing.STUCK) {
                events.cut(queue, maxWeight);
            }
        }
    }

    /** Called in each turn, before a {@link #look}, with the number of commands that were applied so far. */
    public void measure(final long commandCount) {
        shareBytes = ReplyRoom.eventShare(sessions, events.reservedBytes());
        final long count = commandCount - lookedCommands;
        if (count > 0) {
            meanBytes = (MEAN_COMMANDS * meanBytes + events.addedBytes() - lookedBytes) / (MEAN_COMMANDS + count);
        }
        lookedCommands = commandCount;
        lookedBytes = events.addedBytes();
    }

    /** Returns whether subscribers must read, or commands must be applied, before another command enters the log. */
    public boolean mustWait(final long unappliedCount) {
        return unreadBytes + (unappliedCount < LEAST_UNAPPLIED ? 0 : unappliedCount * meanBytes) > shareBytes;
    }

    /** Returns the weight of the events that clients have acknowledged so far. */
    public long ackedWeight() {
        return events.ackedWeight();
    }

    /** Returns whether the log has had a release, so that all members can apply one. */
    public boolean isInLog() {
        return events.isReleasedByLog();
    }

    /** Returns whether the followers should be told of releases. */
    public boolean hasReleases() {
        return isTelling;
    }

    /** Writes the payload of an entry with as many releases as fit, and returns its length. The caller must append it. */
    public int takeReleases(final MutableDirectBuffer payload) {
        final int maxCount = (payload.capacity() - HEAD_LENGTH) / RELEASE_LENGTH;
        final EventsReleaseEntryEncoder.QueuesEncoder releases =
                entry.wrapAndApplyHeader(payload, 0, header).queuesCount(maxCount);
        final List<EventQueue> queues = events.queues();
        int count = 0;
        for (int i = 0; i < queues.size() && count < maxCount; i++) {
            final EventQueue queue = queues.get(i);
            if (queue.subscriber.isUntold) {
                queue.subscriber.isUntold = false;
                releases.next().sessionId(queue.sessionId).firstNumber(queue.firstNumber());
                count++;
            }
        }
        releases.resetCountToIndex();
        isTelling = count == maxCount;
        toldWeight = events.releasedWeight();
        return entry.limit();
    }
}
