package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvChanges;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponseLayout;
import io.balsa.kv.protocol.KvRightsCodec;
import io.balsa.kv.protocol.KvText;
import io.balsa.testing.Seeds;
import io.balsa.testing.Slow;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Two stores that differ only in values that a user may not read must give that user the same answers, byte for byte. */
final class KvSecrecyTest {
    private static final byte[] SALT = new byte[KvPasswordKeys.SALT_LENGTH];
    /** The data of the password "pw", with one round of hashing. */
    static final KvPassword QUICK = new KvPassword(SALT, 1, KvPasswordKeys.hash(KvPasswordKeys.key("pw", SALT, 1)));
    /** The user ann may read and write the keys that begin with "b", and may only write those that begin with "c". */
    static final KvRights RIGHTS = new KvRights(
            true,
            Map.of(
                    "root",
                    new KvRights.User(QUICK, List.of(KvRights.ROOT)),
                    "ann",
                    new KvRights.User(QUICK, List.of("narrow"))),
            Map.of(
                    "narrow",
                    List.of(
                            new KvRights.Permission(KvRange.prefix("b"), true, true),
                            new KvRights.Permission(KvRange.prefix("c"), false, true))));

    private final Random random = new Random();

    @Slow
    @Test
    void shouldGiveTheSameAnswersWhenOnlyForeignValuesDiffer() {
        Seeds.forEach(KvSecrecyTest.class, 20, seed -> {
            random.setSeed(seed);
            try (KvHarness first = new KvHarness();
                    KvHarness second = new KvHarness()) {
                compare(new Store(first), new Store(second));
            }
        });
    }

    /** A backup reveals gateway tokens, and the keys of imported passwords. */
    @Test
    void shouldRejectTheProofsOfAGatewayFromTheCertificateOfAClient() {
        final byte[] key = new byte[KvPasswordKeys.KEY_LENGTH];
        final KvRights.User imported = new KvRights.User(new KvPassword(SALT, -4, KvPasswordKeys.hash(key)), List.of());
        final byte[] login = new byte[KvLogins.TOKEN_LENGTH + key.length + 1];
        login[login.length - 1] = 'i';
        try (KvHarness store = new KvHarness()) {
            store.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            store.apply(KvLogins.request(KvRequestLayout.SET_SECRET, KvLogins.newToken()));
            store.apply(KvLogins.request(
                    KvRequestLayout.CHANGE_RIGHTS, KvRightsCodec.encode(RIGHTS.withUser("i", imported))));
            final byte[] token = store.machine.parts().access.callers().rootToken();

            for (final byte[] command : List.of(
                    KvLogins.request(KvRequestLayout.LOGIN, login),
                    KvLogins.asUser(token, KvLogins.request(KvRequestLayout.SET_STRICT, new byte[0])))) {
                for (final String certified : List.of("", "ann", "unknown")) {
                    store.certify(certified);
                    store.apply(command);
                    assertThat(KvResponseLayout.status(store.response.buffer, 0) == KvStatus.OK.code())
                            .as(certified)
                            .isEqualTo(certified.isEmpty());
                }
            }
            store.machine.checkAdministrator("", token);
            assertThatThrownBy(() -> store.machine.checkAdministrator("ann", token))
                    .hasMessageContaining("log in");
        }
    }

    private void compare(final Store first, final Store second) {
        int served = 0;
        for (int step = 0; step < 2000; step++) {
            if (step % 10 == 0) {
                final byte[] foreign = key("acd");
                first.root.put(foreign, value());
                second.root.put(foreign, value());
            }
            final boolean isQuery = random.nextBoolean();
            final byte[] request = isQuery ? query() : command();
            final byte[] answer = first.ask(request, isQuery);
            assertThat(second.ask(request, isQuery))
                    .as(() -> KvText.request(new UnsafeBuffer(request), 0, request.length))
                    .isEqualTo(answer);
            served += KvResponseLayout.status(new UnsafeBuffer(answer), 0) == KvStatus.OK.code() ? 1 : 0;
        }
        assertThat(served).isGreaterThan(500);
    }

    private byte[] query() {
        return switch (random.nextInt(8)) {
            case 0 -> KvState.toQuery();
            case 1 -> KvRequestEncoder.encode(KvRequestLayout.GET, 0, key(), new byte[0]);
            case 2 -> KvRequestEncoder.encode(KvRequestLayout.SCAN, 0, Arrays.copyOf(key(), random.nextInt(2)), key());
            case 3 -> KvChanges.toQuery(range(), random.nextInt(50), 0, random.nextBoolean());
            case 4 ->
                KvTxn.create().when(condition()).then(read()).orElse(read()).toQuery();
            default -> read().toQuery();
        };
    }

    private byte[] command() {
        if (random.nextBoolean()) {
            return transaction().toCommand();
        }
        final int operation = random.nextInt(KvRequestLayout.PUT, KvRequestLayout.DELETE_IF_VALUE + 1);
        return KvRequestEncoder.encode(operation, 0, key(), random.nextBoolean() ? value() : new byte[0]);
    }

    private KvTxn transaction() {
        return KvTxn.create().when(condition()).then(operation()).orElse(operation());
    }

    private KvCompare condition() {
        return KvCompare.value(range(), pick(KvCompare.Relation.values()), value());
    }

    private KvOperation operation() {
        return switch (random.nextInt(8)) {
            case 0 -> transaction();
            case 1 -> KvDelete.of(range());
            case 2 -> KvDelete.of(range()).withPrevious();
            case 3 -> KvPut.of(key(), value()).withPrevious();
            case 4 -> KvPut.keepingValue(key());
            case 5 -> KvPut.of(key(), value());
            default -> read();
        };
    }

    private KvRead read() {
        final KvRead read = KvRead.of(range())
                .sortedBy(pick(KvSort.values()), random.nextBoolean())
                .limit(random.nextInt(3))
                .revision(random.nextBoolean() ? 0 : random.nextInt(50));
        return random.nextBoolean() ? read.after(key("abcd")) : read;
    }

    private KvRange range() {
        return switch (random.nextInt(8)) {
            case 0, 1 -> KvRange.key(key());
            case 2, 3 -> KvRange.between(key(), key());
            case 4 -> KvRange.from(key());
            default -> KvRange.prefix("b");
        };
    }

    private byte[] key() {
        return key("abbbbbbccd");
    }

    private byte[] key(final String letters) {
        return new byte[] {(byte) letters.charAt(random.nextInt(letters.length())), (byte) ('0' + random.nextInt(4))};
    }

    private byte[] value() {
        return Integer.toString(random.nextInt(3)).repeat(random.nextInt(3) * 9).getBytes(UTF_8);
    }

    private <T> T pick(final T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static final class Store {
        private final KvHarness kv;
        private final KvClient root;
        private final byte[] token;

        Store(final KvHarness kv) {
            this.kv = kv;
            kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
            final KvClient client = KvHistoryTest.clientOf(kv);
            client.limitHistory(HistoryLimits.EVERYTHING);
            client.users().change(none -> RIGHTS);
            root = client.login("root", "pw");
            token = KvLogins.token(command -> send(command, false), query -> send(query, true), "ann", "pw");
        }

        byte[] ask(final byte[] request, final boolean isQuery) {
            return send(KvLogins.asUser(token, request), isQuery);
        }

        private byte[] send(final byte[] request, final boolean isQuery) {
            if (isQuery) {
                kv.query(new UnsafeBuffer(request), 0, request.length);
            } else {
                kv.apply(request);
            }
            return kv.responseBytes();
        }
    }
}
