package io.balsa.pool;

import org.jspecify.annotations.Nullable;

/**
 * Limits how many replicas do one kind of work at a time. The others wait in the order of their requests, and need not poll.
 *
 * <p>Threading: thread-safe. Each {@link Ticket} has one owner. Only {@link #newTicket} allocates memory.
 */
public final class Permits {
    private enum State {
        NONE,
        WAITING,
        HELD
    }

    /** Start and end of the circular list of waiting tickets. */
    private final Ticket line = new Ticket(() -> {});

    private int freeCount;

    /** @param count number of permits, at least 1 */
    public Permits(final int count) {
        freeCount = count;
    }

    /** @param wake called on any thread when the ticket has waited and now holds a permit; its owner must then use or release it */
    public Ticket newTicket(final Runnable wake) {
        return new Ticket(wake);
    }

    private synchronized void request(final Ticket ticket) {
        if (freeCount > 0) {
            freeCount--;
            ticket.state = State.HELD;
        } else {
            ticket.previous = line.previous;
            ticket.next = line;
            line.previous.next = ticket;
            line.previous = ticket;
            ticket.state = State.WAITING;
        }
    }

    /** Returns the ticket that has got the permit, or null. */
    private synchronized @Nullable Ticket passOn(final Ticket ticket) {
        final boolean wasHeld = ticket.isHeld();
        ticket.leaveLine(State.NONE);
        final Ticket first = line.next;
        if (wasHeld && first.state == State.WAITING) {
            first.leaveLine(State.HELD);
            return first;
        }
        freeCount += wasHeld ? 1 : 0;
        return null;
    }

    /** One replica's claim to a permit. It can be used again and again. */
    public final class Ticket {
        private final Runnable wake;
        private Ticket previous = this;
        private Ticket next = this;
        private volatile State state = State.NONE;

        private Ticket(final Runnable wake) {
            this.wake = wake;
        }

        /** Returns whether the ticket holds a permit now. If not, it waits for one. */
        public boolean tryTake() {
            if (state == State.NONE) {
                request(this);
            }
            return isHeld();
        }

        /** Like {@link #tryTake}, but does not ask for a permit. */
        public boolean isHeld() {
            return state == State.HELD;
        }

        /** Returns whether the ticket is in the line. Its owner is woken when it holds the permit. */
        public boolean isWaiting() {
            return state == State.WAITING;
        }

        /** Returns the permit, or stops waiting for it. Has no effect if the ticket does neither. */
        public void release() {
            final Ticket successor = state == State.NONE ? null : passOn(this);
            if (successor != null) {
                successor.wake.run();
            }
        }

        private void leaveLine(final State newState) {
            previous.next = next;
            next.previous = previous;
            previous = this;
            next = this;
            state = newState;
        }
    }
}
