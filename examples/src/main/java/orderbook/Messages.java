package orderbook;

import org.agrona.MutableDirectBuffer;

/** The layouts of the messages. Each field is a long, and each constant of a layout is an offset. SBE would generate such code. */
final class Messages {
    // A command. A subscription ends after its type. The client chooses the reference.
    static final int VERSION = 0;
    static final int TYPE = 8;
    static final int REFERENCE = 16;
    static final int PRICE = 24;
    static final int QUANTITY = 32;
    static final int LIFETIME_MS = 40;
    static final int HEAD_LENGTH = 16;
    static final int ORDER_LENGTH = 48;

    // An event has a type, a price and a quantity at the same offsets. A trade has the reference of the new order.
    static final int RESTING_ID = 0;
    static final int EVENT_LENGTH = 40;

    // The types of commands and events.
    static final long SUBSCRIBE = 1;
    static final long BUY = 2;
    static final long SELL = 3;
    static final long TRADE = 4;
    static final long EXPIRY = 5;

    private Messages() {}

    /** Writes a subscription, and returns its length. */
    static int subscription(final MutableDirectBuffer command) {
        command.putLong(VERSION, 0);
        command.putLong(TYPE, SUBSCRIBE);
        return HEAD_LENGTH;
    }

    /** Writes an order, and returns its length. */
    static int order(
            final MutableDirectBuffer command,
            final long type,
            final long reference,
            final long price,
            final long quantity,
            final long lifetimeMs) {
        command.putLong(VERSION, 0);
        command.putLong(TYPE, type);
        command.putLong(REFERENCE, reference);
        command.putLong(PRICE, price);
        command.putLong(QUANTITY, quantity);
        command.putLong(LIFETIME_MS, lifetimeMs);
        return ORDER_LENGTH;
    }
}
