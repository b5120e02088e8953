package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.machine.KvLeases;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KvLeaseTest {
    private static final int TTL_MS = 5_000;

    private final KvHarness kv = new KvHarness();
    private final KvClient client = KvHistoryTest.clientOf(kv);

    @BeforeEach
    void activate() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        client.limitHistory(HistoryLimits.EVERYTHING);
    }

    @Test
    void shouldDeleteAllKeysInOneRevisionWhenALeaseEnds() {
        final long lease = client.grantLease(Duration.ofMillis(TTL_MS)).id();
        put("b", lease);
        put("a", lease);
        put("free", lease);
        put("free", 0);
        put("other", 0);
        kv.timers.advance(kv.machine, TTL_MS);
        assertThat(keys()).containsExactly("a", "b", "free", "other");
        final long revision = client.state().revision();

        kv.timers.advance(kv.machine, 100);

        assertThat(keys()).containsExactly("free", "other");
        assertThat(client.state().revision()).isEqualTo(revision + 1);
        final byte[] query = KvChanges.toQuery(KvRange.all(), revision + 1, 0, false);
        kv.query(new UnsafeBuffer(query), 0, query.length);
        assertThat(KvChanges.decode(kv.responseBytes()).changes())
                .extracting(change -> change.record().keyText())
                .containsExactly("a", "b");
        assertThat(client.leases()).isEmpty();
        assertThat(client.renewLease(lease)).isFalse();
    }

    @Test
    void shouldKeepALeaseThatIsRenewed() {
        final long lease = client.grantLease(Duration.ofMillis(TTL_MS)).id();
        put("key", lease);
        for (int i = 0; i < 5; i++) {
            kv.timers.advance(kv.machine, TTL_MS - 100);
            assertThat(client.renewLease(lease)).isTrue();
        }
        assertThat(keys()).containsExactly("key");
        assertThat(client.leases()).containsExactly(new KvLease(lease, TTL_MS, TTL_MS, List.of()));
    }

    /** The renewal of the other lease would wait behind the deletes. Only some versions estimate that wait, and all replicas must agree. */
    @Thorough
    @ParameterizedTest
    @CsvSource({"6, 99989, 0", "6, 99990, 500", "5, 99990, 0", "9, 99990, 0"})
    void shouldExtendTheOtherLeasesWhenVeryManyKeysExpire(final int version, final int keys, final int extensionMs) {
        kv.raiseVersion(version);
        client.grantLease(Duration.ofMillis(TTL_MS));
        final long[] ending = LongStream.range(0, 10)
                .map(i -> client.grantLease(Duration.ofMillis(100)).id())
                .toArray();
        for (int i = 0; i < keys; i++) {
            put("key" + i, ending[i % ending.length]);
        }

        kv.timers.advance(kv.machine, 3000);

        assertThat(client.leases())
                .extracting(KvLease::remainingMs)
                .containsExactly(TTL_MS + KvLeases.TIME_STEP_MS - 3000L + extensionMs);
    }

    /** The clock jumps if the cluster had no leader, and also if the clock of the new leader is ahead. */
    @Test
    void shouldNotCountTheTimeWithoutALeader() {
        for (final int lostMs : new int[] {2_000, TTL_MS - 1_000, TTL_MS, TTL_MS + 300, 60_000}) {
            put("key", client.grantLease(Duration.ofMillis(TTL_MS)).id());
            kv.timers.advance(kv.machine, 1_500);
            kv.timers.jump(kv.machine, lostMs);
            kv.timers.advance(kv.machine, TTL_MS - 1_500);
            assertThat(keys()).as("lost=%s", lostMs).containsExactly("key");
            kv.timers.advance(kv.machine, 1_600);
            assertThat(keys()).as("lost=%s", lostMs).isEmpty();
        }
        kv.timers.advance(kv.machine, 5_000);
        assertThat(kv.timers.count()).as("timers without leases").isZero();
    }

    @Test
    void shouldNotCountAShortTimeWithoutALeader() {
        for (final int ttlMs : new int[] {600, 1_000, TTL_MS}) {
            for (final int lostMs : new int[] {0, 300, 700, 1_200}) {
                put("key", client.grantLease(Duration.ofMillis(ttlMs)).id());
                kv.timers.advance(kv.machine, 200);
                kv.timers.term++;
                kv.timers.jump(kv.machine, lostMs);
                kv.timers.advance(kv.machine, ttlMs - 200);
                assertThat(keys()).as("ttl=%s, lost=%s", ttlMs, lostMs).containsExactly("key");
                kv.timers.advance(kv.machine, 1_200);
                assertThat(keys()).as("ttl=%s, lost=%s", ttlMs, lostMs).isEmpty();
                kv.timers.advance(kv.machine, 1_000);
            }
        }
    }

    @Test
    void shouldNotExtendALeaseWhenTheLeaderChangedWhileThereWasNone() {
        client.revokeLease(client.grantLease(Duration.ofMillis(TTL_MS)).id());
        kv.timers.advance(kv.machine, 1_000);
        kv.timers.term++;
        put("key", client.grantLease(Duration.ofMillis(TTL_MS)).id());
        kv.timers.advance(kv.machine, TTL_MS + 100);
        assertThat(keys()).isEmpty();
    }

    /** Until the command version is raised, an older build may apply the same log. */
    @Test
    void shouldNoticeAShortChangeOfLeaderOnlyAfterTheUpgrade() {
        for (final boolean isUpgraded : new boolean[] {false, true}) {
            kv.raiseVersion(KvRequestLayout.LEASE_TERMS_SINCE - 1);
            final long lease = client.grantLease(Duration.ofMillis(TTL_MS)).id();
            put("key", lease);
            kv.raiseVersion(KvRequestLayout.LEASE_TERMS_SINCE - (isUpgraded ? 0 : 1));
            client.renewLease(lease);
            kv.timers.term++;
            kv.timers.advance(kv.machine, TTL_MS + 100);
            assertThat(keys()).hasSize(isUpgraded ? 1 : 0);
        }
    }

    /** With very many leases, a loop over all of them would take so long that the new leader loses its role as well. */
    @Test
    void shouldChangeNoLeaseWhenTimeIsLost() {
        for (int i = 0; i < 100; i++) {
            client.grantLease(Duration.ofMillis(TTL_MS));
        }
        kv.timers.scheduled = 0;
        kv.timers.jump(kv.machine, 2_000);
        assertThat(kv.timers.scheduled).as("the timer that notices lost time").isEqualTo(1);
        assertThat(client.leases()).hasSize(100).allMatch(lease -> lease.remainingMs() == TTL_MS);
    }

    @Test
    void shouldAddUpTheLostTimeSinceTheLastRenewal() {
        final long lease = client.grantLease(Duration.ofMillis(TTL_MS)).id();
        put("key", lease);
        kv.timers.jump(kv.machine, 20_000);
        assertThat(client.renewLease(lease)).isTrue();
        for (int i = 0; i < 2; i++) {
            kv.timers.advance(kv.machine, 2_000);
            kv.timers.jump(kv.machine, 3_000);
        }
        kv.timers.advance(kv.machine, TTL_MS - 4_000);
        assertThat(keys()).containsExactly("key");
        kv.timers.advance(kv.machine, 2_200);
        assertThat(keys()).isEmpty();
    }

    /** One command or timer that deletes very many keys would block the node, and the leader would lose its role. */
    @Slow
    @Test
    void shouldDeleteVeryManyKeysInPartsWhenALeaseEnds() throws IOException {
        for (final boolean isRevoked : new boolean[] {false, true}) {
            final long lease = client.grantLease(Duration.ofMillis(TTL_MS)).id();
            for (int i = 0; i < 20_001; i++) {
                put("key " + i, lease);
            }
            if (isRevoked) {
                client.revokeLease(lease);
            } else {
                kv.timers.jump(kv.machine, 900);
                kv.timers.advance(kv.machine, TTL_MS - 800);
            }

            assertThat(kv.machine.size()).isEqualTo(10_001);
            assertThat(client.renewLease(lease)).isFalse();
            assertThat(client.leases()).isEmpty();
            assertThatThrownBy(() -> put("late", lease)).hasMessageContaining("the lease does not exist");
            kv.apply(KvLeaseLayout.grant(lease, TTL_MS));
            assertThatThrownBy(() -> KvLeaseLayout.granted(kv.responseBytes())).hasMessageContaining("exists already");
            assertThat(hashOfSnapshot()).isEqualTo(kv.machine.stateHash());
            kv.timers.jump(kv.machine, 1);
            assertThat(kv.machine.size()).isEqualTo(1);
            kv.timers.jump(kv.machine, 1);
            assertThat(kv.machine.size()).isZero();
            kv.apply(KvLeaseLayout.grant(lease, TTL_MS));
            client.revokeLease(lease);
        }
    }

    @Test
    void shouldWalkThroughChosenIdsOnlyInOldVersions() {
        assertThat(idAfterChosenIds(KvRequestLayout.SCATTERED_IDS_SINCE - 1)).isEqualTo(200);
        assertThat(idAfterChosenIds(KvRequestLayout.SCATTERED_IDS_SINCE)).isGreaterThan(Long.MAX_VALUE / 2);
    }

    private static long idAfterChosenIds(final int version) {
        try (KvHarness store = new KvHarness()) {
            store.raiseVersion(version);
            for (int id = 100; id < 200; id++) {
                store.apply(KvLeaseLayout.grant(id, TTL_MS));
            }
            store.apply(KvLeaseLayout.grant(0, TTL_MS));
            return KvLeaseLayout.granted(store.responseBytes()).id();
        }
    }

    @Test
    void shouldKeepTheOwnerWhenALeaseIsExtendedOrRenewed() throws IOException {
        final long lease = client.grantLease(Duration.ofMillis(TTL_MS)).id();
        kv.machine.parts().store.leases().put(lease, TTL_MS, 0, 42);

        kv.timers.jump(kv.machine, 2 * TTL_MS);
        kv.timers.jump(kv.machine, 2_000);
        client.renewLease(lease);

        assertThat(kv.machine.parts().store.leases().owner(lease)).isEqualTo(42);
        assertThat(hashOfSnapshot()).isEqualTo(kv.machine.stateHash());
    }

    @Test
    void shouldLoadItsSnapshotAfterEachUpgrade() throws IOException {
        for (int version = KvRequestLayout.LEASE_TERMS_SINCE; version <= KvRequestLayout.COMMAND_VERSION; version++) {
            kv.raiseVersion(version);
            client.grantLease(Duration.ofMillis(TTL_MS));

            assertThat(hashOfSnapshot()).as("version %d", version).isEqualTo(kv.machine.stateHash());
        }
    }

    private long hashOfSnapshot() throws IOException {
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot();
                KvHarness loaded = new KvHarness()) {
            while (snapshot.write(bytes)) {
                // The snapshot is written in pieces.
            }
            loaded.machine.loadSnapshot(bytes.source());
            return loaded.machine.stateHash();
        }
    }

    @Test
    void shouldRejectUnknownAndExistingLeases() {
        assertThatThrownBy(() -> put("key", 7)).hasMessageContaining("the lease does not exist");
        assertThatThrownBy(() -> client.revokeLease(7)).hasMessageContaining("the lease does not exist");
        kv.apply(KvLeaseLayout.grant(7, TTL_MS));
        kv.apply(KvLeaseLayout.grant(7, TTL_MS));
        assertThatThrownBy(() -> KvLeaseLayout.granted(kv.responseBytes())).hasMessageContaining("exists already");
        put("key", 7);
        client.revokeLease(7);
        assertThat(keys()).isEmpty();
        kv.timers.advance(kv.machine, 2 * TTL_MS);
    }

    @Test
    void shouldKnowTheKeysOfALeaseWhenASnapshotWasLoaded() throws IOException {
        final long lease = client.grantLease(Duration.ofMillis(TTL_MS)).id();
        put("a", lease);
        put("b", lease);
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot()) {
            assertThat(snapshot.write(bytes)).isFalse();
        }
        try (KvHarness loaded = new KvHarness()) {
            loaded.machine.loadSnapshot(bytes.source());
            final byte[] query = KvLeaseLayout.lease(lease, "a".getBytes(UTF_8));
            loaded.query(new UnsafeBuffer(query), 0, query.length);
            assertThat(KvLeaseLayout.decodeLease(lease, loaded.responseBytes()).keys())
                    .containsExactly("b".getBytes(UTF_8));
            assertThat(loaded.machine.stateHash()).isEqualTo(kv.machine.stateHash());
            assertThat(loaded.machine.quickHash()).isEqualTo(kv.machine.quickHash());
        }
    }

    private void put(final String key, final long lease) {
        client.transact(
                KvTxn.create().then(KvPut.of(key.getBytes(UTF_8), new byte[0]).lease(lease)));
    }

    private List<String> keys() {
        return client.read(KvRead.of(KvRange.all())).records().stream()
                .map(KvRecord::keyText)
                .toList();
    }
}
