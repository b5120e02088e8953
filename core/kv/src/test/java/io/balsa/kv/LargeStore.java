package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;

/** A store with a model of its current records. Counts the visits of each step. */
final class LargeStore implements AutoCloseable {
    final KvHarness kv = new KvHarness();
    final KvClient client = new KvClient(this::command, this::query, kv);
    final NavigableMap<byte[], KvRecord> model = new TreeMap<>(Arrays::compareUnsigned);
    /** Runs before each query, and may replace it. */
    UnaryOperator<byte[]> beforeQuery = UnaryOperator.identity();

    long revision = 1;
    long mostVisits;
    int queries;

    LargeStore(final HistoryLimits limits) {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        client.limitHistory(limits);
    }

    /** The keys are long, so that the tree is high. */
    static byte[] key(final int number) {
        return ("k".repeat(100) + (1_000_000 + number)).getBytes(UTF_8);
    }

    void put(final int number, final byte[] value) {
        final byte[] key = key(number);
        client.put(key, value);
        revision++;
        final KvRecord old = model.get(key);
        final long created = old == null ? revision : old.createRevision();
        final long changes = old == null ? 1 : old.changeCount() + 1;
        model.put(key, new KvRecord(key, value, value.length, created, revision, changes, 0));
    }

    void delete(final int from, final int to) {
        revision = client.transact(KvTxn.create().then(KvDelete.of(KvRange.between(key(from), key(to)))))
                .revision();
        model.subMap(key(from), key(to)).clear();
    }

    long visits() {
        return kv.machine.parts().store.visits().total();
    }

    /** Adds a replica that gets no queries. It starts from a snapshot, so its trees have other shapes. */
    KvHarness addReplica() {
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot()) {
            for (boolean more = true; more; ) {
                more = snapshot.write(bytes);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        final KvHarness replica = new KvHarness();
        replica.machine.loadSnapshot(bytes.source());
        replica.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        replica.continueAfter(kv.index());
        kv.replica = replica;
        return replica;
    }

    byte[] command(final byte[] command) {
        final long before = visits();
        kv.apply(command);
        mostVisits = Math.max(mostVisits, visits() - before);
        if (kv.replica != null) {
            assertThat(kv.replica.responseBytes()).isEqualTo(kv.responseBytes());
        }
        return kv.responseBytes();
    }

    byte[] query(final byte[] original) {
        final byte[] query = beforeQuery.apply(original);
        final long before = visits();
        kv.query(new UnsafeBuffer(query), 0, query.length);
        mostVisits = Math.max(mostVisits, visits() - before);
        queries++;
        return kv.responseBytes();
    }

    @Override
    public void close() {
        client.close();
        if (kv.replica != null) {
            kv.replica.close();
        }
    }
}
