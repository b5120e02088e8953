package io.balsa.etcd;

import io.balsa.client.ClientException;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.monitoring.TimeHistogram;
import io.balsa.node.Member;
import io.balsa.node.RaftNode;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/**
 * Asks the other members for their status every few seconds. This measures the round trips, and shows whether this node was removed: a
 * leader sends nothing to a removed node, so that node may never find the removal in its log.
 *
 * <p>Threading: {@link #tick} and {@link #close} block. Any thread may call the other methods.
 */
final class MemberProbes implements AutoCloseable {
    private static final int INTERVAL_TICKS = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** The probes of one member. */
    record Peer(Member member, TimeHistogram roundTrips, AtomicLong failures) {}

    private final RaftNode node;
    private final Map<Member, Peer> peers = new ConcurrentHashMap<>();
    private final Map<Member, StatusProbe> connections = new HashMap<>();
    private long ticks;
    private boolean isClosed;
    private volatile boolean wasMember;
    /** The applied index of a leader that has not listed this node, 0 if the last one has. */
    private volatile long unlistedIndex;

    MemberProbes(final RaftNode node) {
        this.node = node;
        wasMember = isInOwnMembership();
    }

    Collection<Peer> peers() {
        return peers.values();
    }

    /** Returns whether this node is known to be no member. That ends when the node is added again. */
    boolean isRemoved() {
        return isInOwnMembership() ? node.appliedIndex() < unlistedIndex : wasMember || unlistedIndex > 0;
    }

    private boolean isInOwnMembership() {
        return node.status().membership().contains(node.config().nodeId());
    }

    /** Called once a second. */
    synchronized void tick() {
        if (isInOwnMembership()) {
            wasMember = true;
        }
        final boolean isCutOff = node.status().stateAgeNs() > TimeUnit.SECONDS.toNanos(1);
        if (isClosed || (++ticks % INTERVAL_TICKS != 0 && (!isCutOff || isRemoved()))) {
            return;
        }
        final List<Member> members = node.status().members();
        // A node lists the members only at the start of a connection.
        peers.keySet().stream()
                .filter(member -> isCutOff || !members.contains(member))
                .forEach(this::disconnect);
        peers.keySet().retainAll(members);
        for (final Member member : members) {
            if (member.nodeId() != node.config().nodeId()) {
                ask(peers.computeIfAbsent(member, key -> new Peer(key, new TimeHistogram(), new AtomicLong())));
            }
        }
    }

    private void ask(final Peer peer) {
        try {
            StatusProbe probe = connections.get(peer.member);
            if (probe == null) {
                probe = StatusProbe.of(
                        peer.member.clientAddress(),
                        node.config().clusterId(),
                        node.tls().over(SelectorProvider.provider()));
                connections.put(peer.member, probe);
                onConnected(probe, probe.ask(TIMEOUT));
            }
            final long startNs = System.nanoTime();
            probe.ask(TIMEOUT);
            peer.roundTrips.record(System.nanoTime() - startNs);
        } catch (final ClientException e) {
            peer.failures.incrementAndGet();
            disconnect(peer.member);
        }
    }

    private void onConnected(final StatusProbe probe, final StatusReport report) {
        if (report.role() == NodeRole.LEADER && report.nodeId() != node.config().nodeId()) {
            final int nodeId = node.config().nodeId();
            final boolean isListed = probe.otherMembers().containsKey(nodeId)
                    || probe.membersWithoutAddress().contains(nodeId);
            // A long list omits the members that do not fit.
            final int lengthWithThisNode = ("" + probe.otherMembers() + probe.membersWithoutAddress()
                            + node.config().self())
                    .length();
            final boolean isComplete = lengthWithThisNode < ClientFrame.MAX_TEXT_LENGTH * 3 / 4;
            unlistedIndex = isListed || !isComplete ? 0 : report.appliedIndex();
        }
    }

    private void disconnect(final Member member) {
        CloseHelper.quietClose(connections.remove(member));
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        CloseHelper.quietCloseAll(connections.values());
    }
}
