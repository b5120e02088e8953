package io.balsa.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvDelete;
import io.balsa.kv.KvHarness;
import io.balsa.kv.KvHistoryTest;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStatus;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvUsers;
import io.balsa.kv.protocol.KvAlarmLayout;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KvAlarmsTest {
    private static final byte[] KEY = {1};
    private static final byte[] PUT = KvTxn.create().orElse(KvPut.of(KEY, KEY)).toCommand();

    private final KvHarness kv = new KvHarness();

    @AfterEach
    void close() {
        kv.close();
    }

    @Test
    void shouldRejectOnlyWhatNeedsSpaceUntilAllAlarmsAreDisarmed() {
        kv.raiseVersion(KvRequestLayout.ALARMS_SINCE);
        kv.put("a", "1");
        for (final long memberId : new long[] {0, 7, 7, -1}) {
            assertThat(apply(kv, KvAlarmLayout.raise(memberId))).isEqualTo(KvStatus.OK);
        }
        kv.apply(KvAlarmLayout.disarm(0));
        kv.apply(KvAlarmLayout.disarm(8));
        assertThat(alarms(kv)).containsExactlyInAnyOrder(7L, -1L);

        assertThat(List.of(
                        kv.put("a", "2"),
                        kv.append("a", "2"),
                        kv.compareVersion("b", 0, "2"),
                        kv.compareValue("a", "1", "2")))
                .allMatch(result -> result.startsWith("ALARM"));
        assertThat(apply(kv, PUT)).isEqualTo(KvStatus.ALARM);
        assertThat(apply(kv, KvLeaseLayout.grant(1, 5000))).isEqualTo(KvStatus.ALARM);
        assertThat(kv.deleteIfValue("a", "1")).startsWith("OK");
        assertThat(apply(kv, KvTxn.create().then(KvDelete.of(KvRange.all())).toCommand()))
                .isEqualTo(KvStatus.OK);

        kv.apply(KvAlarmLayout.disarm(7));
        kv.apply(KvAlarmLayout.disarm(-1));
        assertThat(apply(kv, PUT)).isEqualTo(KvStatus.OK);
        assertThat(alarmsAfterSnapshot()).isEmpty();
    }

    @Test
    void shouldKeepALimitedNumberOfAlarmsInASnapshot() {
        kv.raiseVersion(KvRequestLayout.ALARMS_SINCE);
        for (int memberId = 0; memberId < KvAlarmLayout.MOST; memberId++) {
            kv.apply(KvAlarmLayout.raise(memberId));
        }

        assertThat(apply(kv, KvAlarmLayout.raise(-1))).isEqualTo(KvStatus.TOO_MANY_OPERATIONS);
        assertThat(alarmsAfterSnapshot()).hasSize(KvAlarmLayout.MOST).isEqualTo(alarms(kv));
    }

    @Test
    void shouldRaiseNoAlarmUntilAllMembersKnowAlarms() {
        kv.raiseVersion(KvRequestLayout.ALARMS_SINCE - 1);

        assertThat(apply(kv, KvAlarmLayout.raise(1))).isEqualTo(KvStatus.UNSUPPORTED);
        assertThat(alarms(kv)).isEmpty();
    }

    @Slow
    @Test
    void shouldLetOnlyRootChangeAlarmsButEveryClientListThem() {
        kv.raiseVersion(KvRequestLayout.ALARMS_SINCE);
        final KvUsers users = KvHistoryTest.clientOf(kv).users();
        users.putUser("admin", "strong", KvRights.ROOT);
        users.putUser("ann", "secret");
        users.enable();
        final byte[] admin = token("admin", "strong");
        final byte[] ann = token("ann", "secret");

        assertThat(apply(kv, KvAlarmLayout.raise(1))).isEqualTo(KvStatus.USER_REQUIRED);
        assertThat(apply(kv, KvLogins.asUser(ann, KvAlarmLayout.raise(1)))).isEqualTo(KvStatus.PERMISSION_DENIED);
        assertThat(apply(kv, KvLogins.asUser(admin, KvAlarmLayout.raise(2)))).isEqualTo(KvStatus.OK);
        assertThat(apply(kv, KvLogins.asUser(ann, KvAlarmLayout.disarm(2)))).isEqualTo(KvStatus.PERMISSION_DENIED);
        assertThat(alarms(kv)).containsExactly(2L);
    }

    private byte[] token(final String user, final String password) {
        return KvLogins.token(this::command, this::query, user, password);
    }

    private byte[] command(final byte[] command) {
        kv.apply(command);
        return kv.responseBytes();
    }

    private byte[] query(final byte[] query) {
        kv.query(new UnsafeBuffer(query), 0, query.length);
        return kv.responseBytes();
    }

    private List<Long> alarmsAfterSnapshot() {
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot();
                KvHarness loaded = new KvHarness()) {
            while (snapshot.write(bytes)) {
                // The snapshot has more parts.
            }
            loaded.machine.loadSnapshot(bytes.source());
            return alarms(loaded);
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    private static KvStatus apply(final KvHarness store, final byte[] command) {
        store.apply(command);
        return KvStatus.of(KvResponseLayout.status(new UnsafeBuffer(store.responseBytes()), 0));
    }

    private static List<Long> alarms(final KvHarness store) {
        final byte[] query = KvAlarmLayout.list();
        store.query(new UnsafeBuffer(query), 0, query.length);
        return KvAlarmLayout.decodeList(store.responseBytes());
    }
}
