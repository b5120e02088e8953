package io.balsa.apply;

import io.balsa.codec.EventBatch;

/**
 * What a leader knows about the client of a session with events, and how it treats that client.
 *
 * <p>A client acknowledges events before it has handled {@link EventBatch#ACK_WEIGHT}. So it is <em>silent</em> while more than that is stored
 * for it, and it acknowledges nothing. The {@link Standing} is a pure function of the calls of this class.
 *
 * <p>A client that was stuck is on <em>probation</em> until it has caught up, or has read for {@link #PROBATION_NS}. If it gets stuck again
 * meanwhile, it stays stuck until the probation ends. Otherwise, a handler that needs seconds for each event would stop its group for good.
 *
 * <p>Threading: the owner of the state.
 */
final class Subscriber {
    /** Long enough for a pause of a client's JVM, or to find a new leader. A stuck subscriber delays commands for at most this time. */
    static final long STUCK_NS = 2_000_000_000L;
    /** Long enough for most interruptions of a network. */
    static final long ABSENT_NS = 30_000_000_000L;
    /** Much longer than {@link #STUCK_NS}, so that commands wait only for a small part of the time. */
    static final long PROBATION_NS = 30_000_000_000L;
    /** A longer time between two looks counts only this much. The leader was busy itself, and may not have read the acknowledgements. */
    static final long MAX_STEP_NS = 250_000_000;

    /** What happens if the events of a session need much memory. */
    enum Standing {
        /** Commands wait for the client. */
        READING,
        /** The client has not asked yet, and may have no handler. Commands do not wait, but its events are kept. */
        NEW,
        /** Its oldest events are discarded if the memory is needed. */
        STUCK,
        /** Only its newest events are kept. */
        ABSENT
    }

    /** Whether the followers have not been told of the last release. */
    boolean isUntold;

    private boolean isExpected;
    private boolean wasOwing;
    private long ackedNumber;
    private long silentNs;
    private long probationLeftNs;
    private boolean hasRelapsed;

    /** @param isOlder whether the session is older than the term, so that its client may have been reading from the last leader */
    void onTerm(final boolean isOlder) {
        isExpected |= isOlder;
        wasOwing = false;
        silentNs = 0;
    }

    /** Called for each request of the client. A request that acknowledges nothing new is no progress. */
    void onRequest(final long afterNumber) {
        isExpected = true;
        if (afterNumber > ackedNumber) {
            ackedNumber = afterNumber;
            wasOwing = false;
            silentNs = 0;
        }
    }

    /** Called with the weight of the stored events, and the time since the last look. */
    Standing look(final long weight, final long elapsedNs) {
        final boolean isOwing = weight >= EventBatch.ACK_WEIGHT;
        final boolean wasStuck = silentNs >= STUCK_NS;
        final long stepNs = Math.min(elapsedNs, MAX_STEP_NS);
        silentNs = isOwing && wasOwing ? silentNs + stepNs : 0;
        wasOwing = isOwing;
        if (silentNs >= STUCK_NS) {
            hasRelapsed |= !wasStuck && probationLeftNs > 0;
            probationLeftNs = PROBATION_NS;
            return silentNs >= ABSENT_NS ? Standing.ABSENT : Standing.STUCK;
        }
        probationLeftNs = isOwing ? Math.max(0, probationLeftNs - stepNs) : 0;
        hasRelapsed &= probationLeftNs > 0;
        if (hasRelapsed) {
            return Standing.STUCK;
        }
        return isExpected ? Standing.READING : Standing.NEW;
    }
}
