package io.balsa.bench.peers.system;

/**
 * The state of an account, or the sum of several.
 *
 * @param balance may be negative, so that every transfer writes
 * @param bookings number of transfers that have changed the account
 */
public record Account(long balance, long bookings) {
    /** The state of a new account. */
    public static final Account OPENING = new Account(1_000, 0);

    /** Returns the state after a transfer. */
    public Account book(final long amount) {
        return new Account(balance + amount, bookings + 1);
    }

    /** Returns the sum of both. */
    public Account plus(final Account other) {
        return new Account(balance + other.balance, bookings + other.bookings);
    }
}
