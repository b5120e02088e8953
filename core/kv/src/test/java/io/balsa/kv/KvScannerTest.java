package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of several pages beside writes, in a store without history. */
class KvScannerTest {
    private static final int KEYS = 100;
    private static final int RESPONSE_BYTES = 16 << 10;
    private static final byte[] PREFIX = bytes("in/");
    private static final int FLAGS_OFFSET = KvRequestLayout.HEADER_LENGTH + 5;

    private final KvHarness leader = new KvHarness(RESPONSE_BYTES);
    private final KvHarness follower = new KvHarness(RESPONSE_BYTES);
    private final KvClient writer = KvHistoryTest.clientOf(leader);
    private final KvClient client = new KvClient(this::command, this::query, () -> {});
    private final List<String> before = new ArrayList<>();
    private KvHarness asked = leader;
    private IntConsumer beforeQuery = number -> {};
    private boolean isOldNode;
    private int queries;

    @BeforeEach
    void fill() {
        leader.replica = follower;
        leader.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        follower.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        for (int i = 0; i < KEYS; i++) {
            final int length = i == KEYS / 2 ? 3 * RESPONSE_BYTES : 1_000;
            before.add(key(i) + " " + length + " @"
                    + writer.put(bytes(key(i)), new byte[length]).version());
        }
    }

    @AfterEach
    void close() {
        leader.close();
        follower.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldShowTheFirstMomentWhileTheKeysChange(final boolean hasHistory) {
        writer.limitHistory(hasHistory ? HistoryLimits.EVERYTHING : HistoryLimits.NOTHING);
        beforeQuery = number -> {
            if (number > 1) {
                writer.transact(KvTxn.create()
                        .then(
                                KvDelete.of(KvRange.key(key(KEYS - number))),
                                KvPut.of(bytes("in/" + number), PREFIX),
                                KvPut.of(bytes(key(KEYS / 2)), PREFIX)));
            }
        };

        assertThat(scan(entry -> {})).isEqualTo(before);
    }

    @Test
    void shouldReadWithoutStartingAgainWhileTheKeysChange() {
        beforeQuery = number -> writer.put(key(KEYS - 1), "at " + number);

        assertThat(client.read(KvRead.of(KvRange.all())).records().getLast().valueText())
                .isEqualTo("at 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldContinueAtAnotherNodeWhenOnlyOtherKeysHaveChanged(final boolean isOld) {
        isOldNode = isOld;
        beforeQuery = number -> {
            writer.put("other", "at " + number);
            asked = number < 6 ? leader : follower;
        };

        assertThat(scan(entry -> writer.delete(entry.key()))).isEqualTo(before);
    }

    @Test
    void shouldContinueWhenOtherChangesExceedWhatTheNodeHolds() {
        beforeQuery = number -> {
            for (int i = 0; number == 3 && i < 40; i++) {
                writer.put(bytes("other"), new byte[1 << 20]);
            }
        };

        assertThat(scan(entry -> {})).isEqualTo(before);
        assertThat(leader.machine.usedBytes()).isLessThan(32 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"put", "delete", "rename", "old put", "old delete", "old rename"})
    void shouldFailWhenTheRestHasChangedAndItsStateIsLost(final String change) {
        isOldNode = change.startsWith("old");
        final KvDelete delete = KvDelete.of(KvRange.key(key(KEYS - 1)));
        final KvTxn transaction = switch (change.replace("old ", "")) {
            case "put" -> KvTxn.create().then(KvPut.of(bytes(key(KEYS - 1)), PREFIX));
            case "delete" -> KvTxn.create().then(delete);
            default -> KvTxn.create().then(delete, KvPut.of(bytes("in/a"), PREFIX));
        };
        final List<KvEntry> seen = new ArrayList<>();

        assertThatThrownBy(() -> scan(entry -> {
                    if (seen.isEmpty()) {
                        writer.transact(transaction);
                        asked = follower;
                    }
                    seen.add(entry);
                }))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("the list is incomplete");

        assertThat(seen).hasSizeLessThan(KEYS / 2);
        assertThat(scan(entry -> {})).hasSizeBetween(KEYS - 1, KEYS);
    }

    @Test
    void shouldShowOneMomentInAPageWithALargeValue() {
        beforeQuery = number -> {
            if (number == 2) {
                writer.transact(KvTxn.create()
                        .then(KvPut.of(bytes(key(KEYS / 2)), PREFIX), KvPut.of(bytes(key(KEYS / 2 - 1)), PREFIX)));
            }
        };

        assertThat(client.scan(PREFIX, bytes(key(KEYS / 2 - 2)), 2, false).entries())
                .extracting(KvEntry::valueText)
                .containsExactly("in/", "in/");
    }

    @Test
    void shouldListTheLeasesOfOneMomentOrFail() {
        leader.replica = null;
        final List<Long> ids = new ArrayList<>(IntStream.range(0, 1_000)
                .mapToObj(i -> writer.grantLease(Duration.ofHours(1)).id())
                .toList());
        final Runnable replaceOldest = () -> {
            writer.revokeLease(ids.removeFirst());
            ids.add(writer.grantLease(Duration.ofHours(1)).id());
        };

        beforeQuery = number -> replaceOldest.run();
        assertThatThrownBy(client::leases).hasMessageContaining("the leases kept changing");

        queries = 0;
        beforeQuery = number -> {
            if (number == 2) {
                replaceOldest.run();
            }
        };
        assertThat(client.leases()).extracting(KvLease::id).isEqualTo(ids);
    }

    @Test
    void shouldLetTheStoreCheckTheKeyAfterWhichACommandReads() {
        final KvRead read =
                KvRead.of(KvRange.all()).sortedBy(KvSort.MOD_REVISION, false).after(bytes(key(2)));
        final byte[] reading = KvTxn.create().then(read).toCommand();
        final byte[] deleting =
                KvTxn.create().then(KvDelete.of(KvRange.key(key(2))), read).toCommand();
        final byte[] creating =
                KvTxn.create().then(KvPut.of(bytes(key(2)), PREFIX), read).toCommand();

        final KvRecords afterDelete = KvTxnResult.decode(command(deleting)).records(1);

        assertThat(afterDelete.records()).isEmpty();
        assertThat(afterDelete.isCut()).isTrue();
        assertThatThrownBy(() -> KvTxnResult.decode(command(reading)))
                .hasMessageContaining("the sorted read cannot continue");
        leader.raiseVersion(KvRequestLayout.CHECKED_AFTER_SINCE - 1);
        assertThat(KvTxnResult.decode(command(reading)).records(0).records())
                .as("the response of an older release")
                .isNotEmpty();
        leader.raiseVersion(KvRequestLayout.CHECKED_AFTER_SINCE);
        assertThat(KvTxnResult.decode(command(creating)).isWhole()).isTrue();
    }

    private List<String> scan(final Consumer<KvEntry> action) {
        final List<String> found = new ArrayList<>();
        client.scanAll(PREFIX, 0, false, entry -> {
            found.add(entry.keyText() + " " + entry.value().length + " @" + entry.version());
            action.accept(entry);
        });
        return found;
    }

    private byte[] command(final byte[] command) {
        leader.apply(command);
        return leader.responseBytes();
    }

    private byte[] query(final byte[] query) {
        beforeQuery.accept(++queries);
        final UnsafeBuffer buffer = new UnsafeBuffer(query);
        if (isOldNode && KvRequestLayout.operation(buffer, 0) == KvRequestLayout.READ) {
            query[FLAGS_OFFSET] &= (byte) ~KvItemLayout.WITH_VERSIONS;
        }
        asked.query(buffer, 0, query.length);
        return asked.responseBytes();
    }

    private static String key(final int number) {
        return "in/key" + (KEYS + number);
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}
