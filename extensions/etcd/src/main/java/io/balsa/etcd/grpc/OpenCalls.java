package io.balsa.etcd.grpc;

import io.balsa.etcd.memory.MessageRoom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/**
 * Counts the open calls of a connection, refuses new ones without memory, and announces the {@link StreamLimit}.
 *
 * <p>Threading: the thread of the connection.
 */
final class OpenCalls {
    /** A limit that a connection has not needed for this long is lowered. Otherwise idle connections could all use theirs at once. */
    private static final long REVIEW_NS = TimeUnit.SECONDS.toNanos(1);

    private final MessageRoom room;
    private final IntSupplier connections;
    private final IntConsumer announce;
    private final BiConsumer<Runnable, Long> timer;
    private final int[] counts = new int[Kind.values().length];
    private int announced;
    private int highestTarget;
    private boolean isReviewDue;

    /** What ends a call. */
    enum Kind {
        WITHOUT_DEADLINE,
        WITH_DEADLINE,
        /** A stream, or a call that waits for another client. */
        ENDLESS
    }

    /** @param timer runs a task after a number of nanoseconds */
    OpenCalls(
            final MessageRoom room,
            final IntSupplier connections,
            final IntConsumer announce,
            final BiConsumer<Runnable, Long> timer) {
        this.room = room;
        this.connections = connections;
        this.announce = announce;
        this.timer = timer;
    }

    /** Returns the limit for the first settings of the connection. */
    int firstLimit() {
        announced = limit().baseShare();
        return announced;
    }

    /**
     * Returns whether a call that is already counted may take more memory. Endless calls are refused first, so that they cannot block other
     * calls.
     */
    boolean hasRoomFor(final Kind kind) {
        final int count = counts[kind.ordinal()];
        return count <= StreamLimit.FEW_CALLS
                || switch (kind) {
                    case WITHOUT_DEADLINE -> !room.isOverdrawn() || count <= limit().baseShare();
                    case WITH_DEADLINE -> !room.isOverdrawn();
                    case ENDLESS -> !room.isReserveFull();
                };
    }

    void add(final Kind kind) {
        counts[kind.ordinal()]++;
        final StreamLimit limit = limit();
        final int target = target(limit);
        highestTarget = Math.max(highestTarget, target);
        change(limit.next(announced, open(), target, room.isFull()));
    }

    void remove(final Kind kind) {
        counts[kind.ordinal()]--;
    }

    private void review() {
        isReviewDue = false;
        final int needed = Math.max(highestTarget, target(limit()));
        highestTarget = 0;
        change(Math.min(announced, needed));
    }

    private void change(final int limit) {
        if (limit != announced) {
            announced = limit;
            announce.accept(limit);
        }
        if (!isReviewDue && announced > limit().target(0, 0, true)) {
            isReviewDue = true;
            timer.accept(this::review, REVIEW_NS);
        }
    }

    private StreamLimit limit() {
        return StreamLimit.of(room.limitBytes() / GrpcConnection.FIRST_WINDOW_BYTES, connections.getAsInt());
    }

    private int target(final StreamLimit limit) {
        return limit.target(open(), counts[Kind.WITHOUT_DEADLINE.ordinal()], room.isScarce());
    }

    private int open() {
        return counts[0] + counts[1] + counts[2];
    }
}
