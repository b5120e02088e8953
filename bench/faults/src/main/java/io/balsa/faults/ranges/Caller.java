package io.balsa.faults.ranges;

import static io.balsa.faults.ranges.Texts.bytes;
import static io.balsa.faults.ranges.Texts.text;

import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.faults.hard.Outcome;
import io.balsa.ranges.CallLimits;
import io.balsa.ranges.KeyReader;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Transaction;
import io.balsa.simulation.SimRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Makes one call at a time, and reports it in lines for the {@link Journal}. The fields of a line are separated by tabs: its kind, the
 * number of the caller, the time, and a text.
 */
final class Caller {
    /** The kinds of lines, beside each {@link ListCall.Ending}. */
    static final String BEGIN = "BEGIN";

    static final String COMMITTING = "COMMITTING";
    static final String WRONG = "WRONG";

    /** The version at which a call has read, and that of its commit. */
    static final String VERSIONS = "VERSIONS";
    /** The start of the text of a call that the store has clearly refused, or that the caller has aborted or limited. */
    static final String REFUSED = "refused, ";

    private static final double ABORTED_SHARE = 0.02;
    private static final double CANCELLED_SHARE = 0.1;
    private static final double LIMITED_SHARE = 0.1;
    private static final String OWN_TIMEOUT = "the call has passed its timeout";
    // The means of the times after which a caller cancels, and of its timeouts.
    private static final double CANCEL_NS = 10e6;
    private static final double TIMEOUT_NS = 200e6;

    private record Done(Transaction transaction, List<ListStep> steps) {}

    final RangeStore store;
    final SimRandom random;
    private final int number;
    private final Consumer<String> journal;
    private int elements;

    Caller(final RangeStore store, final long seed, final int number, final Consumer<String> journal) {
        this.store = store;
        this.number = number;
        this.journal = journal;
        random = SimRandom.of(seed, "caller", number);
    }

    /** Returns a number that no caller has used. */
    long newElement() {
        return ++elements * 10_000L + number;
    }

    /** Runs a function that writes. Some of these calls throw an exception at their end, are cancelled, or have a short timeout. */
    void write(final List<ListStep> appends, final Function<Transaction, List<ListStep>> function) {
        final boolean aborts = random.happens(ABORTED_SHARE);
        final Function<Transaction, Done> whole = tx -> {
            final List<ListStep> steps = function.apply(tx);
            if (aborts) {
                throw new CancellationException("aborted on purpose");
            }
            report(COMMITTING, "");
            return new Done(tx, steps);
        };
        final CallLimits limits = random.happens(LIMITED_SHARE)
                ? CallLimits.within(Duration.ofNanos(1 + random.exponential(TIMEOUT_NS)))
                : CallLimits.NONE;
        call(appends, () -> {
            final Done done = random.happens(CANCELLED_SHARE) ? runAndCancel(limits, whole) : store.run(limits, whole);
            report(VERSIONS, done.transaction.version() + " " + done.transaction.commitVersion());
            return done.steps;
        });
    }

    /** The functions block, so they get a thread, which ends before the next call. */
    private Done runAndCancel(final CallLimits limits, final Function<Transaction, Done> function) {
        final ExecutorService thread = Executors.newSingleThreadExecutor();
        try {
            final CompletableFuture<Done> call =
                    store.runAsync(limits, tx -> CompletableFuture.supplyAsync(() -> function.apply(tx), thread));
            LockSupport.parkNanos(random.exponential(CANCEL_NS));
            final boolean isCancelled = call.cancel(true);
            require(!isCancelled || call.isCompletedExceptionally(), () -> "a cancelled call goes on");
            return call.join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            thread.shutdown();
            while (!thread.isTerminated()) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
    }

    /** Reports a call with the steps that it returns, and returns whether it has succeeded. */
    boolean call(final List<ListStep> appends, final Supplier<List<ListStep>> work) {
        report(BEGIN, ListStep.textOf(appends));
        try {
            report(ListCall.Ending.OK, ListStep.textOf(work.get()));
            return true;
        } catch (final IndeterminateOutcomeException e) {
            report(ListCall.Ending.INFO, textOf(e));
        } catch (final ClientException | CancellationException e) {
            report(ListCall.Ending.FAIL, textOf(e));
        } catch (final RuntimeException | Error e) {
            e.printStackTrace();
            report(WRONG, e.toString());
            report(ListCall.Ending.INFO, e.toString());
        }
        return false;
    }

    private static String textOf(final RuntimeException error) {
        final String message = String.valueOf(error.getMessage());
        final boolean isRefused = error instanceof CancellationException
                || message.startsWith(OWN_TIMEOUT)
                || Outcome.of(error) == Outcome.REFUSED;
        return (isRefused ? REFUSED : "") + message;
    }

    /** Reports a wrong read at once, because the store may discard an exception of the function, and run it again. */
    void require(final boolean holds, final Supplier<String> problem) {
        if (!holds) {
            report(WRONG, problem.get());
        }
    }

    /** Scans, and checks the bounds, the order and the limit of the result. Returns the entries as text, in that order. */
    Map<String, String> scan(
            final KeyReader reader, final String from, final String until, final boolean isBackward, final int limit) {
        final List<Map.Entry<byte[], byte[]>> entries = isBackward
                ? reader.scanBackward(bytes(from), bytes(until), limit)
                : reader.scan(bytes(from), bytes(until), limit);
        final Map<String, String> found = new LinkedHashMap<>();
        entries.forEach(entry -> found.put(text(entry.getKey()), text(entry.getValue())));
        final NavigableSet<String> inside = new TreeSet<>(found.keySet()).subSet(from, true, until, false);
        final List<String> keys =
                entries.stream().map(entry -> text(entry.getKey())).toList();
        require(
                keys.equals(List.copyOf(isBackward ? inside.descendingSet() : inside)) && keys.size() <= limit,
                () -> "wrong keys in a scan: from=" + from + ", until=" + until + ", backward=" + isBackward
                        + ", limit=" + limit + ", keys=" + keys);
        return found;
    }

    private void report(final Object kind, final String text) {
        journal.accept(kind + "\t" + number + "\t" + System.nanoTime() + "\t" + text.replace('\n', ' '));
    }
}
