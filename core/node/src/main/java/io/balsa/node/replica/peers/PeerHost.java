package io.balsa.node.replica.peers;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.IntArrayQueue;
import org.agrona.collections.IntHashSet;

/**
 * The current connection to another host, as one loop sees it: which loops of that host are running, and how the groups share its queue.
 *
 * <p>While the queue is short, any message may enter. Otherwise each group may have only one message with entries or a snapshot part in
 * it, and long ones wait in turn. So a group that floods delays the others by about one message.
 *
 * <p>Threading: the loop.
 */
final class PeerHost {
    /** A queue below this length counts as short. */
    static final int SHORT_QUEUE_BYTES = 64 << 10;

    /** A body up to this length may enter a long queue. */
    static final int SHORT_BODY_BYTES = 4 << 10;

    /** The signs of life of one loop of the other host. */
    static final class Pulse {
        private final int loop;
        private long silentNs;
        private boolean isSilent;
        /** Whether that loop has named all groups that it had when the connection began. */
        boolean hasNamedAll;

        Pulse(final int loop) {
            this.loop = loop;
        }

        void onHeard() {
            silentNs = 0;
        }

        boolean isSilent() {
            return isSilent;
        }
    }

    final int id;

    /** The groups whose {@code Link} message must still be sent. */
    final IntArrayQueue untoldGroups = new IntArrayQueue();

    /** The groups that wait for a short queue, in the order of their turns. */
    final IntArrayQueue waitingGroups = new IntArrayQueue();

    /** Whether a message of group 0 has arrived. Only used for a peer that is a {@code RaftNode}. */
    boolean hasSpoken;

    /** Total length of the messages that the groups have put into the queue. */
    long sentBytes;
    /** For how many more ticks the recovered replicas wait for the reports of this host before they vote. */
    int awaitedTicks;

    /** The groups of which the peer has said during that wait that it runs no replica, so that no report will come. */
    final IntHashSet absentGroups = new IntHashSet();

    private final List<Pulse> pulses = new ArrayList<>();

    PeerHost(final int id) {
        this.id = id;
    }

    /** Counts one tick of the wait for reports. */
    void shortenWait() {
        if (awaitedTicks > 0 && --awaitedTicks == 0) {
            absentGroups.clear();
            absentGroups.compact();
        }
    }

    /** Restarts the wait for reports, unless it has ended. */
    void prolongWait(final int ticks) {
        awaitedTicks = awaitedTicks > 0 ? ticks : 0;
    }

    /** Returns whether the peer has shown that it is a host with many groups. */
    boolean hasGroups() {
        return !pulses.isEmpty();
    }

    /** Returns whether a group that the host has not named is really absent there. */
    boolean hasNamedAll() {
        for (int i = 0; i < pulses.size(); i++) {
            if (!pulses.get(i).hasNamedAll || pulses.get(i).isSilent) {
                return false;
            }
        }
        return hasGroups();
    }

    boolean isHeard(final int loop) {
        for (int i = 0; i < pulses.size(); i++) {
            if (pulses.get(i).loop == loop) {
                return !pulses.get(i).isSilent;
            }
        }
        return true;
    }

    boolean hasSilentLoop() {
        for (int i = 0; i < pulses.size(); i++) {
            if (pulses.get(i).isSilent) {
                return true;
            }
        }
        return false;
    }

    Pulse pulse(final int loop) {
        for (int i = 0; i < pulses.size(); i++) {
            if (pulses.get(i).loop == loop) {
                return pulses.get(i);
            }
        }
        final Pulse pulse = new Pulse(loop);
        pulses.add(pulse);
        return pulse;
    }

    /** Lets time pass. Returns whether a loop has fallen silent, or is heard again. */
    boolean age(final long elapsedNs, final long limitNs) {
        boolean isChanged = false;
        for (int i = 0; i < pulses.size(); i++) {
            final Pulse pulse = pulses.get(i);
            final boolean isSilent = pulse.silentNs >= limitNs;
            isChanged |= isSilent != pulse.isSilent;
            pulse.isSilent = isSilent;
            pulse.silentNs += elapsedNs;
        }
        return isChanged;
    }

    /**
     * Returns whether a message with a body may enter the queue.
     *
     * @param previousEnd {@link #sentBytes} after the group's previous message with a body
     */
    boolean admits(final int queuedBytes, final int bodyLength, final long previousEnd) {
        return queuedBytes < SHORT_QUEUE_BYTES
                || (bodyLength <= SHORT_BODY_BYTES && previousEnd <= Math.max(0, sentBytes - queuedBytes));
    }
}
