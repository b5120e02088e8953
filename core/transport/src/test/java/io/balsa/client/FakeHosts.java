package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.CommandFrame;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.gateway.ClientGateway;
import io.balsa.gateway.port.ServedGroup;
import io.balsa.gateway.port.SessionGuard;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressHandler;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.gateway.ring.IngressRouter;
import io.balsa.rig.Ports;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Hosts with real gateways, and a {@link GroupClient}, all stepped by the test's thread. A command is applied at once, and echoed. */
final class FakeHosts implements AutoCloseable {
    private static final UnsafeBuffer NOTHING = new UnsafeBuffer(new byte[0]);

    private final Map<Integer, String> addresses = new TreeMap<>();
    private final List<FakeHost> hosts = new ArrayList<>();
    private final Int2ObjectHashMap<Group> groups = new Int2ObjectHashMap<>();
    private final GroupPumps pumps;
    private long nowNs;
    private long nextCycleNs;

    /** Time between two steps of the hosts. */
    Duration cycle = Duration.ZERO;

    /** Number of handshakes of all groups. */
    int welcomes;

    final GroupClient client;

    /** Starts hosts 1 to 3. The client's settings name only host 1. */
    FakeHosts() {
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
        final ClientConfig config = ClientConfig.builder()
                .members(addresses.get(1))
                .connectionBufferBytes(16 << 10)
                .build();
        pumps = new GroupPumps(config, () -> nowNs, SelectorProvider.provider());
        client = new GroupClient(config, id -> null, pumps, () -> nowNs);
    }

    void start(final int id) {
        addresses.computeIfAbsent(id, any -> "127.0.0.1:" + Ports.free());
        final FakeHost started = new FakeHost(id);
        hosts.add(started);
        hosts.forEach(host -> host.gateway.setMembers(addresses, any -> true));
        groups.values().forEach(started::update);
    }

    void kill(final int id) {
        host(id).close();
        hosts.remove(host(id));
    }

    FakeHost host(final int id) {
        return hosts.stream().filter(host -> host.id == id).findAny().orElseThrow();
    }

    /** Creates, moves or removes a group. */
    Group place(final int groupId, final int leaderId, final Integer... memberIds) {
        final Group group = groups.computeIfAbsent(groupId, Group::new);
        group.leaderId = leaderId;
        group.members = List.of(memberIds);
        hosts.forEach(host -> host.update(group));
        return group;
    }

    void step() {
        nowNs += 200_000;
        pumps.work();
        if (nowNs < nextCycleNs) {
            return;
        }
        nextCycleNs = nowNs + cycle.toNanos();
        for (int i = 0; i < hosts.size(); i++) {
            hosts.get(i).step();
        }
    }

    void runFor(final Duration time) {
        final long endNs = nowNs + time.toNanos();
        while (nowNs < endNs) {
            nowNs += 5_000_000;
            step();
        }
    }

    /** Steps until the future is complete. A request times out at the latest. */
    <T> T await(final CompletableFuture<T> future) {
        for (int steps = 0; !future.isDone(); steps++) {
            assertThat(steps).isLessThan(100_000);
            step();
        }
        return Spin.join(future);
    }

    @Override
    public void close() {
        client.close();
        pumps.run();
        hosts.forEach(FakeHost::close);
    }

    /** The state that all replicas of a group share. */
    static final class Group implements SessionGuard {
        private final int id;
        private int leaderId;
        private List<Integer> members = List.of();
        private long sessionId;
        long lastSequence;
        Decision decision = Decision.YES;

        /** A host sheds a channel that sends more commands in one step. */
        int room = Integer.MAX_VALUE;

        private Group(final int id) {
            this.id = id;
        }

        @Override
        public @Nullable String ownerFor(final String user) {
            return null;
        }

        @Override
        public Decision mayUse(final long session, final String user) {
            return decision;
        }
    }

    /** A gateway, and a handler in place of the replicas. */
    final class FakeHost implements IngressRouter, IngressHandler, StatusSource {
        private final int id;
        private final IngressRing ingress = new IngressRing(1 << 18);
        private final EgressRing egress = new EgressRing(1 << 18);
        private final Int2ObjectHashMap<EgressRing> replies = new Int2ObjectHashMap<>();
        private final Selector selector;
        private final long gatewayId;
        private int groupId;
        private int commands;
        final ClientGateway gateway;

        private FakeHost(final int id) {
            this.id = id;
            selector = ClientWiring.open(ClientConfig.of(addresses.get(id)), SelectorProvider.provider())
                    .selector();
            gatewayId = 1000L + id;
            gateway = new ClientGateway(
                    selector, () -> {}, FakeNode.config(id, addresses).build(), ingress, egress, reply -> {});
            gateway.removeGroup(0);
            gateway.doWork(nowNs);
        }

        /** Makes a replica report no leader, like one that is no longer a member. */
        void forgetLeader(final int group) {
            replies.get(group).leaderChanged(0, false);
        }

        private void update(final Group group) {
            if (!group.members.contains(id)) {
                gateway.removeGroup(group.id);
                replies.remove(group.id);
                return;
            }
            if (!replies.containsKey(group.id)) {
                replies.put(group.id, egress.forGroup(group.id));
                gateway.addGroup(new ServedGroup(
                        group.id, ingress.forGroup(group.id), this, group, host -> group.members.contains(host), null));
            }
            replies.get(group.id).leaderChanged(group.leaderId, group.leaderId == id);
        }

        @SuppressWarnings("unchecked")
        private void step() {
            try {
                selector.selectNow(key -> ((Consumer<SelectionKey>) key.attachment()).accept(key));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            commands = 0;
            ingress.route(this, Integer.MAX_VALUE);
            gateway.doWork(nowNs);
        }

        private void close() {
            CloseHelper.closeAll(gateway, selector);
        }

        @Override
        public void fill(final StatusReplyEncoder reply) {}

        @Override
        public long logOrigin() {
            welcomes++;
            return 0;
        }

        @Override
        public boolean onRecord(
                final int group,
                final long channel,
                final int type,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            groupId = group;
            return !replies.containsKey(group) || ingress.deliver(this, type, buffer, offset, length);
        }

        @Override
        public boolean onCommand(
                final long channel,
                final long session,
                final long sequence,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            final Group group = groups.get(groupId);
            if (!gateway.isOpen(channel) || ++commands > group.room) {
                gateway.shed(channel);
                return true;
            }
            if (sequence > group.lastSequence + 1) {
                throw new AssertionError(
                        "a command has overtaken another: group=" + groupId + ", sequence=" + sequence);
            }
            group.lastSequence = Math.max(group.lastSequence, sequence);
            final int head = CommandFrame.ENTRY_HEAD_LENGTH;
            return replies.get(groupId).offerCommandReply(session, sequence, 0, buffer, offset + head, length - head);
        }

        @Override
        public boolean onSessionOpen(
                final long channel, final long request, final DirectBuffer buffer, final int offset, final int length) {
            return replies.get(groupId)
                    .offerSessionOpened(gatewayId, channel, request, ++groups.get(groupId).sessionId, 1024);
        }

        @Override
        public boolean onSessionClose(
                final long channel, final long request, final DirectBuffer buffer, final int offset, final int length) {
            groups.get(groupId).lastSequence = 0;
            return onQuery(channel, request, NOTHING, 0, 0);
        }

        @Override
        public boolean onQuery(
                final long channel, final long request, final DirectBuffer buffer, final int offset, final int length) {
            return replies.get(groupId).offerReply(channel, request, 0, buffer, offset, length);
        }

        @Override
        public boolean onTakeSnapshot(final long channel, final long request, final byte[] credentials) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean onChangeCluster(
                final long channel,
                final long request,
                final int operation,
                final int nodeId,
                final byte[] credentials) {
            throw new UnsupportedOperationException();
        }
    }
}
