package io.balsa.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ReadMode;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.machine.KvTokens;
import io.balsa.kv.protocol.KvCoverage;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testing.MemorySnapshot;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class KvUsersTest {
    private static final byte[] VALUE = "value".getBytes(UTF_8);

    private final KvHarness kv = new KvHarness();
    private final KvClient withoutUser = KvHistoryTest.clientOf(kv);

    @BeforeEach
    void createUsers() {
        kv.raiseVersion(KvRequestLayout.COMMAND_VERSION);
        final KvUsers users = withoutUser.users();
        users.putRole(
                "app",
                new KvRights.Permission(KvRange.prefix("app/"), true, true),
                new KvRights.Permission(KvRange.key("config"), true, false));
        users.putUser("ann", "secret", "app");
        assertThatThrownBy(users::enable).hasMessageContaining("create a user with the role root");
        users.putUser("admin", "strong", KvRights.ROOT);
        users.enable();
    }

    @Test
    void shouldTakeTextAsUtf8() {
        final KvClient ann = withoutUser.login("ann", "secret");
        ann.put("app/ä", "ö");
        assertThat(ann.get("app/ä").value()).containsExactly(0xC3, 0xB6);
        ann.delete("app/ä");
        assertThat(ann.get("app/ä")).isNull();
    }

    @Test
    void shouldAllowOnlyWhatTheRolesOfAUserPermit() {
        final KvClient ann = withoutUser.login("ann", "secret");
        ann.put(bytes("app/1"), VALUE);
        assertThat(ann.read(KvRead.of(KvRange.prefix("app/"))).records()).hasSize(1);
        assertThat(ann.get(bytes("config"))).isNull();
        assertThat(ann.scan(bytes("app/"), null, 0, false).entries()).hasSize(1);

        denied(() -> ann.put(bytes("config"), VALUE));
        denied(() -> ann.get(bytes("other")));
        denied(() -> ann.scan(bytes("app"), null, 0, false));
        denied(() -> ann.read(KvRead.of(KvRange.all())));
        denied(() -> ann.transact(KvTxn.create().when(KvCompare.exists(bytes("other")))));
        denied(() -> ann.transact(KvTxn.create()
                .then(KvTxn.create().orElse(KvDelete.of(KvRange.between(bytes("app/"), bytes("b")))))));
        denied(() -> ann.users().deleteUser("admin"));
        assertThat(withoutUser
                        .login("admin", "strong")
                        .read(KvRead.of(KvRange.all()))
                        .records())
                .hasSize(1);
    }

    @Thorough
    @Test
    void shouldReplaceTheUserWithASecondLogin() {
        final KvClient ann = withoutUser.login("ann", "secret");
        final KvClient admin = ann.reading(ReadMode.LOCAL).login("admin", "strong");

        admin.put(bytes("other"), VALUE);
        denied(() -> ann.get(bytes("other")));
        denied(() -> admin.login("ann", "secret").get(bytes("other")));

        admin.users().deleteUser("ann");
        kv.timers.jump(kv.machine, KvTokens.LIFETIME_MS);
        assertThat(admin.get(bytes("other"))).isNotNull();
    }

    @Thorough
    @Test
    void shouldShowUsersOnlyTheirOwnRightsWithoutThePassword() {
        withoutUser.login("admin", "strong").users().putRole("other");

        final KvRights own = withoutUser.login("ann", "secret").users().readOwn();

        assertThat(own.users()).containsOnlyKeys("ann").containsValue(new KvRights.User(null, List.of("app")));
        assertThat(own.roles()).containsOnlyKeys("app");
        rejected(KvStatus.USER_REQUIRED, () -> withoutUser.users().readOwn());
    }

    @Thorough
    @Test
    void shouldRejectRequestsWithoutAValidLogin() {
        rejected(KvStatus.USER_REQUIRED, () -> withoutUser.put(bytes("app/1"), VALUE));
        rejected(KvStatus.USER_REQUIRED, () -> withoutUser.get(bytes("app/1")));
        rejected(KvStatus.WRONG_PASSWORD, () -> withoutUser.login("ann", "guess"));
        rejected(KvStatus.WRONG_PASSWORD, () -> withoutUser.login("unknown", "guess"));
        final KvClient ann = withoutUser.login("ann", "secret");
        final KvClient admin = withoutUser.login("admin", "strong");

        kv.timers.jump(kv.machine, KvTokens.LIFETIME_MS);
        ann.put(bytes("app/1"), VALUE);

        admin.users().putUser("ann", "new", "app");
        rejected(KvStatus.WRONG_PASSWORD, () -> ann.put(bytes("app/1"), VALUE));
        admin.users().disable();
        withoutUser.put(bytes("any"), VALUE);
    }

    @Thorough
    @Test
    void shouldKeepTheRolesWhenOnlyThePasswordIsSet() {
        withoutUser.login("admin", "strong").users().setPassword("ann", "new");

        withoutUser.login("ann", "new").put(bytes("app/1"), VALUE);
        rejected(KvStatus.WRONG_PASSWORD, () -> withoutUser.login("ann", "secret"));
    }

    @Thorough
    @Test
    void shouldKeepAUserWhoCanChangeTheRights() {
        final KvUsers users = withoutUser.login("admin", "strong").users();
        users.change(rights -> rights.withUser("mute", new KvRights.User(null, List.of(KvRights.ROOT))));
        final long version = users.read().number();

        denied(() -> users.deleteUser("admin"));
        denied(() -> users.putUser("admin", "new", "app"));
        denied(() -> users.deleteRole(KvRights.ROOT));
        denied(() -> users.change(rights -> rights.withUser("admin", new KvRights.User(null, List.of(KvRights.ROOT)))));
        assertThat(users.read().number()).isEqualTo(version);

        users.putUser("next", "stronger", KvRights.ROOT);
        users.deleteUser("admin");
        final KvUsers next = withoutUser.login("next", "stronger").users();
        next.disable();
        next.deleteUser("next");
    }

    /** For example because a variable is not set. Clients of etcd can create such a user. */
    @Thorough
    @Test
    void shouldCreateNoUserWithoutAPasswordButKeepAnExistingOne() {
        final KvUsers users = withoutUser.login("admin", "strong").users();
        assertThatThrownBy(() -> users.putUser("ann", "", "app"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the password is empty: user=ann");
        withoutUser.login("ann", "secret");

        users.change(rights -> rights.withUser("bob", new KvRights.User(KvPassword.of(""), List.of("app"))));
        withoutUser.login("bob", "").put(bytes("app/1"), VALUE);
    }

    @Thorough
    @Test
    void shouldAllowOnlyRootToAdministerTheCluster() {
        final byte[] ann = KvLogins.token(this::command, this::query, "ann", "secret");
        final byte[] admin = withoutUser.credentials("admin", "strong");

        kv.machine.checkAdministrator(admin);
        assertThatThrownBy(() -> kv.machine.checkAdministrator(new byte[0]))
                .isInstanceOf(CommandRejectedException.class)
                .hasMessageContaining("log in");
        assertThatThrownBy(() -> kv.machine.checkAdministrator(ann)).hasMessageContaining("user=ann");

        withoutUser.login("admin", "strong").users().disable();
        kv.machine.checkAdministrator(new byte[0]);
    }

    @Thorough
    @Test
    void shouldKnowUsersAndLoginsWhenASnapshotWasLoaded() throws IOException {
        final byte[] query = KvRead.of(KvRange.all()).toQuery();
        final byte[] token = KvLogins.token(this::command, this::query, "admin", "strong");
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot()) {
            assertThat(snapshot.write(bytes)).isFalse();
        }
        try (KvHarness loaded = new KvHarness()) {
            loaded.machine.loadSnapshot(bytes.source());
            assertThat(loaded.query(new UnsafeBuffer(query), 0, query.length)).isEqualTo(KvStatus.USER_REQUIRED);
            final byte[] asAdmin = KvLogins.asUser(token, query);
            assertThat(loaded.query(new UnsafeBuffer(asAdmin), 0, asAdmin.length))
                    .isEqualTo(KvStatus.OK);
            final byte[] asProcess = KvLogins.asThisProcess(query);
            assertThat(loaded.query(new UnsafeBuffer(asProcess), 0, asProcess.length))
                    .isEqualTo(KvStatus.OK);
            assertThat(loaded.machine.stateHash()).isEqualTo(kv.machine.stateHash());
            assertThat(loaded.machine.quickHash()).isEqualTo(kv.machine.quickHash());
        }
    }

    @Test
    void shouldStayLoggedInWhenANodeThatIsBehindDoesNotKnowTheLogin() throws IOException {
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot()) {
            assertThat(snapshot.write(bytes)).isFalse();
        }
        try (KvHarness behind = new KvHarness()) {
            behind.machine.loadSnapshot(bytes.source());
            final KvClient local = new KvClient(
                    this::command,
                    mode -> mode.isLocal() ? query -> query(behind, query) : this::query,
                    ReadMode.LOCAL,
                    new KvConnection(kv));
            final KvClient ann = local.login("ann", "secret");
            final long index = kv.index();

            assertThat(ann.get(bytes("config"))).isNull();
            assertThat(kv.index()).isEqualTo(index);
        }
    }

    /** Each put needs the rights for all keys of its lease, because the end of the lease deletes them. */
    @Thorough
    @Test
    void shouldCheckTheRightsForALeaseWithVeryManyKeys() {
        final KvClient ann = withoutUser.login("ann", "secret");
        final KvClient admin = withoutUser.login("admin", "strong");
        final long leaseId = ann.grantLease(Duration.ofMinutes(1)).id();
        for (int i = 0; i < 40_000; i++) {
            ann.transact(KvTxn.create().then(KvPut.of(bytes("app/" + i), VALUE).lease(leaseId)));
        }

        final byte[] firstAfterRange = bytes("app0");
        admin.transact(KvTxn.create().then(KvPut.of(firstAfterRange, VALUE).lease(leaseId)));
        denied(() -> ann.revokeLease(leaseId));

        admin.transact(KvTxn.create().then(KvDelete.of(KvRange.key(firstAfterRange))));
        ann.revokeLease(leaseId);
    }

    /** Older releases let every user compact, and all replicas must agree. */
    @ParameterizedTest
    @CsvSource({"8, false, OK", "8, true, PERMISSION_DENIED", "9, false, PERMISSION_DENIED"})
    void shouldLetOnlyRootCompact(final int version, final boolean isStrict, final KvStatus expected) {
        kv.raiseVersion(version);
        final KvClient admin = withoutUser.login("admin", "strong");
        admin.limitHistory(HistoryLimits.RECENT);
        admin.put(VALUE, VALUE);
        admin.users().setStrict(isStrict);

        final byte[] response = command(KvLogins.asUser(token("ann", "secret"), KvHistory.compact(2)));

        assertThat(KvResponses.status(new UnsafeBuffer(response), 0)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"8, MALFORMED", "9, PERMISSION_DENIED"})
    void shouldApplyTheRefusalOfANonAdministratorAsAllReplicasDo(final int version, final KvStatus expected) {
        kv.raiseVersion(version);

        final byte[] response =
                command(KvLogins.request(KvRequestLayout.REFUSED, KvStatus.PERMISSION_DENIED.code(), new byte[0]));

        assertThat(KvResponses.status(new UnsafeBuffer(response), 0)).isEqualTo(expected);
    }

    @Thorough
    @Test
    void shouldProtectForeignLeasesOnlyWhenStrict() throws IOException {
        final KvClient ann = withoutUser.login("ann", "secret");
        final KvClient admin = withoutUser.login("admin", "strong");
        final long own = ann.grantLease(Duration.ofMinutes(1)).id();
        final long empty = admin.grantLease(Duration.ofMinutes(1)).id();
        final long foreign = admin.grantLease(Duration.ofMinutes(1)).id();
        final long shared = admin.grantLease(Duration.ofMinutes(1)).id();
        admin.limitHistory(HistoryLimits.RECENT);
        admin.transact(KvTxn.create()
                .then(
                        KvPut.of(bytes("config"), VALUE).lease(foreign),
                        KvPut.of(bytes("app/1"), VALUE).lease(shared)));
        final List<Runnable> requests = List.of(
                ann::leases,
                () -> KvResponses.revision(
                        command(KvLogins.asUser(token("ann", "secret"), KvLeaseLayout.renew(own, foreign)))),
                () -> ann.renewLease(empty),
                () -> ann.transact(
                        KvTxn.create().then(KvPut.of(bytes("app/2"), VALUE).lease(empty))),
                () -> ann.revokeLease(empty));

        admin.users().setStrict(true);
        admin.users().putRole("other");
        reloadFromSnapshot();

        requests.forEach(request -> denied(request::run));
        denied(() -> ann.users().setStrict(false));
        assertThat(List.of(own, shared)).allMatch(ann::renewLease);
        admin.users().setStrict(false);
        requests.forEach(Runnable::run);
    }

    /** Older releases do not extend tokens, and all replicas must agree. */
    @Thorough
    @ParameterizedTest
    @CsvSource({"5, INVALID_TOKEN", "6, OK"})
    void shouldKeepATokenThatIsInUse(final int version, final KvStatus expected) throws IOException {
        kv.raiseVersion(version);
        final byte[] used = token("ann", "secret");
        final byte[] idle = token("ann", "secret");
        kv.timers.jump(kv.machine, KvTokens.LIFETIME_MS - 1);
        command(KvLogins.asUser(used, KvLeaseLayout.renew()));
        reloadFromSnapshot();

        kv.timers.jump(kv.machine, 1);

        assertThat(statusOf(used)).isEqualTo(expected);
        assertThat(statusOf(idle)).isEqualTo(KvStatus.INVALID_TOKEN);
        assertThat(kv.timers.count()).as("timers that move the clock").isEqualTo(version - 5);
    }

    @Thorough
    @Test
    void shouldEndTheLeastRecentlyUsedTokenWhenTheTableIsFull() {
        final byte[] used = token("ann", "secret");
        kv.timers.jump(kv.machine, 1000);
        final byte[] idle = token("ann", "secret");
        kv.timers.jump(kv.machine, 1000);
        command(KvLogins.asUser(used, KvLeaseLayout.renew()));

        KvLogins.token(
                login -> {
                    for (int i = 1; i < KvTokens.MOST; i++) {
                        new UnsafeBuffer(login).putInt(KvRequestLayout.HEADER_LENGTH, i);
                        command(login);
                    }
                    return kv.responseBytes();
                },
                this::query,
                "ann",
                "secret");

        assertThat(statusOf(used)).isEqualTo(KvStatus.OK);
        assertThat(statusOf(idle)).isEqualTo(KvStatus.INVALID_TOKEN);
    }

    @Thorough
    @Test
    void shouldKeepLoginsWhenTheSamePasswordIsSetAgain() {
        final byte[] token = token("ann", "secret");

        withoutUser.login("admin", "strong").users().putUser("ann", "secret");

        assertThat(statusOf(token)).isEqualTo(KvStatus.OK);
    }

    private byte[] token(final String name, final String password) {
        return KvLogins.token(this::command, this::query, name, password);
    }

    private KvStatus statusOf(final byte[] token) {
        final byte[] query = KvLogins.asUser(token, KvState.toQuery());
        return kv.query(new UnsafeBuffer(query), 0, query.length);
    }

    private void reloadFromSnapshot() throws IOException {
        final MemorySnapshot bytes = new MemorySnapshot();
        try (StateSnapshot snapshot = kv.machine.beginSnapshot()) {
            assertThat(snapshot.write(bytes)).isFalse();
        }
        kv.machine.loadSnapshot(bytes.source());
    }

    @Test
    void shouldCombineTheRangesOfAllRoles() {
        final KvRange wanted = KvRange.between(bytes("b"), bytes("f"));
        final KvRange first = KvRange.between(bytes("a"), bytes("d"));
        assertThat(KvCoverage.covers(List.of(first), wanted)).isFalse();
        assertThat(KvCoverage.covers(List.of(KvRange.between(bytes("d"), bytes("f")), first), wanted))
                .isTrue();
        assertThat(KvCoverage.covers(List.of(KvRange.between(bytes("e"), bytes("f")), first), wanted))
                .isFalse();
        assertThat(KvCoverage.covers(List.of(first, KvRange.from(bytes("c"))), KvRange.from(bytes("b"))))
                .isTrue();
        assertThat(KvCoverage.covers(List.of(first), KvRange.key("d"))).isFalse();
    }

    private byte[] command(final byte[] command) {
        kv.apply(command);
        return kv.responseBytes();
    }

    private byte[] query(final byte[] query) {
        return query(kv, query);
    }

    private static byte[] query(final KvHarness node, final byte[] query) {
        node.query(new UnsafeBuffer(query), 0, query.length);
        return node.responseBytes();
    }

    private static void denied(final ThrowingCallable request) {
        rejected(KvStatus.PERMISSION_DENIED, request);
    }

    private static void rejected(final KvStatus status, final ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        KvException.class, e -> assertThat(e.status()).isEqualTo(status));
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}
