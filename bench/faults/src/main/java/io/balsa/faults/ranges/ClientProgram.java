package io.balsa.faults.ranges;

import io.balsa.ranges.RangeStore;
import io.balsa.rig.Background;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A process with one client and some {@link Caller}s, which work until the input ends. Their lines are its output. */
public final class ClientProgram {
    static final int CALLERS = 5;

    private ClientProgram() {}

    /** The arguments are the addresses of the hosts, the seed, the number of the first caller, and the start of the run in nanoseconds. */
    public static void main(final String[] arguments) throws IOException {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        final List<CompletableFuture<Void>> threads = new ArrayList<>();
        try (RangeStore store = RangeStore.open(arguments[0])) {
            for (int i = 0; i < CALLERS; i++) {
                final Caller caller = new Caller(
                        store, Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]) + i, System.out::println);
                final BankWork bank = new BankWork(caller);
                final Runnable work = switch (i) {
                    case 0 -> () -> bank.auditSlowly(end);
                    case 1, 2 -> bank::callOnce;
                    default -> new ListWork(caller, Long.parseLong(arguments[3]))::callOnce;
                };
                threads.add(Background.run(() -> {
                    while (!end.isDone()) {
                        work.run();
                    }
                }));
            }
            System.in.readAllBytes();
            end.complete(null);
            threads.forEach(CompletableFuture::join);
        }
    }
}
