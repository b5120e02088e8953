package io.balsa.bench.peers.system;

import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends the same transfers to every system, and checks its accounts. The balances must keep their sum. Each transfer must be booked at most
 * once, and each answered one exactly once.
 *
 * <p>Threading: one thread at a time. Use one instance for all clients of a cluster.
 */
public final class Bank {
    private static final int LARGEST_AMOUNT = 100;

    private final SplittableRandom random;
    private final AtomicLong answered = new AtomicLong();
    private long sent;

    /** A system's connection to its accounts, whose numbers start at 0. */
    public interface Accounts extends AutoCloseable {
        /** Reads both accounts and books the amount, in one serializable transaction. Retries after a conflict. */
        CompletableFuture<?> transfer(int from, int to, long amount);

        /** Returns the sum of all accounts, read at one moment. */
        Account sum();

        @Override
        void close();
    }

    /** Creates a bank without transfers. */
    public Bank() {
        this(0);
    }

    /** Creates the bank of one of several client processes. Each process needs its own seed, or all would send the same transfers. */
    public Bank(final long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns a client for a load of transfers. It owns the connection. */
    public PeerClient client(final StoreLoad load, final Accounts accounts) {
        final PeerClient client = uncheckedClient(load, accounts);
        // This also gives the compiler the code of the check before anything is measured.
        client.check();
        return client;
    }

    /** Like {@link #client}, for a process that does not know all transfers, and so cannot check the accounts. */
    public PeerClient uncheckedClient(final StoreLoad load, final Accounts accounts) {
        return new Teller(load, accounts);
    }

    /** Counts the transfers of another process, so that the check expects them. */
    public void count(final long sentThere, final long answeredThere) {
        sent += sentThere;
        answered.addAndGet(answeredThere);
    }

    private final class Teller extends CallbackClient {
        private final StoreLoad load;
        private final Accounts accounts;

        Teller(final StoreLoad load, final Accounts accounts) {
            this.load = load;
            this.accounts = accounts;
        }

        @Override
        public boolean offer(final long tag) {
            final int from = random.nextInt(load.count());
            final int to = (from + 1 + random.nextInt(load.count() - 1)) % load.count();
            sent++;
            answerAfter(
                    tag,
                    accounts.transfer(from, to, 1L + random.nextInt(LARGEST_AMOUNT))
                            .thenRun(answered::incrementAndGet));
            return true;
        }

        @Override
        public void check() {
            final long least = 2 * answered.get();
            final Account sum = accounts.sum();
            final long balance = load.keys() * Account.OPENING.balance();
            if (sum.balance() != balance || sum.bookings() < least || sum.bookings() > 2 * sent) {
                throw new IllegalStateException(
                        "the accounts are wrong: balances=%d, expected=%d, bookings=%d, expected=%d to %d"
                                .formatted(sum.balance(), balance, sum.bookings(), least, 2 * sent));
            }
            System.err.println("the accounts are right: balances=" + balance + ", bookings=" + sum.bookings());
        }

        @Override
        public void close() {
            accounts.close();
        }
    }
}
