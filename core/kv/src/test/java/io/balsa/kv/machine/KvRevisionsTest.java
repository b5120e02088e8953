package io.balsa.kv.machine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvCompare;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvException;
import io.balsa.kv.KvHarness;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvSort;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import io.balsa.kv.RevisionModel;
import io.balsa.kv.RevisionModel.Condition;
import io.balsa.kv.RevisionModel.Delete;
import io.balsa.kv.RevisionModel.Operation;
import io.balsa.kv.RevisionModel.Put;
import io.balsa.kv.RevisionModel.Range;
import io.balsa.kv.RevisionModel.Read;
import io.balsa.kv.RevisionModel.Txn;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Compares transactions and reads of the store with a {@link RevisionModel}. */
class KvRevisionsTest {
    private static final int STEPS = 1_500;
    private static final String LETTERS = "ab\u0000\u007F";

    @Test
    void shouldAnswerAsTheModelWhenOperationsAreRandom() {
        Seeds.forEach(KvRevisionsTest.class, 12, seed -> {
            final Random random = new Random(seed);
            KvHarness kv = new KvHarness(4 << 20);
            final KvHarness replica = new KvHarness(4 << 20);
            kv.replica = replica;
            replica.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            kv.apply(KvHistory.limit(new HistoryLimits(
                    random.nextBoolean() ? 500 : Long.MAX_VALUE,
                    random.nextBoolean() ? 100_000 : 2 << 20,
                    Long.MAX_VALUE)));
            final RevisionModel model = new RevisionModel();
            for (int i = 0; i < STEPS; i++) {
                step(kv, model, random);
                model.end();
                kv.machine.onBatchEnd(kv.index());
                if (random.nextInt(100) == 0) {
                    compact(kv, revision(random, model));
                }
                if (kv.machine.compactedRevision() != model.compacted()) {
                    model.compact(kv.machine.compactedRevision());
                }
                if (random.nextInt(300) == 0) {
                    kv = restored(kv);
                    kv.replica = replica;
                }
                if (i % 100 == 0) {
                    assertThat(kv.machine.stateHash()).isEqualTo(replica.machine.stateHash());
                    assertThat(kv.machine.quickHash()).isEqualTo(replica.machine.quickHash());
                }
            }
            assertThat(model.revision()).isGreaterThan(STEPS / 4);
            kv.close();
            replica.close();
        });
    }

    private static void step(final KvHarness kv, final RevisionModel model, final Random random) {
        final String key = key(random);
        switch (random.nextInt(8)) {
            case 0 -> {
                final String value = value(random);
                kv.put(key, value);
                model.put(key, value, 0);
            }
            case 1 -> {
                final String value = value(random);
                kv.append(key, value);
                model.append(key, value);
            }
            case 2 -> {
                kv.delete(key);
                model.remove(key);
            }
            case 3, 4 -> {
                final Read read = read(random, model);
                assertThat(answer(kv, read)).as("%s", read).isEqualTo(model.query(read));
            }
            default -> {
                final Txn txn = txn(random, model, 3);
                assertThat(answer(kv, txn)).as("%s", txn).isEqualTo(model.apply(txn));
            }
        }
    }

    /** Loads a snapshot into another store. It is written while the first one changes. */
    private static KvHarness restored(final KvHarness kv) {
        final MemorySnapshot bytes = new MemorySnapshot();
        final long hash = kv.machine.stateHash();
        kv.replica = null;
        try (StateSnapshot snapshot = kv.machine.beginSnapshot()) {
            final long index = kv.index();
            while (snapshot.write(bytes)) {
                kv.append("a", "changes");
                kv.delete("b");
            }
            final KvHarness loaded = new KvHarness(4 << 20);
            loaded.machine.loadSnapshot(bytes.source());
            loaded.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            loaded.continueAfter(index);
            assertThat(loaded.machine.stateHash()).isEqualTo(hash);
            kv.close();
            return loaded;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void compact(final KvHarness kv, final long revision) {
        final long newest = kv.machine.revision();
        final long oldest = kv.machine.compactedRevision();
        kv.apply(KvHistory.compact(revision));
        kv.machine.onBatchEnd(kv.index());
        final boolean isPossible = revision > oldest && revision <= newest;
        assertThat(kv.machine.compactedRevision()).isEqualTo(isPossible ? revision : oldest);
    }

    private static String answer(final KvHarness kv, final Txn txn) {
        kv.apply(encoded(txn).toCommand());
        try {
            return RevisionModel.text(KvTxnResult.decode(kv.responseBytes()));
        } catch (final KvException e) {
            return e.status().toString();
        }
    }

    private static String answer(final KvHarness kv, final Read read) {
        final byte[] query = encoded(read).toQuery();
        kv.query(new UnsafeBuffer(query), 0, query.length);
        try {
            return RevisionModel.text(KvRecords.decode(kv.responseBytes()));
        } catch (final KvException e) {
            return e.status().toString();
        }
    }

    private static KvTxn encoded(final Txn txn) {
        final KvTxn encoded = KvTxn.create();
        for (final Condition condition : txn.conditions()) {
            encoded.when(
                    condition.property() == KvCompare.Property.VALUE
                            ? KvCompare.value(
                                    condition.range().encoded(),
                                    condition.relation(),
                                    condition.value().getBytes(ISO_8859_1))
                            : KvCompare.number(
                                    condition.range().encoded(),
                                    condition.property(),
                                    condition.relation(),
                                    condition.number()));
        }
        txn.then().forEach(operation -> encoded.then(encoded(operation)));
        txn.otherwise().forEach(operation -> encoded.orElse(encoded(operation)));
        return encoded;
    }

    private static KvOperation encoded(final Operation operation) {
        if (operation instanceof Txn txn) {
            return encoded(txn);
        } else if (operation instanceof Read read) {
            return encoded(read);
        } else if (operation instanceof Delete delete) {
            final KvDelete encoded = KvDelete.of(delete.range().encoded());
            return delete.previous() ? encoded.withPrevious() : encoded;
        }
        final Put put = (Put) operation;
        final byte[] key = put.key().getBytes(ISO_8859_1);
        final KvPut encoded = put.keepsValue()
                ? KvPut.keepingValue(key)
                : KvPut.of(key, put.value().getBytes(ISO_8859_1));
        encoded.lease(put.lease());
        if (put.keepsLease()) {
            encoded.keepingLease();
        }
        return put.previous() ? encoded.withPrevious() : encoded;
    }

    private static KvRead encoded(final Read read) {
        final KvRead encoded = KvRead.of(read.range().encoded())
                .revision(read.revision())
                .limit(read.limit())
                .sortedBy(read.sort(), read.descending())
                .modRevisions(read.leastModified(), 0)
                .createRevisions(0, read.mostCreated());
        if (read.keysOnly()) {
            encoded.keysOnly();
        }
        return read.countOnly() ? encoded.countOnly() : encoded;
    }

    private static Txn txn(final Random random, final RevisionModel model, final int depth) {
        final List<Condition> conditions = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            final KvCompare.Property property = KvCompare.Property.values()[random.nextInt(5)];
            conditions.add(new Condition(
                    range(random),
                    property,
                    KvCompare.Relation.values()[random.nextInt(4)],
                    property == KvCompare.Property.CHANGE_COUNT ? random.nextInt(4) : revision(random, model),
                    value(random)));
        }
        return new Txn(conditions, operations(random, model, depth), operations(random, model, depth));
    }

    private static List<Operation> operations(final Random random, final RevisionModel model, final int depth) {
        final List<Operation> operations = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            operations.add(
                    switch (random.nextInt(depth == 0 ? 4 : 5)) {
                        case 0, 1 -> put(random);
                        case 2 -> new Delete(range(random), random.nextBoolean());
                        case 3 -> read(random, model);
                        default -> txn(random, model, depth - 1);
                    });
        }
        return operations;
    }

    private static Put put(final Random random) {
        return new Put(
                key(random), value(random), 0, random.nextInt(8) == 0, random.nextInt(8) == 0, random.nextBoolean());
    }

    private static Read read(final Random random, final RevisionModel model) {
        return new Read(
                range(random),
                random.nextBoolean() ? 0 : revision(random, model),
                random.nextInt(2) * random.nextInt(5),
                KvSort.values()[random.nextInt(2) * random.nextInt(5)],
                random.nextInt(4) == 0,
                random.nextInt(4) == 0,
                random.nextInt(8) == 0,
                random.nextInt(4) == 0 ? revision(random, model) : 0,
                random.nextInt(4) == 0 ? revision(random, model) : 0);
    }

    private static long revision(final Random random, final RevisionModel model) {
        return Math.max(1, model.revision() + 1 - random.nextInt(random.nextBoolean() ? 5 : 200));
    }

    private static Range range(final Random random) {
        return switch (random.nextInt(4)) {
            case 0 -> new Range(key(random), key(random));
            case 1 -> new Range(key(random), "");
            default -> new Range(key(random), null);
        };
    }

    private static String key(final Random random) {
        final StringBuilder key = new StringBuilder();
        do {
            key.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        } while (random.nextInt(3) > 0 && key.length() < 3);
        return key.toString();
    }

    private static String value(final Random random) {
        final int length = random.nextInt(20) == 0 ? random.nextInt(10_000) : random.nextInt(12);
        return String.valueOf((char) ('0' + random.nextInt(10))).repeat(length);
    }
}
