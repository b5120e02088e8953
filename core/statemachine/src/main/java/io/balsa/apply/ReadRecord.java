package io.balsa.apply;

import org.agrona.BitUtil;

/**
 * The byte layout of a pending query in the {@link ReadQueue}.
 *
 * <pre>
 *   0          8          16               24                32       36       40           48
 *   +----------+----------+----------------+-----------------+--------+--------+------------+-----------+---------+
 *   | readId   | outcome  | connectionId   | correlationId   | length | kind   | deadlineNs | query ... | padding |
 *   +----------+----------+----------------+-----------------+--------+--------+------------+-----------+---------+
 *                                                                                           |<-length ->|
 * </pre>
 *
 * <p>Native byte order. A record starts at a multiple of {@link #ALIGNMENT} bytes and does not wrap around the end of the queue. If a
 * record does not fit before the end of the queue, minus the length of the rest is written in place of its {@code readId}. The reader then continues at
 * the start. Only {@code outcome} changes later, from {@link #PENDING} to an index or to {@link #REFUSED}. If {@code outcome} is an index
 * that is not applied yet, it may still change to {@link #REFUSED}.
 *
 * <p>Threading: stateless.
 */
final class ReadRecord {
    static final int READ_ID_OFFSET = 0;
    static final int OUTCOME_OFFSET = 8;
    static final int CONNECTION_ID_OFFSET = 16;
    static final int CORRELATION_ID_OFFSET = 24;
    static final int LENGTH_OFFSET = 32;
    static final int KIND_OFFSET = 36;
    static final int DEADLINE_OFFSET = 40;
    static final int HEADER_LENGTH = 48;
    static final int ALIGNMENT = 8;

    /** Value of {@code kind}: a query for the state machine. */
    static final int QUERY = 0;
    /** Value of {@code kind}: a request for events. */
    static final int EVENTS = 1;
    /** Value of {@code kind}: a local query, which accepts a state that is not up to date. */
    static final int LOCAL_QUERY = 2;

    /** Value of {@code outcome}: not known yet. An outcome of 0 or more is the index that must be applied before the query runs. */
    static final long PENDING = -1;
    /** Value of {@code outcome}: the node cannot execute the query. */
    static final long REFUSED = -2;

    private ReadRecord() {}

    /** Returns the length of a record for a query of the given length, in bytes. */
    static int alignedLength(final int length) {
        return BitUtil.align(HEADER_LENGTH + length, ALIGNMENT);
    }
}
