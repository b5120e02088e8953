package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.FreePorts;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients use transactions, watches, leases and locks on three processes, while the leader is killed, paused and cut off. For more than one
 * round of these faults, set {@code -Dbalsa.rounds}.
 */
@EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
final class FaultHistoryTest {
    private static final int NODES = 3;
    private static final long PAUSE_NS = 5_000_000;

    /** A lease may have ended while its client was waiting. */
    private static final Set<Status.Code> EXPECTED =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.NOT_FOUND);

    @TempDir
    private Path folder;

    private final Relays network = new Relays();
    private final List<GatewayProcess> nodes = new ArrayList<>();
    private final List<ApiClient> connections = new ArrayList<>();
    private final FaultHistory history = new FaultHistory();
    private final FaultClients clients = new FaultClients(connections, history);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private volatile boolean isWorking = true;

    @AfterEach
    void stop() {
        threads.shutdownNow();
        CloseHelper.closeAll(connections);
        network.close();
        CloseHelper.closeAll(nodes);
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void shouldKeepAllPromisesWhileTheLeaderFails() throws Exception {
        startNodes();
        final List<List<Event>> watchers = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            final List<Event> events = Collections.synchronizedList(new ArrayList<>());
            watchers.add(events);
            repeat(() -> clients.watch(events), () -> indexOfLast(events) < 0);
            List.<Runnable>of(clients::transact, clients::lease, clients::lock)
                    .forEach(work -> repeat(work, () -> isWorking));
        }
        final int watcherCount = watchers.size();

        awaitProgress();
        for (int round = 0; round < Integer.getInteger("balsa.rounds", 1); round++) {
            failLeaders();
        }
        isWorking = false;
        await(() -> running.stream().filter(work -> !work.isDone()).count() == watcherCount);
        connections
                .get(0)
                .kv()
                .put(PutRequest.newBuilder().setKey(WatchLog.LAST).build());
        await(() -> running.stream().allMatch(Future::isDone));

        final List<Event> all = watchers.get(0).subList(0, indexOfLast(watchers.get(0)));
        for (final List<Event> events : watchers) {
            assertThat(events.subList(0, indexOfLast(events))).isEqualTo(all);
        }
        history.check(all);
        System.out.printf(
                "calls=%d, events=%d, expiredLeases=%d, lockedWrites=%d%n",
                history.callCount(), all.size(), history.expiredCount(), clients.lockedWrites());
    }

    private void failLeaders() throws Exception {
        final GatewayProcess paused = nodes.get(leaderId() - 1);
        paused.pause(true);
        awaitOtherLeader(paused);
        paused.pause(false);
        awaitProgress();

        final int cut = leaderId();
        network.cut(cut);
        awaitOtherLeader(nodes.get(cut - 1));
        network.cut(0);
        awaitProgress();

        final GatewayProcess killed = nodes.get(leaderId() - 1);
        killed.close();
        awaitOtherLeader(killed);
        killed.restart();
        await(() -> leaderOf(nodes.indexOf(killed)) != 0);
        awaitProgress();
    }

    private void startNodes() throws IOException {
        final List<Integer> ports = FreePorts.find(GatewayProcess.FIRST_PORT, 3 * NODES);
        for (int from = 1; from <= NODES; from++) {
            final StringJoiner members = new StringJoiner(",");
            for (int to = 1; to <= NODES; to++) {
                final StringJoiner member = new StringJoiner(":").add(to + "=127.0.0.1");
                for (final int port : ports.subList(3 * to - 3, 3 * to - 1)) {
                    member.add(Integer.toString(from == to ? port : network.between(from, to, port)));
                }
                members.add(member.toString());
            }
            nodes.add(new GatewayProcess(folder, from, members.toString(), ports.get(3 * from - 1)));
            connections.add(new ApiClient(ports.get(3 * from - 1)));
        }
    }

    private void repeat(final Runnable work, final BooleanSupplier goesOn) {
        running.add(threads.submit(() -> {
            while (goesOn.getAsBoolean() && !threads.isShutdown()) {
                try {
                    work.run();
                } catch (final StatusRuntimeException e) {
                    assertThat(e.getStatus().getCode()).as("%s", e).isIn(EXPECTED);
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }));
    }

    /** Waits until the others have a leader and work with it. */
    private void awaitOtherLeader(final GatewayProcess failed) throws Exception {
        final int index = nodes.indexOf(failed);
        await(() -> !List.of(0, index + 1).contains(leaderOf((index + 1) % NODES)));
        final int calls = history.callCount();
        await(() -> history.callCount() >= calls + 10);
    }

    /** Waits until the lock was used, and a lease has ended. */
    private void awaitProgress() throws Exception {
        final long expired = history.expiredCount();
        final int writes = clients.lockedWrites();
        await(() -> history.expiredCount() > expired && clients.lockedWrites() > writes);
    }

    private int leaderId() throws Exception {
        final int[] found = {0};
        await(() -> (found[0] = leaderOf(0)) != 0 && found[0] == leaderOf(1) && found[0] == leaderOf(2));
        return found[0];
    }

    /** Returns the leader that a node knows, or 0. */
    private int leaderOf(final int index) {
        try {
            return (int) connections
                    .get(index)
                    .answers(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), 1000)
                    .next()
                    .getLeader();
        } catch (final StatusRuntimeException e) {
            return 0;
        }
    }

    /** Waits for a condition. Throws the error of a client. */
    private void await(final BooleanSupplier condition) throws Exception {
        boolean holds = false;
        while (!holds) {
            LockSupport.parkNanos(10 * PAUSE_NS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            holds = condition.getAsBoolean();
            for (final Future<?> work : running) {
                if (work.isDone()) {
                    work.get();
                }
            }
        }
    }

    /** Returns the position after the event of the last key, or -1. */
    private static int indexOfLast(final List<Event> events) {
        for (int i = events.size(); i > 0; i--) {
            if (events.get(i - 1).getKv().getKey().equals(WatchLog.LAST)) {
                return i;
            }
        }
        return -1;
    }
}
