package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.google.protobuf.ByteString;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.disk.FileDisk;
import io.balsa.etcd.ApiClient.Call;
import io.balsa.etcd.bolt.BoltBucket;
import io.balsa.etcd.bolt.BoltFile;
import io.balsa.etcd.bolt.ScratchFile;
import io.balsa.kv.KvException;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvUsers;
import io.balsa.kv.protocol.KvLogins;
import io.balsa.kv.protocol.KvUserSession;
import io.balsa.kv.tools.data.StoreBackup;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class DatabaseImportTest {
    private static final long SEED = Long.getLong("balsa.seed", 1);
    private static final String REPLAY = "repeat with -Dbalsa.seed=" + SEED;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final String LONGEST_PASSWORD = "p".repeat(72);
    private static final long LEASE = 0x694d_0000_0000_0001L;

    @TempDir
    private Path folder;

    private final Random random = new Random(SEED);
    private final StringWriter errors = new StringWriter();

    @Thorough
    @Test
    void shouldKeepTheHistoryOfEtcd() throws Exception {
        try (EtcdProcess process = etcd("etcd");
                ApiClient etcd = new ApiClient(process.port())) {
            long compacted = 1;
            for (int round = 0; round < 3; round++) {
                final long newest = write(etcd, 40);
                if (round > 0) {
                    compacted = round == 1 ? newest - 20 : newest;
                    etcd.kv()
                            .compact(CompactionRequest.newBuilder()
                                    .setRevision(compacted)
                                    .setPhysical(true)
                                    .build());
                }
                final Path snapshot = save(etcd);
                try (GatewayNode node = start(round == 1 ? folder.resolve("etcd/member/snap/db") : snapshot);
                        ApiClient balsa = new ApiClient(node.port())) {
                    for (long revision = compacted - 1; revision <= newest + 1; revision++) {
                        assertThat(read(balsa, revision)).as(REPLAY).isEqualTo(read(etcd, revision));
                    }
                    final PutRequest put =
                            PutRequest.newBuilder().setKey(key(0)).build();
                    for (final ApiClient client : List.of(etcd, balsa)) {
                        client.kv().put(put);
                        client.send(new Call<>(
                                LeaseGrpc.getLeaseRevokeMethod(),
                                LeaseRevokeRequest.newBuilder().setID(LEASE).build()));
                    }
                    assertThat(read(balsa, 0)).as(REPLAY).isEqualTo(read(etcd, 0));
                    assertThat(events(balsa, compacted + 1)).as(REPLAY).isEqualTo(events(etcd, compacted + 1));
                }
            }
        }
    }

    @Thorough
    @Test
    void shouldMoveUsersThereAndBack() throws Exception {
        final Path file = folder.resolve("users.db");
        final String ann = " --user ann:" + LONGEST_PASSWORD;
        try (EtcdProcess etcd = etcd("etcd")) {
            etcdctl(
                    etcd.port(),
                    "user add root:pw",
                    "user grant-role root root",
                    "user add ann:" + LONGEST_PASSWORD,
                    "user add eve --no-password",
                    "role add shop",
                    "role grant-permission shop readwrite shop --prefix",
                    "user grant-role ann shop",
                    "auth enable",
                    "--user root:pw snapshot save " + file);
        }
        try (GatewayNode node = start(file);
                BalsaClient own = BalsaClient.open(ClientConfig.of(node.node()))) {
            etcdctl(node.port(), "put shop1 tea" + ann, "--user root:pw user add bob:new");
            assertThatThrownBy(() -> etcdctl(node.port(), "get safe" + ann)).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> KvLogins.token(own::command, own::query, "root", "pw"))
                    .isInstanceOf(KvException.class)
                    .hasMessageContaining("etcdctl user passwd");
            final String token = login(node, "root", "pw").replaceAll(".*\"token\":\"(\\w+).*", "$1");
            assertThat(node.post("auth/user/changepw", "{'name':'root','password':'pw'}", token))
                    .startsWith("200");
            final KvUserSession root = new KvUserSession(own::command, own::query, "root", "pw");
            new KvUsers(root.commands(), root.reader(own::query)).putUser("joe", "own", "shop");
            etcdctl(
                    node.port(),
                    "--user root:pw snapshot save " + file,
                    "snapshot restore " + file + " --data-dir " + folder.resolve("back"));
        }
        try (EtcdProcess etcd = etcd("back")) {
            assertThat(etcdctl(
                            etcd.port(), "get shop1" + ann, "--user bob:new user get bob", "--user root:pw user list"))
                    .contains("tea", "ann\nbob\neve\njoe\nroot");
            assertThatThrownBy(() -> etcdctl(etcd.port(), "get safe" + ann)).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> etcdctl(etcd.port(), "get shop1 --user joe:own"))
                    .hasMessageContaining("authentication failed");
        }
    }

    @Test
    void shouldImportAnExportAndRejectItsDamagedCopies() throws Exception {
        final Path file;
        final String expected;
        try (GatewayNode node = GatewayNode.start(folder);
                ApiClient client = new ApiClient(node.port())) {
            write(client, 10);
            expected = read(client, 0);
            file = save(client);
        }
        try (GatewayNode node = start(file);
                ApiClient client = new ApiClient(node.port())) {
            assertThat(read(client, 0)).isEqualTo(expected);
        }

        final byte[] whole = Files.readAllBytes(file);
        final byte[] flipped = whole.clone();
        flipped[whole.length / 2] ^= 1;
        final Path place = Files.createDirectory(folder.resolve("empty"));
        for (final byte[] damaged : List.of(
                flipped,
                Arrays.copyOf(whole, 30),
                Arrays.copyOf(whole, 8192),
                Arrays.copyOf(whole, whole.length - 1))) {
            assertThat(restore(Files.write(file, damaged), place.resolve("new")))
                    .isOne();
            assertThat(errors.toString()).containsPattern("(truncated|wrong checksum).*damaged");
            assertThat(place).isEmptyDirectory();
        }
        damagePages(file, Arrays.copyOf(whole, whole.length - 32));
    }

    @Test
    void shouldGiveAnImportAnOriginButNoSecret() throws Exception {
        final Path file = exportWithRoot(null);
        final Path to = folder.resolve("twice");

        assertThat(restore(file, to)).isZero();
        try (DataDirectory data = DataDirectory.open(
                new FileDisk(), to.resolve("node-1/data"), 1, 1, 1, LogConfig.defaults(), new int[] {1})) {
            assertThat(data.state().readOrigin().origin().isKnown()).isTrue();
        }
        try (GatewayNode one = start(file);
                GatewayNode other = start(file)) {
            assertThat(one.store().callers().rootToken())
                    .isNotNull()
                    .isNotEqualTo(other.store().callers().rootToken());
        }
    }

    @Test
    void shouldLogInWithAnImportedPasswordButNotWithItsHash() throws Exception {
        final byte[] hash = BCrypt.withDefaults().hash(4, "pw".toCharArray());

        assertThat(Passwords.imported(hash).verifier())
                .as("each import of a file gives the same state")
                .isEqualTo(Passwords.imported(hash).verifier());
        assertThat(Passwords.exported(Passwords.imported(hash))).isEqualTo(hash);
        try (GatewayNode node = start(exportWithRoot(Passwords.imported(hash)))) {
            assertThat(login(node, "root", "pw")).contains("token");
            assertThat(login(node, "root", "pw2"))
                    .contains("authentication failed")
                    .isEqualTo(login(node, "root", new String(hash, UTF_8)))
                    .isEqualTo(login(node, "root", ""))
                    .isEqualTo(login(node, "unknown", "pw"));
        }
    }

    @Test
    void shouldContinueAboveTheRevisionsOfEtcd() throws Exception {
        assertThat(restore(exportWithRoot(null), folder.resolve("new"), "--nodes=1"))
                .isZero();
        Files.move(folder.resolve("new/node-1/data"), folder.resolve("node-1"));

        try (GatewayNode node = GatewayNode.start(folder)) {
            Spin.until(() -> node.store().compactedRevision() > 1_000_000_000_000_000L);
        }
    }

    private static String login(final GatewayNode node, final String user, final String password) {
        return node.post("auth/authenticate", "{'name':'" + user + "','password':'" + password + "'}");
    }

    @Test
    void shouldKeepUsersEnabledInAnExportThatLacksThePasswordOfRoot() throws Exception {
        try (GatewayNode node = start(exportWithRoot(new KvPassword(new byte[16], 1, new byte[32])))) {
            assertThat(node.store().callers().isEnabled()).isTrue();
        }
    }

    private Path exportWithRoot(final @Nullable KvPassword password) throws IOException {
        try (ScratchFile scratch = new ScratchFile(folder, 0)) {
            final BoltFile file = new BoltFile(scratch);
            for (final String name : List.of("key", "lease", "meta")) {
                file.bucket(name).finish();
            }
            DatabaseRights.write(
                    new KvUsers.Version(
                            KvRights.NONE
                                    .withUser("root", new KvRights.User(password, List.of("root")))
                                    .enabled(true),
                            1),
                    file);
            file.finish();
            return Files.write(folder.resolve("db"), scratch.read(0, (int) scratch.length()));
        }
    }

    @Test
    void shouldImportOnlyKnownStorageVersions() throws IOException {
        for (final String version : List.of("", "3.6.0", "3.7.0")) {
            assertThat(restore(withVersion(version), folder.resolve("new" + version)))
                    .as("%s", errors)
                    .isZero();
        }
        for (final String version : List.of("3.8.0", "3.60.0", "4.0.0", "next")) {
            assertThat(restore(withVersion(version), folder.resolve("refused"))).isOne();
            assertThat(errors.toString())
                    .contains("unknown storage version", version)
                    .doesNotContain("damaged");
        }
    }

    private Path withVersion(final String version) throws IOException {
        try (ScratchFile scratch = new ScratchFile(folder, 0)) {
            final BoltFile file = new BoltFile(scratch);
            file.bucket("key").finish();
            file.bucket("lease").finish();
            final BoltBucket meta = file.bucket("meta");
            meta.add("storageVersion".getBytes(UTF_8), version.getBytes(UTF_8));
            meta.finish();
            file.finish();
            return Files.write(folder.resolve("db"), scratch.read(0, (int) scratch.length()));
        }
    }

    /** Without a checksum, damage can stay unnoticed. But it must never cause another kind of failure. */
    private void damagePages(final Path file, final byte[] database) throws IOException {
        int rejected = 0;
        for (int i = Boolean.getBoolean("balsa.thorough") ? 1000 : 30; i > 0; i--) {
            final byte[] damaged = database.clone();
            damaged[random.nextInt(database.length / 4096) * 4096 + random.nextInt(128)] ^=
                    (byte) (1 << random.nextInt(8));
            Files.write(file, damaged);
            try (KvStateMachine store = new KvStateMachine()) {
                new DatabaseImport().read(file, store, command -> {}, bytes -> {});
            } catch (final IOException e) {
                assertThat(e).as(REPLAY).hasMessageContaining("damaged");
                rejected++;
            }
        }
        assertThat(rejected).isPositive();
    }

    /** Sends random transactions, and returns the last revision. */
    private long write(final ApiClient client, final int count) {
        client.send(new Call<>(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(600).build()));
        long revision = 0;
        for (int i = 0; i < count; i++) {
            final TxnRequest.Builder changes = TxnRequest.newBuilder();
            final int first = random.nextInt(12);
            changes.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key(first));
            for (int k = 1; k < 4; k++) {
                changes.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(key(first + k))
                        .setLease(random.nextBoolean() ? LEASE : 0)
                        .setValue(ByteString.copyFromUtf8(
                                Integer.toString(i).repeat(random.nextInt(1 << random.nextInt(15)))));
            }
            revision = client.kv().txn(changes.build()).getHeader().getRevision();
        }
        return revision;
    }

    private static String read(final ApiClient client, final long revision) {
        return client.send(new Call<>(
                        KVGrpc.getRangeMethod(),
                        RangeRequest.newBuilder()
                                .setKey(ZERO)
                                .setRangeEnd(ZERO)
                                .setRevision(revision)
                                .build()))
                .replaceAll("  (cluster_id|member_id|raft_term).*\n", "");
    }

    private static List<Event> events(final ApiClient client, final long from) {
        final long last = client.kv()
                .put(PutRequest.newBuilder().setKey(key(1)).build())
                .getHeader()
                .getRevision();
        final WatchRequest.Builder request = WatchRequest.newBuilder();
        request.getCreateRequestBuilder()
                .setKey(ZERO)
                .setRangeEnd(ZERO)
                .setStartRevision(from)
                .setPrevKv(true);
        final Iterator<WatchResponse> answers = client.answers(WatchGrpc.getWatchMethod(), request.build(), 60_000);
        final List<Event> events = new ArrayList<>();
        while (events.stream().noneMatch(event -> event.getKv().getModRevision() == last)) {
            events.addAll(answers.next().getEventsList());
        }
        return events;
    }

    private Path save(final ApiClient client) throws IOException {
        final Path file = folder.resolve("snapshot.db");
        try (OutputStream out = Files.newOutputStream(file)) {
            for (final Iterator<SnapshotResponse> parts = client.snapshot(); parts.hasNext(); ) {
                parts.next().getBlob().writeTo(out);
            }
        }
        return file;
    }

    private GatewayNode start(final Path file) throws IOException {
        final Path place = Files.createTempDirectory(folder, "balsa");
        assertThat(restore(file, place.resolve("new"))).as(errors.toString()).isZero();
        Files.move(place.resolve("new/node-1/data"), place.resolve("node-1"));
        return GatewayNode.start(place);
    }

    private int restore(final Path file, final Path to) {
        return restore(file, to, "--nodes=1", "--keep-revisions");
    }

    private int restore(final Path file, final Path to, final String... options) {
        final Stream<String> words = Stream.of("restore", file.toString(), "--to=" + to, "--cluster-id=1");
        errors.getBuffer().setLength(0);
        return StoreBackup.commandLine(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8))
                .setErr(new PrintWriter(errors))
                .execute(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    private EtcdProcess etcd(final String name) throws IOException {
        assumeTrue(EtcdProcess.isInstalled("etcd") && EtcdProcess.isInstalled("etcdctl"), "etcd is not installed");
        return EtcdProcess.start(
                folder,
                "--data-dir=" + folder.resolve(name),
                "--bcrypt-cost=4",
                "--heartbeat-interval=10",
                "--election-timeout=100");
    }

    private static String etcdctl(final int port, final String... commands) throws IOException, InterruptedException {
        final StringBuilder output = new StringBuilder();
        for (final String command : commands) {
            final String line =
                    "etcdctl --dial-timeout=60s --command-timeout=60s --endpoints=127.0.0.1:" + port + " " + command;
            final Process process = new ProcessBuilder(line.split(" ", -1))
                    .redirectErrorStream(true)
                    .start();
            output.append(new String(process.getInputStream().readAllBytes(), UTF_8));
            assertThat(process.waitFor()).as("%s", output).isZero();
        }
        return output.toString();
    }

    private static ByteString key(final int number) {
        return ByteString.copyFromUtf8("k" + number);
    }
}
