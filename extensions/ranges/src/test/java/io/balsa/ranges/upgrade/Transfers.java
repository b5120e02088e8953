package io.balsa.ranges.upgrade;

import static io.balsa.ranges.Texts.bytes;
import static io.balsa.ranges.Texts.number;

import io.balsa.ranges.KeyReader;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import java.util.Random;

/** A client that uses only the API of the last release. It ends at the first failure, and prints a line for each round. */
public final class Transfers {
    private static final int ACCOUNTS = 200;

    private Transfers() {}

    /** The argument is the addresses of the hosts. */
    public static void main(final String[] arguments) {
        final Random random = new Random(ProcessHandle.current().pid());
        try (RangeStore store = RangeStore.open(arguments[0])) {
            while (!System.out.checkError()) {
                try (Snapshot before = store.snapshot()) {
                    for (int i = 0; i < 20; i++) {
                        transfer(store, random.nextInt(ACCOUNTS), random.nextInt(ACCOUNTS), random.nextInt(100));
                    }
                    audit(before);
                }
                System.out.println("version " + store.run(Transfers::audit));
            }
        }
    }

    private static void transfer(final RangeStore store, final int from, final int to, final int amount) {
        store.run(tx -> {
            tx.put(bytes("bank" + from), bytes(number(tx.get(bytes("bank" + from))) - amount));
            tx.put(bytes("bank" + to), bytes(number(tx.get(bytes("bank" + to))) + amount));
            // All clients write this key without reading it.
            tx.put(bytes("last"), bytes(amount));
            return null;
        });
        store.get(bytes("last"));
    }

    static long audit(final KeyReader reader) {
        final long sum = reader.scan(bytes("bank"), bytes("c"), Integer.MAX_VALUE).stream()
                .mapToLong(entry -> number(entry.getValue()))
                .sum();
        if (sum != 0) {
            throw new IllegalStateException("the sum is wrong: sum=" + sum + ", version=" + reader.version());
        }
        return reader.version();
    }
}
