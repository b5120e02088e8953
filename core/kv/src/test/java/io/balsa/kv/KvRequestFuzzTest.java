package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.fuzz.Fuzz;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.kv.protocol.KvRightsCodec;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Slow;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Sends damaged requests to the store, as commands and as queries. A second replica gets only the commands. */
@Slow
final class KvRequestFuzzTest {
    private static final int REQUESTS = 250;
    private static final byte[] TOKEN = new byte[KvLogins.TOKEN_LENGTH];
    private static final KvPassword PASSWORD = new KvPassword(
            new byte[KvPasswordKeys.SALT_LENGTH], 1, KvPasswordKeys.hash(new byte[KvPasswordKeys.KEY_LENGTH]));

    @Test
    void shouldAnswerEveryRequestAndKeepReplicasEqual() {
        Fuzz.run(getClass(), 12, fuzz -> {
            final int capacity = KvResponseLayout.MIN_CAPACITY << fuzz.below(4);
            try (KvHarness store = new KvHarness(capacity);
                    KvHarness replica = new KvHarness(capacity)) {
                final int version = KvRequestLayout.COMMAND_VERSION
                        - (fuzz.oneIn(4) ? fuzz.below(KvRequestLayout.COMMAND_VERSION + 1) : 0);
                for (final KvHarness each : List.of(store, replica)) {
                    each.raiseVersion(version);
                    each.apply(KvHistory.limit(HistoryLimits.EVERYTHING));
                }
                for (int i = 0; i < REQUESTS; i++) {
                    final byte[] inner = fuzz.mutateOneIn(2, request(fuzz));
                    send(
                            fuzz,
                            store,
                            replica,
                            fuzz.oneIn(4) ? inner : fuzz.mutateOneIn(16, KvLogins.asUser(TOKEN, inner)));
                    passTime(store);
                    passTime(replica);
                }
                assertThat(replica.machine.stateHash()).isEqualTo(store.machine.stateHash());
                replica.machine.loadSnapshot(MemorySnapshot.sourceOf(KvSnapshotTest.snapshotOf(store)));
                assertThat(replica.machine.stateHash()).as("after a snapshot").isEqualTo(store.machine.stateHash());
            }
        });
    }

    private static void passTime(final KvHarness kv) {
        kv.timers.jump(kv.machine, 50);
        // Even a rejected command extends the life of its token. Do that now, so that the next command need not.
        kv.apply(KvLogins.asUser(TOKEN, KvState.toQuery()));
    }

    private static void send(final Fuzz fuzz, final KvHarness store, final KvHarness replica, final byte[] request) {
        // Only one replica has other bytes around the request. So a read outside the request fails, or makes them
        // differ.
        final UnsafeBuffer surrounded = new UnsafeBuffer(new byte[request.length + 2 * KvHarness.OFFSET]);
        surrounded.setMemory(0, surrounded.capacity(), (byte) fuzz.below(256));
        surrounded.putBytes(KvHarness.OFFSET, request);
        final long before = store.machine.stateHash();

        final byte[] response = fuzz.within((256 << 10) + 64L * request.length, () -> {
            store.machine.canTake(new UnsafeBuffer(request), 0, request.length, 0);
            query(store, request);
            store.apply(request);
            return store.responseBytes();
        });
        replica.applyQuietly(surrounded, KvHarness.OFFSET, request.length);

        assertThat(replica.responseBytes()).isEqualTo(response);
        final KvStatus status = KvResponses.status(new UnsafeBuffer(response), KvResponseLayout.HEADER_LENGTH);
        if (status != KvStatus.OK) {
            assertThat(store.machine.stateHash()).as("state after %s", status).isEqualTo(before);
        }
    }

    private static void query(final KvHarness store, final byte[] request) {
        try {
            store.query(new UnsafeBuffer(request), 0, request.length);
            assertThat(store.response.length).isBetween(KvResponseLayout.HEADER_LENGTH, store.response.capacity());
        } catch (final CommandRejectedException e) {
            assertThat(e).hasMessageContaining("raise max.response.bytes");
        }
    }

    private static byte[] request(final Fuzz fuzz) {
        return switch (fuzz.below(20)) {
            case 0, 1 -> plain(fuzz, KvRequestLayout.PUT + fuzz.below(KvRequestLayout.DELETE_IF_VALUE), key(fuzz));
            case 2 -> plain(fuzz, KvRequestLayout.GET + fuzz.below(2), key(fuzz));
            // Also reaches the operations that have no case here.
            case 3, 4 -> plain(fuzz, fuzz.below(40), new byte[0]);
            case 5, 6 -> read(fuzz).toQuery(option(fuzz));
            case 7 ->
                KvChanges.query(
                        Stream.generate(() -> range(fuzz))
                                .limit(fuzz.oneIn(2) ? 1 : fuzz.below(40))
                                .toList(),
                        fuzz.number(),
                        option(fuzz),
                        fuzz.below(256));
            case 8 -> KvLeaseLayout.grant(fuzz.number(), fuzz.number());
            case 9 -> KvLeaseLayout.renew(fuzz.number(), fuzz.number());
            case 10 ->
                fuzz.oneIn(2) ? KvLeaseLayout.lease(fuzz.number(), key(fuzz)) : KvLeaseLayout.leases(fuzz.number());
            case 11 ->
                fuzz.oneIn(8)
                        ? KvHistory.limit(new HistoryLimits(fuzz.below(50), 1 << 16, 1000))
                        : KvHistory.compact(fuzz.number());
            case 12 ->
                encode(
                        KvRequestLayout.CHANGE_RIGHTS,
                        fuzz.below(4),
                        new byte[0],
                        fuzz.mutateOneIn(2, KvRightsCodec.encode(rights(fuzz))));
            case 13 ->
                KvLogins.request(
                        KvRequestLayout.LOGIN,
                        ("\0".repeat(TOKEN.length + KvPasswordKeys.KEY_LENGTH) + user(fuzz)).getBytes(UTF_8));
            case 14 -> KvLogins.request(KvRequestLayout.SALT, user(fuzz).getBytes(UTF_8));
            case 15 ->
                fuzz.oneIn(4)
                        ? nested(fuzz.oneIn(8) ? 10_000 : KvTxn.MAX_DEPTH - fuzz.below(2))
                        : KvLeaseLayout.revoke(fuzz.number());
            default -> transaction(fuzz, 2).toCommand();
        };
    }

    private static byte[] plain(final Fuzz fuzz, final int operation, final byte[] key) {
        return encode(operation, option(fuzz), key, fuzz.oneIn(2) ? new byte[0] : value(fuzz));
    }

    private static byte[] encode(final int operation, final long argument, final byte[] key, final byte[] value) {
        final UnsafeBuffer request =
                new UnsafeBuffer(new byte[KvRequestLayout.HEADER_LENGTH + key.length + value.length]);
        KvRequestLayout.putHeader(request, 0, operation, key.length, value.length, argument);
        request.putBytes(KvRequestLayout.HEADER_LENGTH, key);
        request.putBytes(KvRequestLayout.HEADER_LENGTH + key.length, value);
        return request.byteArray();
    }

    private static KvTxn transaction(final Fuzz fuzz, final int depth) {
        final KvTxn txn = KvTxn.create();
        if (fuzz.oneIn(2)) {
            final KvCompare.Relation relation = fuzz.pick(List.of(KvCompare.Relation.values()));
            txn.when(
                            fuzz.oneIn(2)
                                    ? KvCompare.value(range(fuzz), relation, value(fuzz))
                                    : KvCompare.unchanged(key(fuzz), fuzz.number()))
                    .orElse(operation(fuzz, depth));
        }
        for (int i = fuzz.below(5); i > 0; i--) {
            txn.then(operation(fuzz, depth));
        }
        return txn;
    }

    private static KvOperation operation(final Fuzz fuzz, final int depth) {
        return switch (fuzz.below(depth == 0 ? 8 : 9)) {
            case 0, 1, 2 -> KvPut.of(key(fuzz), value(fuzz)).lease(option(fuzz));
            case 3 -> KvPut.keepingValue(key(fuzz)).keepingLease().withPrevious();
            case 4 -> KvDelete.of(range(fuzz)).withPrevious();
            case 5, 6, 7 -> read(fuzz);
            default -> transaction(fuzz, depth - 1);
        };
    }

    /** Returns transactions inside each other, also deeper than {@link KvTxn} allows. */
    private static byte[] nested(final int depth) {
        final int levelLength = KvItemLayout.BLOCK_HEADER_LENGTH + KvItemLayout.HEADER_LENGTH;
        final UnsafeBuffer blocks = new UnsafeBuffer(new byte[depth * levelLength + KvItemLayout.BLOCK_HEADER_LENGTH]);
        for (int at = 0; at < depth * levelLength; at += levelLength) {
            final int rest = blocks.capacity() - at - levelLength;
            KvItemLayout.putBlock(blocks, at, 0, 1, 0);
            KvItemLayout.putItem(
                    blocks,
                    at + KvItemLayout.BLOCK_HEADER_LENGTH,
                    KvItemLayout.TRANSACTION,
                    0,
                    0,
                    KvRange.all(),
                    rest,
                    0);
        }
        return KvLogins.request(KvRequestLayout.TRANSACTION, blocks.byteArray());
    }

    private static KvRead read(final Fuzz fuzz) {
        return KvRead.of(range(fuzz))
                .revision(option(fuzz))
                .limit(option(fuzz))
                .modRevisions(option(fuzz), option(fuzz))
                .sortedBy(fuzz.pick(List.of(KvSort.values())), fuzz.oneIn(2))
                .after(fuzz.oneIn(3) ? key(fuzz) : new byte[0])
                .with(fuzz.oneIn(2) ? fuzz.below(256) : 0);
    }

    private static KvRights rights(final Fuzz fuzz) {
        return KvRights.NONE
                .withRole("some", List.of(new KvRights.Permission(range(fuzz), true, true)))
                .withUser("ann", new KvRights.User(PASSWORD, List.of("some")))
                .withUser(KvRights.ROOT, new KvRights.User(PASSWORD, List.of(KvRights.ROOT)))
                .enabled(fuzz.oneIn(2));
    }

    private static String user(final Fuzz fuzz) {
        return fuzz.oneIn(2) ? "ann" : KvRights.ROOT;
    }

    private static KvRange range(final Fuzz fuzz) {
        return fuzz.pick(List.of(KvRange.key(key(fuzz)), KvRange.between(key(fuzz), key(fuzz)), KvRange.all()));
    }

    private static byte[] key(final Fuzz fuzz) {
        return Arrays.copyOf(
                new byte[] {(byte) (51 * fuzz.below(6))}, fuzz.oneIn(30) ? KvRequestLayout.MAX_KEY_LENGTH : 1);
    }

    private static byte[] value(final Fuzz fuzz) {
        return fuzz.bytes(fuzz.oneIn(12) ? 10_000 : 8);
    }

    private static long option(final Fuzz fuzz) {
        return fuzz.oneIn(4) ? fuzz.number() : 0;
    }
}
