package orderbook;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.Subscribers;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Matches limit orders. What does not trade at once rests in the book, until it trades or expires. Subscribers get each trade and each expiry.
 *
 * <p>An order is answered with its id and its traded quantity. A query is answered with the best bid and the best ask, 0 for none.
 */
public final class OrderBook implements TimedStateMachine, SessionStateMachine {
    private static final long LONGEST_MS = 24 * 60 * 60 * 1000L;

    // Throwing a constant allocates nothing.
    private static final CommandRejectedException MALFORMED =
            new CommandRejectedException("the command has an unknown type or a wrong length");
    private static final CommandRejectedException BAD_AMOUNT =
            new CommandRejectedException("price and quantity must be positive, and their product must fit into a long");
    private static final CommandRejectedException BAD_LIFETIME =
            new CommandRejectedException("the lifetime must be from one millisecond to one day");
    private static final CommandRejectedException FULL =
            new CommandRejectedException("this side of the book is full; repeat the order later");

    private final Side bids = new Side(true);
    private final Side asks = new Side(false);
    private final Subscribers subscribers = new Subscribers();
    private final UnsafeBuffer event = new UnsafeBuffer(new byte[Messages.EVENT_LENGTH]);
    private Timers timers;
    private Events events;

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public void useEvents(final Events newEvents) {
        events = newEvents;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        require(command.length() >= Messages.HEAD_LENGTH, MALFORMED);
        command.requireVersion(Math.clamp(field(command, Messages.VERSION), 0, Integer.MAX_VALUE));
        final long type = field(command, Messages.TYPE);
        if (type == Messages.SUBSCRIBE && command.length() == Messages.HEAD_LENGTH) {
            subscribers.add(command.sessionId());
            return;
        }
        require(
                (type == Messages.BUY || type == Messages.SELL) && command.length() == Messages.ORDER_LENGTH,
                MALFORMED);
        final Side own = type == Messages.BUY ? bids : asks;
        final long price = field(command, Messages.PRICE);
        final long quantity = field(command, Messages.QUANTITY);
        final long lifetimeMs = field(command, Messages.LIFETIME_MS);
        require(price > 0 && quantity > 0 && quantity <= Long.MAX_VALUE / price, BAD_AMOUNT);
        require(lifetimeMs > 0 && lifetimeMs <= LONGEST_MS, BAD_LIFETIME);
        require(own.count() < Side.CAPACITY, FULL);

        // Nothing below can fail. The log index is the id of the order and of its timer.
        final long rest =
                match(type == Messages.BUY ? asks : bids, field(command, Messages.REFERENCE), price, quantity);
        if (rest > 0) {
            own.add(command.index(), price, rest);
            timers.schedule(command.index(), command.timeMs() + lifetimeMs);
        }
        answer(response, command.index(), quantity - rest);
    }

    /** Returns the quantity that has not traded. */
    private long match(final Side other, final long reference, final long price, final long quantity) {
        long rest = quantity;
        for (int best = other.count() - 1; rest > 0 && other.accepts(best, price); best--) {
            final long id = other.id(best);
            final long traded = Math.min(rest, other.quantity(best));
            publish(Messages.TRADE, id, reference, other.price(best), traded);
            rest -= traded;
            if (other.reduce(best, traded)) {
                timers.cancel(id);
            }
        }
        return rest;
    }

    @Override
    public void onTimer(final long id, final long expiryMs) {
        final Side side = bids.find(id) >= 0 ? bids : asks;
        final int row = side.find(id);
        publish(Messages.EXPIRY, id, 0, side.price(row), side.quantity(row));
        side.reduce(row, side.quantity(row));
    }

    private void publish(final long type, final long id, final long reference, final long price, final long quantity) {
        event.putLong(Messages.RESTING_ID, id);
        event.putLong(Messages.TYPE, type);
        event.putLong(Messages.REFERENCE, reference);
        event.putLong(Messages.PRICE, price);
        event.putLong(Messages.QUANTITY, quantity);
        subscribers.send(events, event, 0, Messages.EVENT_LENGTH);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        answer(response, bestPrice(bids), bestPrice(asks));
    }

    @Override
    public void onSessionOpened(final long sessionId) {}

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        subscribers.remove(sessionId);
    }

    @Override
    public long stateHash() {
        return asks.hash(bids.hash(subscribers.hash()));
    }

    /** Snapshots are rare, so they may allocate. The node saves the timers. */
    @Override
    public StateSnapshot beginSnapshot() {
        return StateSnapshot.copyOf(sink -> {
            subscribers.save(sink);
            bids.save(sink);
            asks.save(sink);
        });
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        subscribers.load(source);
        bids.load(source);
        asks.load(source);
    }

    @Override
    public void close() {}

    private static void require(final boolean condition, final CommandRejectedException rejection) {
        if (!condition) {
            throw rejection;
        }
    }

    /** The buffer of a command is borrowed, so the book keeps only numbers from it. */
    private static long field(final CommittedCommand command, final int offset) {
        return command.buffer().getLong(command.offset() + offset);
    }

    private static long bestPrice(final Side side) {
        return side.count() == 0 ? 0 : side.price(side.count() - 1);
    }

    private static void answer(final ResponseWriter response, final long first, final long second) {
        response.buffer().putLong(0, first);
        response.buffer().putLong(Long.BYTES, second);
        response.length(2 * Long.BYTES);
    }
}
