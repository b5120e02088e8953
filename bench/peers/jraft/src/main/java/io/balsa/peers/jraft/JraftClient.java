package io.balsa.peers.jraft;

import com.alipay.sofa.jraft.RouteTable;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import com.alipay.sofa.jraft.util.Endpoint;
import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.Requests;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Sends requests to the leader through JRaft's remoting. */
final class JraftClient extends CallbackClient {
    private static final long PAUSE_NS = 20_000_000;
    private static final int LOOK_TIMEOUT_MS = 1_000;
    private static final int ANSWER_TIMEOUT_MS = 10_000;

    private final CliClientServiceImpl service = new CliClientServiceImpl();
    private final Requests requests;
    private final PeerSetup setup;
    private final Endpoint[] leaders;
    private final Set<Integer> lostLeaders = ConcurrentHashMap.newKeySet();

    JraftClient(final PeerSetup setup, final Requests requests) {
        this.setup = setup;
        this.requests = requests;
        service.init(new CliOptions());
        leaders = new Endpoint[setup.groupCount()];
        for (int group = 0; group < leaders.length; group++) {
            RouteTable.getInstance().updateConfiguration(JraftSystem.group(group), JraftSystem.members(setup));
            leaders[group] = awaitLeader(group);
        }
    }

    private Endpoint awaitLeader(final int group) {
        final RouteTable routes = RouteTable.getInstance();
        final long deadlineNs = System.nanoTime() + PeerSetup.CONNECT_TIMEOUT.toNanos();
        while (System.nanoTime() - deadlineNs < 0) {
            if (isLeaderKnown(routes, group)) {
                return JraftSystem.listener(
                        setup,
                        JraftSystem.members(setup).getPeers().indexOf(routes.selectLeader(JraftSystem.group(group))));
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
        throw new IllegalStateException(
                "no leader was found within the timeout: seconds=" + PeerSetup.CONNECT_TIMEOUT.toSeconds());
    }

    private boolean isLeaderKnown(final RouteTable routes, final int group) {
        try {
            return routes.refreshLeader(service, JraftSystem.group(group), LOOK_TIMEOUT_MS)
                    .isOk();
        } catch (final TimeoutException e) {
            return false;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while looking for the leader", e);
        }
    }

    @Override
    public boolean offer(final long tag) {
        final byte[] request = requests.request(tag);
        final int group = JraftSystem.groupOf(request, leaders.length);
        if (lostLeaders.contains(group)) {
            leaders[group] = awaitLeader(group);
            lostLeaders.remove(group);
        }
        final InvokeCallback callback =
                (answer, error) -> onAnswered(group, tag, error == null ? failure(tag, answer) : error.toString());
        try {
            service.getRpcClient().invokeAsync(leaders[group], new Payload(request), callback, ANSWER_TIMEOUT_MS);
        } catch (final RemotingException e) {
            // The command was not sent, because too many commands are outstanding, or the leader is gone.
            lostLeaders.add(group);
            return false;
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            onAnswered(group, tag, e.toString());
        }
        return true;
    }

    private void onAnswered(final int group, final long tag, final @Nullable String failure) {
        if (failure != null) {
            lostLeaders.add(group);
        }
        onAnswer(tag, failure);
    }

    private @Nullable String failure(final long tag, final Object answer) {
        return requests.failure(tag, new UnsafeBuffer(((Payload) answer).bytes()));
    }

    @Override
    public int leader() {
        return IntStream.range(0, setup.nodes())
                .filter(node -> JraftSystem.listener(setup, node).equals(leaders[0]))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        service.shutdown();
    }
}
