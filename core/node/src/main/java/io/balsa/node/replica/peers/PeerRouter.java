package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.AnnouncementDecoder;
import io.balsa.codec.sbe.peer.DissolvedDecoder;
import io.balsa.codec.sbe.peer.HostBeatDecoder;
import io.balsa.codec.sbe.peer.HostBeatEncoder;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.InvitationDecoder;
import io.balsa.codec.sbe.peer.LeaseLimitDecoder;
import io.balsa.codec.sbe.peer.LinkDecoder;
import io.balsa.codec.sbe.peer.LinkEncoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.PlacementCallDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerAddress;
import io.balsa.network.PeerMessage;
import io.balsa.network.Transport;
import io.balsa.node.settings.Timing;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjIntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Shares the connections of a host among the replicas of one loop. It stands between the loop and its transport, in both directions.
 *
 * <p>The router passes each message to the replica of its group, if their {@linkplain ReplicaLinks link} is open. It drops all other
 * messages, except the {@link GroupNotices}. No message ever waits for its replica, so a group cannot block a connection.
 *
 * <p>Threading: the loop. Allocates memory only when connections or replicas come and go.
 */
public final class PeerRouter implements FrameHandler, Transport {
    /** Links that a loop offers to one host per tick. Each link wakes two replicas, so a new connection must not open all at once. */
    static final int LINKS_PER_TICK = 512;

    /** Waiting groups that get a turn in one cycle. Each may add a long message to the queue. */
    private static final int TURNS_PER_CYCLE = 4;

    /**
     * Elections that a loop starts per tick. Too many elections at once would delay each other beyond their timeouts, and start again. A
     * late tick does not add up, so an overloaded loop starts fewer.
     */
    static final int ELECTIONS_PER_TICK = 64;

    private static final int MAX_LOOPS = 1024;

    /** In place of the receiver's token: the sender waits for a report, so a receiver without a replica must say so. */
    private static final long AWAITED = -1;

    /** In place of the receiver's token: the sender has a replica that does not run. */
    private static final long STOPPED = -2;

    private final Int2ObjectHashMap<ReplicaLinks> replicas = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<PeerHost> hostById = new Int2ObjectHashMap<>();
    private final List<PeerHost> hosts = new ArrayList<>();

    private final Deque<ReplicaLinks> candidates = new ArrayDeque<>();
    private final PeerCodecs codecs = new PeerCodecs();
    private final VoteRequestDecoder voteRequest = new VoteRequestDecoder();
    private final AtomicLong watchedAtNs = new AtomicLong();
    private final PeerGroups peerGroups = new PeerGroups();
    private final PlacementMessages placement = new PlacementMessages(this, codecs.sender, hostById::get);
    private final GroupNotices notices;
    private final Bulletins bulletins;
    private final ObjIntConsumer<Throwable> onFailure;
    private final int loop;
    private final AnnouncementHandler addresses;
    private final NetworkCounters counters;
    private final long tickNs;
    private final long beatNs;
    private final long silenceNs;
    private final int electionTicks;

    private @Nullable Transport transport;
    private long lastToken;
    /** The replicas up to this token were recovered at the start of the host. */
    private long lastRecoveredToken;

    private int recoveredCount;
    private long recoveredAtTick;

    private long tickCount;
    private long tickAtNs;
    private long sinceBeatNs;
    private int electionsLeft;

    /**
     * Creates the router of a loop. Pass it to the transport as its handler, and then call {@link #connect}.
     *
     * @param loop number of the loop in its host, from 0
     * @param onFailure stops the replica of a group, because it has failed to handle an input
     */
    public PeerRouter(
            final Timing timing,
            final int loop,
            final AnnouncementHandler addresses,
            final NetworkCounters counters,
            final ObjIntConsumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        this.loop = loop;
        lastToken = (long) loop << 48;
        this.addresses = addresses;
        this.counters = counters;
        tickNs = timing.tickNs();
        beatNs = beatTicks(timing) * tickNs;
        electionTicks = timing.electionTicks();
        silenceNs = electionTicks * tickNs;
        notices = new GroupNotices(this, codecs.sender, silenceNs);
        bulletins = new Bulletins(replicas::get, electionTicks);
    }

    /** Returns the ticks between two beats. The sleep of an idle loop may delay a beat by another quarter of an election timeout. */
    private static int beatTicks(final Timing timing) {
        return Math.max(1, Math.min(timing.heartbeatTicks(), timing.electionTicks() / 4));
    }

    /** Sets the transport, and makes it batch its writes. From now on, the loop uses this router as its transport. */
    public void connect(final Transport connections, final long nowNs) {
        transport = connections;
        tickAtNs = nowNs;
        watchedAtNs.setRelease(nowNs);
        connections.batchWrites();
    }

    /** Announces the replicas that the host has found on its disk. They follow one by one, until {@link #onRecovered}. */
    public void onRecovering(final int count) {
        recoveredCount = count;
        lastRecoveredToken = Long.MAX_VALUE;
    }

    public void onRecovered() {
        lastRecoveredToken = lastToken;
        recoveredAtTick = tickCount;
        hosts.forEach(this::endNaming);
    }

    /** A link without a group tells the other host that this loop has named all its groups. */
    private void endNaming(final PeerHost host) {
        if (!isRecovering() && isConnected(host.id)) {
            host.untoldGroups.addInt(PeerMessage.ALL_GROUPS);
        }
    }

    public PeerGroups peerGroups() {
        return peerGroups;
    }

    Bulletins bulletins() {
        return bulletins;
    }

    public GroupNotices notices() {
        return notices;
    }

    /** Only the first loop has these messages. */
    public PlacementMessages placement() {
        return placement;
    }

    /** Returns whether another host is connected, and none of its loops has fallen silent. */
    public boolean hears(final int hostId) {
        final PeerHost host = hostById.get(hostId);
        return host != null && !host.hasSilentLoop();
    }

    /** Tells the other hosts that a group has no running replica here, and whether it is dissolved. They answer if they know that it is. */
    public void onAbsent(final int groupId) {
        hosts.forEach(host -> host.untoldGroups.addInt(groupId));
    }

    PeerCodecs codecs() {
        return codecs;
    }

    /** Returns the last time at which this loop has checked the beats of the other hosts. Any thread may read the value. */
    AtomicLong watchedAtNs() {
        return watchedAtNs;
    }

    /** Returns the fewest ticks between two {@linkplain PeerReports reports} of one group. */
    int reportTicks() {
        return replicas.size() / Bulletins.REPORTS_PER_TICK;
    }

    /** Returns the links for a new replica. They begin when it {@linkplain Peers#listen listens}. */
    public ReplicaLinks newLinks(final int groupId) {
        return new ReplicaLinks(this, groupId, ++lastToken);
    }

    void add(final ReplicaLinks replica) {
        replicas.put(replica.groupId, replica);
        hosts.forEach(host -> host.untoldGroups.addInt(replica.groupId));
    }

    void remove(final ReplicaLinks replica) {
        if (replicas.remove(replica.groupId, replica)) {
            if (replica.awaitsElection) {
                candidates.remove(replica);
            }
            hosts.forEach(host -> host.untoldGroups.addInt(replica.groupId));
        }
    }

    // ---- From the transport

    @Override
    public void onPeerConnected(final int peerId) {
        onPeerDisconnected(peerId);
        final PeerHost host = new PeerHost(peerId);
        final boolean isStarting = isRecovering() || tickCount - recoveredAtTick <= electionTicks;
        host.awaitedTicks = isStarting && recoveredCount > LINKS_PER_TICK ? electionTicks : 0;
        hosts.add(host);
        hostById.put(peerId, host);
        replicas.forEachInt((groupId, replica) -> host.untoldGroups.addInt(groupId));
        notices.onConnected(host, loop);
        endNaming(host);
        addresses.onPeerConnected(peerId);
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        if (!hosts.remove(hostById.remove(peerId))) {
            return;
        }
        peerGroups.forget(peerId);
        for (final ReplicaLinks replica : List.copyOf(replicas.values())) {
            try {
                replica.end(peerId);
            } catch (final Throwable e) {
                onFailure.accept(e, replica.groupId);
            }
        }
    }

    @Override
    public void onPeerDown(final int peerId) {
        for (final ReplicaLinks replica : List.copyOf(replicas.values())) {
            try {
                replica.listener().onPeerDown(peerId);
            } catch (final Throwable e) {
                onFailure.accept(e, replica.groupId);
            }
        }
    }

    @Override
    public boolean onIntroduction(final Announcement announcement) {
        return addresses.onIntroduction(announcement);
    }

    @Override
    public void onPartReceived(final int from, final int templateId, final int groupId) {
        final ReplicaLinks replica = replicas.get(groupId);
        try {
            if (replica != null && tryHear(replica, from, templateId)) {
                replica.listener().onPartReceived(from, templateId);
            }
        } catch (final Throwable e) {
            onFailure.accept(e, groupId);
        }
    }

    @Override
    public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
        final ReplicaLinks replica = replicas.get(PeerMessage.groupId(buffer, offset, length));
        if (replica == null) {
            return onUnlinked(null, from, buffer, offset, length);
        }
        final int templateId = PeerMessage.templateId(buffer, offset);
        try {
            final boolean isLinked = templateId != LinkDecoder.TEMPLATE_ID
                    && templateId != AnnouncementDecoder.TEMPLATE_ID
                    && templateId != LeaseLimitDecoder.TEMPLATE_ID
                    && !GroupNotices.isNotice(templateId)
                    && tryHear(replica, from, templateId);
            if (isLinked && templateId == VoteRequestDecoder.TEMPLATE_ID && awaitsReport(replica)) {
                return true;
            }
            return isLinked
                    ? replica.listener().onFrame(from, buffer, offset, length)
                    : onUnlinked(replica, from, buffer, offset, length);
        } catch (final Throwable e) {
            onFailure.accept(e, replica.groupId);
            return true;
        }
    }

    /**
     * Returns whether a replica must stay out of elections. Its disk may be an old copy, which it learns from the reports of the others. The
     * core waits one election timeout for them, but many links take longer to open. So that wait counts from the last of these links.
     */
    boolean awaitsReport(final ReplicaLinks replica) {
        for (int i = 0; i < hosts.size() && replica.token <= lastRecoveredToken; i++) {
            final PeerHost host = hosts.get(i);
            final ReplicaLinks.Link link = replica.find(host.id);
            if (host.awaitedTicks > 0
                    && (link == null ? !host.absentGroups.contains(replica.groupId) : !link.hasHeardReport)) {
                return true;
            }
        }
        return false;
    }

    private boolean isRecovering() {
        return lastRecoveredToken == Long.MAX_VALUE;
    }

    private void noteLinking(final PeerHost host, final @Nullable ReplicaLinks replica) {
        if (replica != null && replica.token <= lastRecoveredToken) {
            host.prolongWait(electionTicks);
        }
    }

    private boolean tryHear(final ReplicaLinks replica, final int from, final int templateId) {
        final ReplicaLinks.Link link = replica.find(from);
        if (link == null || !link.isOpen) {
            return false;
        }
        if (link.pulse != null) {
            link.pulse.onHeard();
        }
        if (templateId == IndexReportDecoder.TEMPLATE_ID && !link.hasHeardReport) {
            link.hasHeardReport = true;
            noteLinking(link.host, replica);
        }
        return true;
    }

    /** Handles a message that does not pass through an open link. */
    private boolean onUnlinked(
            final @Nullable ReplicaLinks replica,
            final int from,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final PeerHost host = hostById.get(from);
        final int block = offset + PeerMessage.BLOCK_OFFSET;
        String fault = MessageCheck.checkHead(buffer, offset, length, codecs.check.checksumOf(from));
        if (fault == null && host != null) {
            final int templateId = PeerMessage.templateId(buffer, offset);
            if (templateId == LogOriginDecoder.TEMPLATE_ID && replica != null) {
                notices.onOrigin(from, codecs.logOriginIn.wrap(buffer, block, LogOriginDecoder.BLOCK_LENGTH, 0));
            }
            switch (templateId) {
                case HostBeatDecoder.TEMPLATE_ID ->
                    fault = onBeat(
                            host,
                            codecs.hostBeatIn
                                    .wrap(buffer, block, HostBeatDecoder.BLOCK_LENGTH, 0)
                                    .loop());
                case LinkDecoder.TEMPLATE_ID ->
                    fault = onLink(host, replica, codecs.linkIn.wrap(buffer, block, LinkDecoder.BLOCK_LENGTH, 0));
                case InvitationDecoder.TEMPLATE_ID -> fault = notices.onInvitation(buffer, block);
                case DissolvedDecoder.TEMPLATE_ID -> notices.onDissolved(buffer, block);
                case PlacementCallDecoder.TEMPLATE_ID -> fault = placement.onMessage(from, buffer, offset, length);
                case LeaseLimitDecoder.TEMPLATE_ID -> fault = LeaseLimits.onMessage(addresses, from, buffer, block);
                case AnnouncementDecoder.TEMPLATE_ID ->
                    fault = PeerDispatcher.onAnnouncement(codecs, addresses, buffer, block);
                default -> {
                    return host.hasGroups()
                            || PeerMessage.groupId(buffer, offset, length) != 0
                            || onNodeMessage(host, replica, buffer, offset, length);
                }
            }
        }
        return fault == null || MessageCheck.reject(from, fault, length, counters);
    }

    private static @Nullable String onBeat(final PeerHost host, final int peerLoop) {
        if (peerLoop < 0 || peerLoop >= MAX_LOOPS) {
            return "number out of range";
        }
        host.pulse(peerLoop).onHeard();
        return null;
    }

    private @Nullable String onLink(
            final PeerHost host, final @Nullable ReplicaLinks replica, final LinkDecoder message) {
        final String fault = onBeat(host, message.loop());
        if (fault == null) {
            notePresence(host, message);
        }
        if (fault == null && replica != null) {
            if (message.senderToken() == 0) {
                replica.end(host.id);
                if (host.awaitedTicks > 0) {
                    host.absentGroups.add(replica.groupId);
                }
            } else {
                replica.onLink(host, host.pulse(message.loop()), message.senderToken(), message.receiverToken());
            }
        } else if (fault == null
                && (message.receiverToken() == AWAITED || !notices.tryTellFate(host.id, message.groupId()))) {
            host.untoldGroups.addInt(message.groupId());
        }
        return fault;
    }

    private void notePresence(final PeerHost host, final LinkDecoder message) {
        if (message.groupId() < 0) {
            host.pulse(message.loop()).hasNamedAll = true;
        } else {
            final boolean isRunning = message.senderToken() != 0;
            peerGroups.set(host.id, message.groupId(), isRunning || message.receiverToken() == STOPPED, isRunning);
        }
        peerGroups.update(host);
    }

    /**
     * Links group 0 with a {@code RaftNode}, so that a cluster can turn into hosts node by node. Such a peer sends its origin and report only
     * at the start of a connection. If the replica has missed them, the result is false, and the peer connects again.
     */
    private boolean onNodeMessage(
            final PeerHost host,
            final @Nullable ReplicaLinks replica,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final boolean isFirst = !host.hasSpoken;
        host.hasSpoken = true;
        if (replica == null || !isFirst) {
            return replica == null;
        }
        peerGroups.set(host.id, replica.groupId, false, true);
        replica.onLink(host, null, 0, replica.token);
        return replica.listener().onFrame(host.id, buffer, offset, length);
    }

    // ---- From the loop

    @Override
    public int doWork(final long nowNs) {
        int work = transport().doWork(nowNs);
        if (nowNs - tickAtNs >= tickNs) {
            final long elapsedNs = (nowNs - tickAtNs) / tickNs * tickNs;
            tickAtNs += elapsedNs;
            // After a pause of this loop, the beats of the others may still be unread.
            tick(Math.min(elapsedNs, beatNs));
        }
        for (int i = 0; i < hosts.size(); i++) {
            work += giveTurns(hosts.get(i));
        }
        return work;
    }

    private void tick(final long elapsedNs) {
        watchedAtNs.setRelease(tickAtNs);
        tickCount++;
        electionsLeft = ELECTIONS_PER_TICK;
        while (electionsLeft > 0 && !candidates.isEmpty()) {
            final ReplicaLinks replica = candidates.remove();
            replica.awaitsElection = false;
            if (replica.listener().isCandidate()) {
                electionsLeft--;
                replica.mayCampaign = true;
                replica.listener().onTurn();
            }
        }
        notices.tick(elapsedNs, hosts);
        bulletins.tick((int) (elapsedNs / tickNs));
        sinceBeatNs += elapsedNs;
        final boolean isBeatDue = sinceBeatNs >= beatNs;
        sinceBeatNs %= beatNs;
        for (int i = hosts.size() - 1; i >= 0; i--) {
            final PeerHost host = hosts.get(i);
            if (!isRecovering()) {
                host.shortenWait();
            }
            if (isBeatDue) {
                codecs.hostBeatOut
                        .wrap(
                                codecs.sender.begin(
                                        PeerMessage.ALL_GROUPS,
                                        HostBeatEncoder.TEMPLATE_ID,
                                        HostBeatEncoder.BLOCK_LENGTH),
                                PeerMessage.BLOCK_OFFSET)
                        .loop(loop);
                codecs.sender.send(this, host.id);
            }
            if (host.age(elapsedNs, silenceNs)) {
                peerGroups.update(host);
                wakeLinked(host);
            }
            for (long left = LINKS_PER_TICK * (elapsedNs / tickNs);
                    left > 0 && !host.untoldGroups.isEmpty() && tryTell(host, host.untoldGroups.peekInt());
                    left--) {
                noteLinking(host, replicas.get(host.untoldGroups.pollInt()));
            }
        }
    }

    private void wakeLinked(final PeerHost host) {
        for (final ReplicaLinks replica : replicas.values()) {
            if (replica.find(host.id) != null) {
                replica.listener().onNews();
            }
        }
    }

    /** Sends the current {@code Link} message of a group, unless the peer needs none. Returns false if the queue is full. */
    boolean tryTell(final PeerHost host, final int groupId) {
        final ReplicaLinks replica = replicas.get(groupId);
        final ReplicaLinks.Link link = replica == null ? null : replica.find(host.id);
        if (link != null && link.isTold) {
            return true;
        }
        if (replica != null) {
            replica.checkMember(host.id);
        } else if (!notices.tryTellFate(host.id, groupId)) {
            return false;
        }
        codecs.linkOut
                .wrap(
                        codecs.sender.begin(groupId, LinkEncoder.TEMPLATE_ID, LinkEncoder.BLOCK_LENGTH),
                        PeerMessage.BLOCK_OFFSET)
                .loop(loop)
                .senderToken(replica == null ? 0 : replica.token)
                .receiverToken(link != null ? link.peerToken : withoutLink(host, replica, groupId));
        final boolean isSent = codecs.sender.send(this, host.id);
        if (link != null) {
            link.isTold = isSent;
        }
        return isSent;
    }

    private long withoutLink(final PeerHost host, final @Nullable ReplicaLinks replica, final int groupId) {
        if (replica == null) {
            return notices.isListed(groupId) ? STOPPED : 0;
        }
        return host.awaitedTicks > 0 ? AWAITED : 0;
    }

    /** Only the start of an election needs the budget. The core repeats a refused request in its next turn. */
    boolean admitsVoteRequest(final ReplicaLinks replica, final DirectBuffer message, final int offset) {
        voteRequest.wrap(message, offset + PeerMessage.BLOCK_OFFSET, VoteRequestDecoder.BLOCK_LENGTH, 0);
        final boolean mustWait = awaitsReport(replica);
        replica.mayCampaign &= !mustWait;
        if (!voteRequest.flags().preVote() || replica.mayCampaign) {
            return true;
        }
        if (electionsLeft > 0 && !mustWait) {
            electionsLeft--;
            replica.mayCampaign = true;
        } else if (!replica.awaitsElection) {
            replica.awaitsElection = true;
            // If all hosts served their groups in the same order, they would split the votes of each group.
            // A group goes first only once per term, or groups without a majority would keep all others waiting.
            if (replica.wentFirstInTerm != voteRequest.term()
                    && replica.listener().isChosen()) {
                replica.wentFirstInTerm = voteRequest.term();
                candidates.addFirst(replica);
            } else {
                candidates.addLast(replica);
            }
        }
        return replica.mayCampaign;
    }

    private int giveTurns(final PeerHost host) {
        int count = 0;
        for (;
                count < TURNS_PER_CYCLE
                        && !host.waitingGroups.isEmpty()
                        && queuedBytes(host.id) < PeerHost.SHORT_QUEUE_BYTES;
                count++) {
            final ReplicaLinks replica = replicas.get(host.waitingGroups.pollInt());
            final ReplicaLinks.Link link = replica == null ? null : replica.find(host.id);
            if (replica != null && link != null) {
                link.isWaiting = false;
                link.hasTurn = true;
                replica.listener().onTurn();
            }
        }
        return count;
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        return transport().offer(peerId, message, offset, length, body);
    }

    @Override
    public void flush() {
        transport().flush();
    }

    @Override
    public int queuedBytes(final int peerId) {
        return transport().queuedBytes(peerId);
    }

    @Override
    public int version(final int peerId) {
        return transport().version(peerId);
    }

    @Override
    public void setPeers(final Collection<PeerAddress> peers) {
        transport().setPeers(peers);
        for (final PeerHost host : List.copyOf(hosts)) {
            if (!isConnected(host.id)) {
                onPeerDisconnected(host.id);
            }
        }
    }

    @Override
    public void introduce(final Announcement own) {
        transport().introduce(own);
    }

    @Override
    public void close() {
        transport().close();
    }

    private Transport transport() {
        return Objects.requireNonNull(transport, "not connected");
    }
}
