package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.kv.protocol.KvResponseLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the client's typed calls directly against a state machine, without a cluster. */
class KvClientTest {
    private final KvHarness kv = new KvHarness(KvResponseLayout.MIN_CAPACITY);
    private final KvClient client = new KvClient(this::command, this::query, () -> {});
    private Runnable beforeNextQuery = () -> {};
    private int queries;

    @AfterEach
    void close() {
        client.close();
        kv.close();
    }

    @Test
    void shouldDisconnectWhenOnlyADerivedClientWasUsedAndIsClosed() {
        final AtomicBoolean isClosed = new AtomicBoolean();

        try (KvClient only =
                new KvClient(this::command, this::query, () -> isClosed.set(true)).reading(ReadMode.LOCAL)) {
            only.get(bytes("a"));
        }

        assertThat(isClosed).isTrue();
    }

    @Test
    void shouldDisconnectWithASharedDerivedClientAfterItsOwnWereClosed() {
        final AtomicInteger open = new AtomicInteger(1);
        final KvConnection connection = new KvConnection(open::decrementAndGet, open::incrementAndGet, List::of);

        try (KvClient shared =
                new KvClient(this::command, mode -> this::query, ReadMode.LOCAL, connection).reading(ReadMode.LEASE)) {
            for (int i = 0; i < 3; i++) {
                try (KvClient own = shared.reading(ReadMode.LOCAL)) {
                    own.get(bytes("a"));
                }
            }
            assertThat(open).hasValue(1);
        }

        assertThat(open).hasValue(0);
    }

    @Test
    void shouldDisconnectAfterACallThatRanDuringTheClose() {
        final AtomicBoolean isClosed = new AtomicBoolean();
        final KvClient[] only = new KvClient[1];
        final UnaryOperator<byte[]> closing = request -> {
            only[0].close();
            assertThat(isClosed).isFalse();
            return query(request);
        };
        only[0] = new KvClient(this::command, closing, () -> isClosed.set(true)).reading(ReadMode.LOCAL);

        only[0].get(bytes("a"));

        assertThat(isClosed).isTrue();
        assertThatThrownBy(() -> only[0].login("ann", "pw")).hasMessageContaining("closed");
    }

    @Test
    void shouldReturnVersionsWhenKeysAreWritten() {
        assertThat(client.put(bytes("a"), bytes("one"))).isEqualTo(new KvWrite(true, 1, 0, 3));
        assertThat(client.append(bytes("a"), bytes("!"))).isEqualTo(new KvWrite(true, 2, 1, 4));
        assertThat(client.compareAndSet(bytes("a"), 1, bytes("two"))).isEqualTo(new KvWrite(false, 2, 2, 4));
        assertThat(client.compareAndSet(bytes("a"), 2, bytes("two"))).isEqualTo(new KvWrite(true, 4, 2, 3));
        assertThat(client.compareAndSet(bytes("a"), bytes("two"), bytes("three")))
                .isEqualTo(new KvWrite(true, 5, 4, 5));
        assertThat(client.compareAndSet(bytes("a"), bytes("two"), bytes("x"))).isEqualTo(new KvWrite(false, 5, 5, 5));
        assertThat(client.delete(bytes("a"))).isEqualTo(new KvWrite(true, 0, 5, 0));
        assertThat(client.delete(bytes("a"))).isEqualTo(new KvWrite(false, 0, 0, 0));
    }

    @Test
    void shouldDeleteAKeyOnlyWhenItIsAsExpected() {
        client.put(bytes("a"), bytes("one"));
        assertThatThrownBy(() -> client.compareAndDelete(bytes("a"), bytes("one")))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("not all nodes know this operation yet, and nothing was changed");
        kv.raiseVersion(1);

        assertThat(client.compareAndDelete(bytes("a"), bytes("two"))).isEqualTo(new KvWrite(false, 1, 1, 3));
        assertThat(client.compareAndDelete(bytes("a"), 7)).isEqualTo(new KvWrite(false, 1, 1, 3));
        assertThat(client.compareAndDelete(bytes("a"), bytes("one"))).isEqualTo(new KvWrite(true, 0, 1, 0));
        client.put(bytes("a"), bytes("two"));
        assertThat(client.compareAndDelete(bytes("a"), kv.index())).isEqualTo(new KvWrite(true, 0, 6, 0));
        assertThat(client.compareAndDelete(bytes("a"), 6)).isEqualTo(new KvWrite(false, 0, 0, 0));
    }

    @Test
    void shouldReturnTheEntryWhenTheKeyExists() {
        client.put(bytes("a"), bytes("one"));

        assertThat(client.get(bytes("a"))).satisfies(entry -> {
            assertThat(entry.keyText()).isEqualTo("a");
            assertThat(entry.valueText()).isEqualTo("one");
            assertThat(entry.version()).isEqualTo(1);
            assertThat(entry).hasToString("\"a\"=\"one\", version=1");
        });
        assertThat(client.get(bytes("b"))).isNull();
    }

    @Test
    void shouldReadAValueInPartsWhenItIsLargerThanAResponse() {
        final byte[] value = large('a');
        client.put(bytes("a"), value);

        assertThat(client.get(bytes("a")))
                .satisfies(entry -> assertThat(entry.value()).isEqualTo(value));
        assertThat(queries).isGreaterThan(2);
    }

    @Test
    void shouldNotMixVersionsWhenALargeValueChangesBetweenItsParts() {
        final byte[] second = large('b');
        client.put(bytes("a"), large('a'));
        runBeforeQuery(2, () -> client.put(bytes("a"), second));

        assertThat(client.get(bytes("a"))).satisfies(entry -> {
            assertThat(entry.value()).isEqualTo(second);
            assertThat(entry.version()).isEqualTo(2);
        });
    }

    @Test
    void shouldFailWhenALargeValueAlwaysChangesBetweenItsParts() {
        client.put(bytes("a"), large('a'));
        beforeNextQuery = () -> client.put(bytes("a"), large('b'));

        assertThatThrownBy(() -> client.get(bytes("a")))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("the value kept changing while it was read in parts: attempts=100");
    }

    @Test
    void shouldReturnNullWhenALargeValueIsDeletedBetweenItsParts() {
        client.put(bytes("a"), large('a'));
        runBeforeQuery(2, () -> client.delete(bytes("a")));

        assertThat(client.get(bytes("a"))).isNull();
    }

    @Test
    void shouldReturnAllEntriesWhenScannedPageByPage() {
        final List<String> expected = new ArrayList<>();
        for (int i = 100; i < 400; i++) {
            final String value = i == 250 ? new String(large('c'), UTF_8) : "value-" + i;
            client.put(bytes("key-" + i), bytes(value));
            expected.add("key-" + i + "=" + value);
        }
        client.put(bytes("other"), bytes("x"));

        final List<String> seen = new ArrayList<>();
        byte @Nullable [] after = null;
        do {
            final KvPage page = client.scan(bytes("key-"), after, 0, false);
            page.entries().forEach(entry -> seen.add(entry.keyText() + "=" + entry.valueText()));
            after = page.next();
        } while (after != null);

        assertThat(seen).isEqualTo(expected);
    }

    @Test
    void shouldReturnTheRequestedNumberOfEntriesWhenTheyNeedSeveralPages() {
        final List<String> keys = new ArrayList<>();
        for (int i = 100; i < 400; i++) {
            client.put(bytes("key-" + i), bytes("value-" + i));
            keys.add("key-" + i);
        }
        assertThat(client.scan(bytes(""), null, 0, false).next())
                .as("more pages")
                .isNotNull();

        assertThat(keysOfAll(0)).isEqualTo(keys);
        assertThat(keysOfAll(299)).isEqualTo(keys.subList(0, 299));
        assertThat(keysOfAll(300)).isEqualTo(keys);
        assertThat(keysOfAll(301)).isEqualTo(keys);
    }

    private List<String> keysOfAll(final int limit) {
        final List<String> seen = new ArrayList<>();
        client.scanAll(bytes("key-"), limit, false, entry -> seen.add(entry.keyText()));
        return seen;
    }

    @Test
    void shouldOmitValuesWhenOnlyKeysAreRequested() {
        client.put(bytes("a"), bytes("one"));
        client.put(bytes("b"), large('b'));

        final KvPage page = client.scan(bytes(""), null, 0, true);

        assertThat(page.entries()).extracting(KvEntry::keyText).containsExactly("a", "b");
        assertThat(page.entries()).allSatisfy(entry -> assertThat(entry.value()).isEmpty());
        assertThat(page.next()).isNull();
    }

    @Test
    void shouldNameTheProblemWhenARequestIsInvalid() {
        assertThatThrownBy(() -> client.put(bytes(""), bytes("x")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("key length out of range: length=0; use 1 to 4096 bytes");
        assertThatThrownBy(() -> client.get(new byte[4097]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("length=4097");
        assertThatThrownBy(() -> client.scan(bytes(""), null, -1, false)).hasMessage("limit is negative: limit=-1");
        assertThatThrownBy(() -> client.scan(bytes("b"), bytes("a"), 0, false))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("MALFORMED");
    }

    @Test
    void shouldReadInTheChosenMode() {
        final List<ReadMode> modes = new ArrayList<>();
        final KvClient plain = new KvClient(
                this::command,
                mode -> query -> {
                    modes.add(mode);
                    return query(query);
                },
                ReadMode.LINEARIZABLE,
                new KvConnection(() -> {}));

        plain.get(bytes("a"));
        plain.reading(ReadMode.LEASE).get(bytes("a"));

        assertThat(modes).containsExactly(ReadMode.LINEARIZABLE, ReadMode.LEASE);
    }

    @Test
    void shouldFailWhenAResponseIsNotFromTheStore() {
        final KvClient stranger = new KvClient(request -> new byte[0], request -> new byte[40], () -> {});

        assertThatThrownBy(() -> stranger.put(bytes("a"), bytes("b")))
                .isInstanceOf(KvException.class)
                .hasMessageContaining("not a response of the key-value store: length=0");
        assertThatThrownBy(() -> stranger.get(bytes("a"))).isInstanceOf(KvException.class);
    }

    private void runBeforeQuery(final int number, final Runnable action) {
        final int last = queries + number;
        beforeNextQuery = () -> {
            if (queries == last) {
                beforeNextQuery = () -> {};
                action.run();
            }
        };
    }

    private byte[] command(final byte[] request) {
        kv.applyQuietly(new UnsafeBuffer(request), 0, request.length);
        return response();
    }

    private byte[] query(final byte[] request) {
        queries++;
        beforeNextQuery.run();
        kv.query(new UnsafeBuffer(request), 0, request.length);
        return response();
    }

    private byte[] response() {
        final byte[] response = new byte[kv.response.length];
        kv.response.buffer.getBytes(0, response);
        return response;
    }

    private static byte[] large(final char letter) {
        final byte[] value = new byte[3 * KvResponseLayout.MIN_CAPACITY];
        Arrays.fill(value, (byte) letter);
        return value;
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}
