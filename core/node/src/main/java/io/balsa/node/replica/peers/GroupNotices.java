package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.DissolvedDecoder;
import io.balsa.codec.sbe.peer.DissolvedEncoder;
import io.balsa.codec.sbe.peer.InvitationDecoder;
import io.balsa.codec.sbe.peer.InvitationEncoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.LogOriginEncoder;
import io.balsa.codec.sbe.peer.PlacementCallDecoder;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.Origin;
import io.balsa.network.PeerMessage;
import io.balsa.network.Transport;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the two messages that create or delete a replica on another host: an {@link Invitation}, and the notice that a group
 * is <em>dissolved</em>, which means removed from all hosts for good. A host without a replica also passes on the origin of a
 * restored group, which stops the replicas that this group has replaced.
 *
 * <p>Threading: the loop.
 */
public final class GroupNotices {
    /** The groups of this host. */
    public interface Handler {
        void onInvitation(Invitation invitation);

        /** Asks a member to found its replica of a group that has neither a parent nor a leader. */
        void callFellow(int hostId, Invitation invitation);

        /** Adds the earlier splits that this host knows to an invitation. The future completes on the loop of the group. */
        CompletableFuture<Invitation> withLineage(Invitation invitation);

        /** Returns the groups of a loop whose replicas have failed. They have no links, but may be dissolved. */
        int[] failedIds(int loop);

        /** Returns whether this host has a replica of the group, even one that does not run. */
        boolean isListed(int groupId);

        /** @param origin number of the origin of the group's log, 0 if it had none */
        void onDissolved(int groupId, long origin);

        /** Returns the committed origin of this host's replica or tombstone, or {@link Origin#NONE}. */
        Origin committedOrigin(int groupId);

        /** Returns the origin in the tombstone of a restored group, or {@link Origin#NONE}. */
        Origin restoredOrigin(int groupId);

        /** Returns that number if the group is dissolved. */
        OptionalLong dissolvedOrigin(int groupId);
    }

    private static final int INVITERS_PER_TICK = 64;

    /** The replicas that a member may lack, in the order of their next invitation. */
    private final Queue<ReplicaLinks> inviters = new ArrayDeque<>();

    private final Transport transport;
    private final MessageSender sender;
    private final long pauseNs;

    private @Nullable Handler handler;
    private long nowNs;

    /** @param pauseNs time before each invitation. A member that applies the split meanwhile needs none */
    GroupNotices(final Transport transport, final MessageSender sender, final long pauseNs) {
        this.transport = transport;
        this.sender = sender;
        this.pauseNs = pauseNs;
    }

    public void connect(final Handler groups) {
        handler = groups;
    }

    /** Returns whether a message is for the host, and needs no link. */
    static boolean isNotice(final int templateId) {
        return templateId == InvitationDecoder.TEMPLATE_ID
                || templateId == DissolvedDecoder.TEMPLATE_ID
                || templateId == PlacementCallDecoder.TEMPLATE_ID;
    }

    /** Lets a replica invite its members after a pause, and again until all connected ones have its state. */
    void watch(final ReplicaLinks replica) {
        if (replica.invitesAtNs == 0) {
            replica.invitesAtNs = nowNs + pauseNs;
            inviters.add(replica);
        }
    }

    void tick(final long elapsedNs, final List<PeerHost> hosts) {
        nowNs += elapsedNs;
        for (int left = INVITERS_PER_TICK;
                left > 0 && !inviters.isEmpty() && inviters.element().invitesAtNs <= nowNs;
                left--) {
            final ReplicaLinks replica = inviters.remove();
            replica.invitesAtNs = 0;
            for (int i = 0; i < hosts.size(); i++) {
                final Invitation invitation = replica.invitationFor(hosts.get(i).id);
                if (invitation != null && handler != null) {
                    final int peerId = hosts.get(i).id;
                    if (invitation.lineage().isEmpty() && !invitation.isFromLeader()) {
                        handler.callFellow(peerId, invitation);
                    } else {
                        final CompletableFuture<Void> unused =
                                handler.withLineage(invitation).thenAccept(whole -> send(peerId, whole));
                    }
                    watch(replica);
                }
            }
        }
    }

    private void send(final int peerId, final Invitation invitation) {
        final InvitationEncoder message = new InvitationEncoder()
                .wrap(
                        sender.begin(
                                invitation.groupId(), InvitationEncoder.TEMPLATE_ID, InvitationEncoder.BLOCK_LENGTH),
                        PeerMessage.BLOCK_OFFSET)
                .leads(invitation.isFromLeader() ? 1 : 0)
                .origin(invitation.origin());
        for (int i = 0; i < Invitation.MAX_LINEAGE; i++) {
            final Descent split =
                    i < invitation.lineage().size() ? invitation.lineage().get(i) : new Descent(0, 0);
            message.parentIds(i, split.parentId()).indexes(i, split.index());
        }
        final int[] ids = Arrays.copyOf(invitation.firstMembers().voters(), InvitationEncoder.firstMembersLength());
        for (int i = 0; i < ids.length; i++) {
            message.firstMembers(i, ids[i]);
        }
        sender.send(transport, peerId);
    }

    void onConnected(final PeerHost host, final int loop) {
        if (handler != null) {
            IntStream.of(handler.failedIds(loop)).forEach(host.untoldGroups::addInt);
        }
    }

    boolean isListed(final int groupId) {
        return handler != null && handler.isListed(groupId);
    }

    /** Tells a peer what has become of a group that has no running replica here. Returns false if the queue is full. */
    boolean tryTellFate(final int peerId, final int groupId) {
        return tryTellDissolved(peerId, groupId) && tryTellRestored(peerId, groupId);
    }

    private boolean tryTellRestored(final int peerId, final int groupId) {
        final Origin origin = handler == null || groupId < 0 ? Origin.NONE : handler.restoredOrigin(groupId);
        if (!origin.isKnown() || !transport.isConnected(peerId)) {
            return true;
        }
        OriginTransport.encode(new LogOriginEncoder(), sender, groupId, origin, 0, true);
        return sender.send(transport, peerId);
    }

    /** Handles an origin that a running replica gets outside a link. Throws if a restore has replaced the replica. */
    void onOrigin(final int from, final LogOriginDecoder message) {
        final Origin origin = new Origin(message.origin(), message.index(), message.originTerm());
        if (handler != null
                && message.flags().committed()
                && origin.replaces(handler.committedOrigin(message.groupId()))) {
            throw new ReplacedByRestore(from);
        }
    }

    private boolean tryTellDissolved(final int peerId, final int groupId) {
        final OptionalLong origin =
                handler == null || groupId < 0 ? OptionalLong.empty() : handler.dissolvedOrigin(groupId);
        if (origin.isEmpty() || !transport.isConnected(peerId)) {
            return true;
        }
        new DissolvedEncoder()
                .wrap(
                        sender.begin(groupId, DissolvedEncoder.TEMPLATE_ID, DissolvedEncoder.BLOCK_LENGTH),
                        PeerMessage.BLOCK_OFFSET)
                .origin(origin.getAsLong());
        return sender.send(transport, peerId);
    }

    /** Returns what is wrong with the message, or null. */
    @Nullable
    String onInvitation(final DirectBuffer buffer, final int block) {
        final InvitationDecoder message =
                new InvitationDecoder().wrap(buffer, block, InvitationDecoder.BLOCK_LENGTH, 0);
        final int[] ids = IntStream.range(0, InvitationDecoder.firstMembersLength())
                .map(message::firstMembers)
                .filter(id -> id > 0)
                .distinct()
                .toArray();
        final List<Descent> lineage = IntStream.range(0, Invitation.MAX_LINEAGE)
                .mapToObj(i -> new Descent(message.parentIds(i), message.indexes(i)))
                .takeWhile(split -> !PeerMessage.isOutOfRange(message.groupId(), split.parentId(), split.index() - 1))
                .toList();
        if (ids.length == 0 || message.groupId() < 0 || (lineage.isEmpty() && message.indexes(0) != 0)) {
            return "number out of range";
        }
        if (handler != null) {
            handler.onInvitation(new Invitation(
                    message.groupId(), message.origin(), lineage, Membership.ofVoters(ids), message.leads() != 0));
        }
        return null;
    }

    void onDissolved(final DirectBuffer buffer, final int block) {
        final DissolvedDecoder message = new DissolvedDecoder().wrap(buffer, block, DissolvedDecoder.BLOCK_LENGTH, 0);
        if (handler != null) {
            handler.onDissolved(message.groupId(), message.origin());
        }
    }
}
