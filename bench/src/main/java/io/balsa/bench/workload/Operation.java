package io.balsa.bench.workload;

import java.util.random.RandomGenerator;
import org.agrona.DirectBuffer;

/**
 * One action of a client, whose latency is measured: a request, or several requests one after the other.
 *
 * <p>Ownership: borrowed until the method of the {@link Workload} returns. The bytes of a request are copied.
 */
public interface Operation {
    /** The {@link #kind} of a preparation. */
    int PREPARATION = -1;

    /**
     * Returns the number of this operation. Preparations, subscriptions and other operations are counted separately, from 0. If a workload has
     * subscribers, each further load generator counts from another high number.
     */
    long number();

    /** Returns the kind that {@link Workload#next} has returned for this operation, or {@link #PREPARATION}. */
    int kind();

    /** Returns the random numbers of the workload, which follow from the setting {@code workload.seed}. */
    RandomGenerator random();

    /** Keeps a number for the check of the answer. */
    void note(long value);

    /** Returns the number that was kept, or 0. */
    long note();

    /** Sends a command. */
    void command(DirectBuffer buffer, int offset, int length);

    /** Sends a linearizable query. */
    void query(DirectBuffer buffer, int offset, int length);
}
