package io.balsa.bench.failover;

import io.balsa.bench.load.KvCommands;
import io.balsa.kv.KvClient;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.concurrent.atomic.LongAdder;

/**
 * Compares the store with the acknowledged commands of a load of unique appends.
 *
 * @param lost acknowledged commands whose key is missing
 * @param repeated keys whose value is not the result of exactly one command
 */
record StoreCheck(long lost, long repeated) {
    /** Reads all keys with the load's prefix, linearizably, and compares. */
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
