package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.RestoreCall;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.etcd.PortTable.Caller;
import io.balsa.etcd.PortTable.Port;
import io.balsa.etcd.PortTable.Request;
import io.balsa.etcd.PortTable.Right;
import io.balsa.etcd.PortTable.Server;
import io.balsa.etcd.PortTable.Settings;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvRights;
import io.balsa.node.NodeConfig;
import io.balsa.testing.Checkout;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Crosses each server with each row of settings, each kind of caller, and each request of each port. {@link PortTable} has the cells. */
@Slow
final class PortTableTest {
    private static final Pattern REFUSED = Pattern.compile(
            "^not connected|UNAVAILABLE: (io exception|ssl exception)"
                    + "|not an administrator|admin\\.users|permission denied|needs a client certificate|user name is empty|invalid auth token");
    private static final Pattern SILENT =
            Pattern.compile("DEADLINE_EXCEEDED|UNAVAILABLE|no answer|Indeterminate|NoLeader");
    private static final List<String> REQUIRED =
            List.of("bind=0.0.0.0", "tls.mode=REQUIRED", "etcd.tls", "admin.users=anna");

    private static TestAuthority authority;
    private static TestAuthority otherAuthority;
    private static List<ApiMethod<?, ?>> methods;

    @TempDir
    private Path folder;

    @BeforeAll
    static void prepare(@TempDir final Path shared) {
        authority = new TestAuthority(shared.resolve("tls"));
        otherAuthority = new TestAuthority(shared.resolve("other"));
        try (GatewayNode node = GatewayNode.start(shared)) {
            methods = node.methods();
        }
    }

    @Test
    void shouldHaveARowForEachListener() throws IOException {
        // These classes only try a port, or pass the call on.
        final Set<String> expected = new TreeSet<>(Set.of("FreePorts", "TlsListener", "TlsSocket"));
        Stream.of(Port.values()).forEach(port -> expected.add(port.listener));
        final Set<String> found = new TreeSet<>();
        for (final Path file : Checkout.sources("core", "etcd", "ranges", "rocksdb", "micrometer")) {
            if (Pattern.compile("\\.bind\\(|new ServerSocket\\(|HttpServer\\.create")
                    .matcher(Files.readString(file))
                    .find()) {
                found.add(file.getFileName().toString().replace(".java", ""));
            }
        }

        assertThat(found).isEqualTo(expected);
        assertThat(Stream.concat(NodeConfig.keys().stream(), EtcdSettings.KEYS.stream())
                        .filter(key -> key.matches("(.*\\.)?(ports?|urls?|bind)")))
                .containsOnly("bind", "monitoring.port", "etcd.port", "etcd.bind", "etcd.metrics.urls");
    }

    @Test
    void shouldHaveARowForEachRequest() throws IOException {
        final Set<String> known = new TreeSet<>(Set.of("Command"));
        Pattern.compile("<sbe:message name=\"(\\w+)\"")
                .matcher(Files.readString(Path.of("../../core/base/src/main/sbe/client.xml")))
                .results()
                .forEach(match -> known.add(match.group(1)));
        known.removeAll(PortTable.ANSWERS);
        known.removeAll(Set.of("ChangeCluster", "HostRequest"));
        EnumSet.complementOf(EnumSet.of(ClusterOperation.NULL_VAL)).forEach(each -> known.add("ChangeCluster." + each));
        EnumSet.allOf(CallFrame.Operation.class).forEach(each -> known.add("HostRequest." + each));
        EnumSet.allOf(RestoreCall.Step.class).forEach(each -> known.add("Restore." + each));

        assertThat(requests(Port.CLIENT).map(Request::name).filter(name -> !name.startsWith("Command.")))
                .containsExactlyInAnyOrderElementsOf(known);
        assertThat(requests(Port.ETCD)
                        .map(request ->
                                AccessTable.method(methods, request.name()).name()))
                .containsExactlyInAnyOrderElementsOf(
                        methods.stream().map(ApiMethod::name).toList());
    }

    static Stream<Arguments> rows(final boolean starts) {
        return Stream.of(Server.values())
                .flatMap(kind -> PortTable.SETTINGS.stream()
                        .filter(settings -> settings.starts(kind) == starts)
                        .map(settings -> Arguments.of(kind, settings)));
    }

    static Stream<Arguments> refusedRows() {
        return rows(false);
    }

    static Stream<Arguments> startingRows() {
        return rows(true);
    }

    @ParameterizedTest
    @MethodSource("refusedRows")
    void shouldRefuseTheCheckAndTheStart(final Server kind, final Settings settings) {
        try (PortServer server = new PortServer(kind, settings.words(), folder.resolve("data"), authority)) {
            assertThatThrownBy(server::check).hasMessageFindingMatch("set network.trusted=1|set etcd.tls");
            assertThatThrownBy(server::start).hasMessageFindingMatch("set network.trusted=1|set etcd.tls");
            if (settings.own().isEmpty()) {
                assertThat(folder).isEmptyDirectory();
            }
        }
    }

    @Thorough
    @ParameterizedTest
    @MethodSource("startingRows")
    void shouldServeExactlyTheCallersOfTheTable(final Server kind, final Settings settings) throws IOException {
        final List<String> faults = new ArrayList<>();
        try (PortServer server = new PortServer(kind, settings.words(), folder, authority)) {
            server.check();
            server.found();
            server.start();
            // The callers with the most rights come first: they write the key that the others observe.
            for (final Caller caller : List.of(Caller.values()).reversed()) {
                cross(server, settings, caller, faults);
            }
        }
        assertThat(String.join("\n", faults)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeExactlyTheCallersOfTheTableWithRequiredTls(final Server kind) throws IOException {
        shouldServeExactlyTheCallersOfTheTable(
                kind,
                PortTable.SETTINGS.stream()
                        .filter(settings -> settings.words().equals(REQUIRED))
                        .findFirst()
                        .orElseThrow());
    }

    private static void cross(
            final PortServer server, final Settings settings, final Caller caller, final List<String> faults)
            throws IOException {
        final PortProbe probe = new PortProbe(server, certificateOf(caller), authority.authorities());
        try (AccessProbe etcd = probe.ofEtcd()) {
            for (final Request request : PortTable.REQUESTS) {
                if (!isOffered(server.kind, request)) {
                    continue;
                }
                final Set<Right> rights = settings.rightsOf(caller, request.port());
                if (server.kind == Server.RANGE_STORE && !rights.contains(Right.HOST_ADMIN)) {
                    // Only the administrators of its hosts may change the groups of the range store.
                    rights.remove(Right.GROUP_ADMIN);
                }
                final boolean isShutOut = !rights.contains(Right.USE);
                // A client tries again until its timeout. So one request shows that a port refuses the connection.
                if (isShutOut
                        && request.port() == Port.CLIENT
                        && !request.name().equals("ClientHello")) {
                    continue;
                }
                for (final String answer :
                        request.port() == Port.ETCD ? answers(etcd, request, null) : List.of(probe.send(request))) {
                    final boolean isRefused = REFUSED.matcher(answer).find();
                    final boolean mayFailHandshake = isShutOut && request.port() == Port.ETCD;
                    if (isRefused
                            ? rights.contains(request.right()) && !mayFailHandshake
                            : !rights.contains(request.right())
                                    || SILENT.matcher(answer).find()) {
                        faults.add(caller + " | " + request + " | " + answer);
                    }
                }
            }
        }
    }

    /** A client of etcd that has no certificate must log in, whether or not the store has users. */
    @Test
    void shouldServeAClientWithoutACertificateOnlyAfterItsLogin() throws IOException {
        try (PortServer server = new PortServer(Server.KEY_VALUE_STORE, REQUIRED, folder, authority)) {
            server.found();
            server.start();
            final ClientConfig ofAnna = ClientConfig.builder()
                    .members("127.0.0.1:" + server.port(Port.CLIENT))
                    .tls(certificateOf(Caller.ANNA))
                    .build();
            try (KvClient anna = KvClient.open(ofAnna);
                    AccessProbe etcd = new PortProbe(server, TlsConfig.OFF, authority.authorities()).ofEtcd()) {
                final byte[] madeUp = new byte[16];
                assertShutOut(etcd, madeUp);

                anna.users().putUser("anna", "secret", KvRights.ROOT);
                anna.users().enable();
                assertShutOut(etcd, null);
                assertShutOut(etcd, madeUp);
                final byte[] token = HexFormat.of()
                        .parseHex(
                                etcd.json("/v3/auth/authenticate", "{\"name\":\"anna\",\"password\":\"secret\"}", null)
                                        .replaceFirst(".*\"token\":\"(\\w+)\".*", "$1"));
                for (final String name : List.of("Put", "Range", "MemberList")) {
                    assertThat(answers(etcd, new Request(Port.ETCD, Right.USE, name), token))
                            .allMatch(answer -> answer.startsWith("OK") || answer.contains("\"header\""));
                }

                anna.users().disable();
                assertShutOut(etcd, token);
            }
        }
    }

    private static void assertShutOut(final AccessProbe etcd, final byte @Nullable [] token) {
        assertThat(requests(Port.ETCD)
                        .filter(request -> request.right() != Right.ANYONE)
                        .flatMap(request -> answers(etcd, request, token).stream()))
                .allMatch(answer ->
                        answer.matches("(?s).*(needs a client certificate|user name is empty|invalid auth token).*"));
    }

    /** Calls a method over gRPC and as JSON. */
    private static List<String> answers(final AccessProbe etcd, final Request request, final byte @Nullable [] token) {
        final ApiMethod<?, ?> method = AccessTable.method(methods, request.name());
        final String json = AccessTable.ETCD.reversed().stream()
                .filter(row -> row.name().equals(request.name()))
                .findFirst()
                .orElseThrow()
                .json();
        return List.of(etcd.grpc(method, json, token), etcd.json(method.paths().getFirst(), json, token));
    }

    private static boolean isOffered(final Server kind, final Request request) {
        if (request.port().isOfGateway() || request.right() == Right.STORE_ADMIN) {
            return kind == Server.KEY_VALUE_STORE;
        }
        return !request.name().matches("(HostRequest|Restore)\\..*")
                || kind == Server.HOST
                || kind == Server.RANGE_STORE;
    }

    private static Stream<Request> requests(final Port port) {
        return PortTable.REQUESTS.stream().filter(request -> request.port() == port);
    }

    private static TlsConfig certificateOf(final Caller caller) {
        return switch (caller) {
            case STRANGER -> TlsConfig.OFF;
            case FORGER -> {
                final Properties files =
                        otherAuthority.issue(TlsMode.REQUIRED, "anna").toProperties();
                files.setProperty("tls.authorities", authority.authorities().toString());
                yield TlsConfig.ofProperties(files);
            }
            case SHOP -> authority.issue(TlsMode.REQUIRED, "shop");
            case ANNA -> authority.issue(TlsMode.REQUIRED, "anna");
            case MEMBER -> authority.node(TlsMode.REQUIRED, PortServer.CLUSTER_ID, 2);
        };
    }
}
