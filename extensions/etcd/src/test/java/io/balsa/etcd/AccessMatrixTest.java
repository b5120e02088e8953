package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.client.ReadMode;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.etcd.AccessTable.Level;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.kv.KvState;
import io.balsa.kv.protocol.KvAlarmLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Crosses every method of every port with every kind of caller and every state of a node. {@link AccessTable} has the rows. */
@Slow
final class AccessMatrixTest {
    private static final Pattern REFUSED = Pattern.compile("user name is empty|invalid auth token|permission denied"
            + "|^(USER_REQUIRED|INVALID_TOKEN|PERMISSION_DENIED|MALFORMED)$|needs a user with the role root");
    private static final Pattern UNAVAILABLE = Pattern.compile(
            "DEADLINE_EXCEEDED|UNAVAILABLE|code\":14"
                    + "|NOT_LEADER|no answer|NoLeaderException|StateTooOldException|IndeterminateOutcomeException|does not know the current rights");
    private static final Duration PATIENT = Duration.ofSeconds(30);

    private final List<Caller> callers = new ArrayList<>();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private byte[] root = {};

    @TempDir
    private Path folder;

    private record Caller(String name, Level level, byte @Nullable [] token) {}

    private interface Sender {
        String send(byte @Nullable [] token);
    }

    private record Request(String name, Level level, Sender sender) {}

    @Test
    void shouldHaveARowForEachMethod() {
        try (GatewayNode node = GatewayNode.start(folder);
                AccessProbe probe = new AccessProbe(node, PATIENT)) {
            assertThat(AccessTable.ETCD.stream()
                            .map(row -> AccessTable.method(node.methods(), row.name())
                                    .name()))
                    .hasSameElementsAs(
                            node.methods().stream().map(ApiMethod::name).toList());

            // The store calls a request with a surplus byte malformed only if it knows the operation.
            final IntStream known = IntStream.range(0, 256).filter(operation -> {
                final byte[] request =
                        Arrays.copyOf(AccessTable.request(operation, "", "", 0), KvRequestLayout.HEADER_LENGTH + 1);
                return probe.store(request, ReadMode.LOCAL, null).equals("MALFORMED");
            });
            final int alwaysRefused = 41;
            assertThat(known.filter(operation -> operation != KvRequestLayout.AS_USER && operation != alwaysRefused))
                    .hasSameElementsAs(AccessTable.STORE.stream()
                            .map(AccessTable.StoreRow::operation)
                            .toList());
        }
        // Any client may open and close its session, and the store sends no events. The others are in the matrix.
        assertThat(IngressHandler.class.getMethods())
                .extracting(Method::getName)
                .containsOnly(
                        "onSessionOpen",
                        "onSessionClose",
                        "onReceiveEvents",
                        "onDeadline",
                        "onCommand",
                        "onQuery",
                        "onRelaxedQuery",
                        "onTakeSnapshot",
                        "onReadSnapshot",
                        "onChangeCluster");
    }

    @Thorough
    @Test
    void shouldServeOnlyCallersWhoHaveTheRight() throws Exception {
        try (GuardedCluster cluster = new GuardedCluster(folder, 3, Duration.ofHours(13))) {
            logIn(cluster);
            final GatewayNode first = cluster.nodes.get(0);
            final GatewayNode second = cluster.nodes.get(1);
            final GatewayNode third = cluster.nodes.get(2);
            final ClientConfig operator =
                    ClientConfig.builder().node(first.node()).credentials(root).build();
            ClusterChange.send(operator, ClusterOperation.LEAD, 1);
            crossHealthy("leader", cluster, first);
            crossHealthy("follower", cluster, second);

            ClusterChange.send(operator, ClusterOperation.REMOVE, 3);
            crossImpaired("removed", third);

            third.close();
            undo(cluster);
            Spin.poll(() -> second.store().revision() == first.store().revision());
            first.close();
            Spin.poll(() -> second.node().status().leaderId() == 0);
            crossImpaired("cut off", second);
        }
        assertThat(String.join("\n", faults)).isEmpty();
    }

    /** The node has only a snapshot from the time before the users. */
    @Thorough
    @Test
    void shouldServeOnlyCallersWhoHaveTheRightWhenJustRestarted() throws Exception {
        final GatewayNode stopped;
        try (GuardedCluster cluster = new GuardedCluster(folder, 2, Duration.ofHours(13))) {
            logIn(cluster);
            stopped = cluster.nodes.get(0);
        }
        try (GatewayNode restarted = stopped.restart(new Properties())) {
            crossImpaired("just restarted", restarted);
        }
        assertThat(String.join("\n", faults)).isEmpty();
    }

    /** Undoes what the requests of root have done. */
    private void undo(final GuardedCluster cluster) {
        cluster.users(root).enable();
        cluster.command(root, KvAlarmLayout.disarm(1));
        cluster.putSecret(root);
    }

    private void logIn(final GuardedCluster cluster) {
        callers.add(new Caller("no token", Level.ANYONE, null));
        callers.add(new Caller("empty token", Level.ANYONE, new byte[0]));
        callers.add(new Caller("malformed token", Level.ANYONE, new byte[] {1, 2}));
        callers.add(new Caller("expired token", Level.ANYONE, cluster.login("root")));
        cluster.clock.shift(0);
        callers.add(new Caller("deleted user", Level.ANYONE, cluster.login("bob")));
        callers.add(new Caller("narrow role", Level.USER, cluster.login("ann")));
        root = cluster.login("root");
        callers.add(new Caller("root", Level.ROOT, root));
        cluster.users(root).deleteUser("bob");
    }

    /** A healthy node serves exactly the callers who have the right. */
    private void crossHealthy(final String state, final GuardedCluster cluster, final GatewayNode node) {
        try (AccessProbe probe = new AccessProbe(node, PATIENT)) {
            for (final Request request : requests(node, probe)) {
                probe.store(KvState.toQuery(), ReadMode.LINEARIZABLE, root);
                callers.forEach(caller -> check(state, request, caller, true));
                undo(cluster);
            }
            probe.store(KvState.toQuery(), ReadMode.LINEARIZABLE, root);
        }
    }

    /** An impaired node may also leave a request unanswered. Many requests wait for their time limit, so they run side by side. */
    private void crossImpaired(final String state, final GatewayNode node) throws Exception {
        final ExecutorService threads = Executors.newFixedThreadPool(256);
        try (AccessProbe probe = new AccessProbe(node, Duration.ofSeconds(1))) {
            // Root comes last, because its commands can reach the leader. It does not disable the users.
            for (final boolean isRoot : new boolean[] {false, true}) {
                final List<Callable<Object>> cells = new ArrayList<>();
                for (final Request request : requests(node, probe)) {
                    callers.stream()
                            .filter(caller -> isRoot == (caller.level() == Level.ROOT))
                            .filter(caller -> !(isRoot && request.name().contains("AuthDisable")))
                            .forEach(caller ->
                                    cells.add(Executors.callable(() -> check(state, request, caller, false))));
                }
                for (final Future<?> cell : threads.invokeAll(cells)) {
                    cell.get();
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void check(final String state, final Request request, final Caller caller, final boolean mustAnswer) {
        final String answer = request.sender().send(caller.token());
        final boolean hasRight = caller.level().compareTo(request.level()) >= 0;
        // An invalid token may be refused even where no token is needed.
        final boolean hasBadToken = caller.level() == Level.ANYONE && caller.token() != null;
        final boolean isRight;
        if (REFUSED.matcher(answer).find()) {
            isRight = !hasRight || hasBadToken;
        } else {
            isRight = UNAVAILABLE.matcher(answer).find() ? !mustAnswer : hasRight;
        }
        if (!isRight) {
            faults.add(String.join(" | ", state, request.name(), caller.name(), answer));
        }
    }

    private static List<Request> requests(final GatewayNode node, final AccessProbe probe) {
        final List<Request> all = new ArrayList<>();
        for (final AccessTable.EtcdRow row : AccessTable.ETCD) {
            final ApiMethod<?, ?> method = AccessTable.method(node.methods(), row.name());
            all.add(new Request("gRPC " + row, row.level(), token -> probe.grpc(method, row.json(), token)));
            for (final String path : method.paths()) {
                all.add(new Request("JSON " + row, row.level(), token -> probe.json(path, row.json(), token)));
            }
        }
        for (final AccessTable.StoreRow row : AccessTable.STORE) {
            final String name = "operation " + row.operation();
            if (row.isQuery()) {
                for (final ReadMode mode : List.of(ReadMode.LINEARIZABLE, ReadMode.LOCAL)) {
                    all.add(new Request(
                            name + " " + mode, row.level(), token -> probe.store(row.request(), mode, token)));
                }
            } else {
                all.add(new Request(name, row.level(), token -> probe.store(row.request(), null, token)));
            }
        }
        all.add(new Request(
                "read snapshot",
                Level.ROOT,
                token -> probe.readSnapshot(node.node().status().snapshotIndex(), token)));
        all.add(new Request("take snapshot", Level.ROOT, probe::takeSnapshot));
        for (final ClusterOperation operation : EnumSet.complementOf(EnumSet.of(ClusterOperation.NULL_VAL))) {
            all.add(new Request(operation.name(), Level.ROOT, token -> probe.change(operation, token)));
        }
        return all;
    }
}
