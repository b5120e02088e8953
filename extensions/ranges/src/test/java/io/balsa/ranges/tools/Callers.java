package io.balsa.ranges.tools;

import static io.balsa.ranges.Texts.bytes;
import static io.balsa.ranges.Texts.number;

import io.balsa.client.ClientException;
import io.balsa.ranges.RangeStore;
import io.balsa.rig.Background;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import io.balsa.testing.Spin;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Threads that read, write and swap random keys, and record each call. A written value is the number of its call. They also move money. */
final class Callers implements AutoCloseable {
    private static final int THREADS = 6;
    /** Half of the calls use a few keys in all ranges, so that calls for one key overlap. */
    private static final int HOT_KEYS = 10;

    private final List<Operation> history = new ArrayList<>();
    private final AtomicInteger answeredCount = new AtomicInteger();
    private final RangeStore store;
    private final int keyCount;
    private final List<CompletableFuture<Void>> threads;
    private volatile boolean isStopped;

    Callers(final RangeStore store, final int keyCount) {
        this.store = store;
        this.keyCount = keyCount;
        threads = IntStream.range(0, THREADS)
                .mapToObj(caller -> Background.run(() -> run(caller)))
                .toList();
    }

    private void run(final int caller) {
        final Random random = new Random(caller);
        while (!isStopped) {
            final int key =
                    random.nextBoolean() ? random.nextInt(keyCount) : random.nextInt(HOT_KEYS) * keyCount / HOT_KEYS;
            try {
                final long seen = call(caller, Kind.READ, key, 0);
                call(caller, random.nextBoolean() ? Kind.WRITE : Kind.SWAP, key, seen);
                transfer(random.nextInt(HOT_KEYS));
            } catch (final ClientException e) {
                // The call stays in the history without an answer: it may or may not have had an effect.
                System.out.println("a call has failed: " + e.getMessage());
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    /** The two accounts of a pair are at opposite ends of the keys, and add up to zero. */
    private void transfer(final int pair) {
        final byte[] from = bytes("account-" + pair);
        final byte[] to = bytes("savings-" + pair);
        store.run(tx -> {
            final long saved = number(tx.get(to));
            if (number(tx.get(from)) != -saved) {
                throw new IllegalStateException("a transaction has seen half of a transfer: pair=" + pair);
            }
            tx.put(from, bytes(-saved - 1));
            tx.put(to, bytes(saved + 1));
            return true;
        });
    }

    private long call(final int caller, final Kind kind, final int key, final long expected) {
        final Operation call;
        synchronized (history) {
            call = new Operation(history.size() + 1L, caller, kind, key, expected, System.nanoTime());
            history.add(call);
        }
        final byte[] name = bytes("key-" + key);
        final long result = kind == Kind.READ
                ? number(store.get(name))
                : store.run(tx -> {
                    if (kind == Kind.SWAP && number(tx.get(name)) != expected) {
                        return 0L;
                    }
                    tx.put(name, bytes(String.format(Locale.ROOT, "%060d", call.id())));
                    return kind == Kind.SWAP ? 1L : 0L;
                });
        call.answer(result, System.nanoTime());
        answeredCount.incrementAndGet();
        return result;
    }

    int answeredCount() {
        return answeredCount.get();
    }

    /** Stops the threads, reads every key so that no lost write stays unseen, and returns all calls. */
    List<Operation> finish() {
        close();
        IntStream.range(0, keyCount).forEach(key -> call(0, Kind.READ, key, 0));
        return history;
    }

    @Override
    public void close() {
        isStopped = true;
        threads.forEach(Spin::join);
    }
}
