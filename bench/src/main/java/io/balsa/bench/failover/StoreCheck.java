package io.balsa.bench.failover;

import io.balsa.bench.load.KvCommands;
import io.balsa.kv.KvClient;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.concurrent.atomic.LongAdder;

/**
 * Compares the contents of the store with the acknowledged commands. Each command of the load has appended its value to a different key.
 *
 * @param lost acknowledged commands whose key is missing
 * @param repeated keys whose value has the wrong length, for example because a command was applied twice
 */
record StoreCheck(long lost, long repeated) {
    /** Reads all keys with the load's prefix in linearizable reads, and compares them with the acknowledged commands. */
    static StoreCheck of(final KvClient client, final String prefix, final int valueLength, final BitSet acknowledged) {
        final BitSet present = new BitSet();
        final LongAdder repeated = new LongAdder();
        client.scanAll(prefix.getBytes(StandardCharsets.US_ASCII), 0, false, entry -> {
            final String key = entry.keyText();
            present.set(Integer.parseInt(key.substring(key.length() - KvCommands.KEY_DIGITS)));
            repeated.add(entry.value().length == valueLength ? 0 : 1);
        });
        final BitSet lost = (BitSet) acknowledged.clone();
        lost.andNot(present);
        return new StoreCheck(lost.cardinality(), repeated.sum());
    }
}
