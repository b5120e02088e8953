package io.balsa.gateway;

import io.balsa.client.ConnectedSessions;
import io.balsa.gateway.port.ReplicaLoop;
import io.balsa.gateway.port.ServedGroup;
import io.balsa.gateway.port.SessionGuard;
import io.balsa.gateway.ring.IngressRing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What the gateway knows about a group: its leader, its channels, and which channel serves each session.
 *
 * <p>A channel may send commands only if this node has been the leader without interruption since the handshake. This rule keeps the
 * commands of a session in order. Without the rule, a node could reject one command after it has lost its leadership, become leader again,
 * and then accept a later command of the same channel.
 *
 * <p>Threading: the gateway's thread.
 */
final class GatewayGroup {
    private static final int CHANNELS_PER_TURN = 256;
    /** Each channel then gets a notice every two seconds, which is well within a default timeout. */
    private static final int MAX_TURNS = 8;

    private final List<GatewayChannel> channels = new ArrayList<>(0);
    private final IngressRing ingress;
    private final long lastEarlierChannelId;
    /** One channel with a session. It is not in the map, so a group with one client needs no map. */
    private @Nullable GatewayChannel firstAttached;

    private @Nullable Long2ObjectHashMap<GatewayChannel> channelBySession;
    private ServedGroup served;
    private int noticeTurn;
    private int leaderId;
    private boolean isLeader;
    private long leadershipVersion;
    private long lastOpenedSessionId;

    /** @param lastEarlierChannelId no channel has a higher id so far */
    GatewayGroup(final ServedGroup served, final long lastEarlierChannelId) {
        this.lastEarlierChannelId = lastEarlierChannelId;
        this.served = served;
        ingress = served.ingress();
    }

    ServedGroup served() {
        return served;
    }

    IngressRing ingress() {
        return ingress;
    }

    boolean isOnOtherLoop() {
        final ReplicaLoop loop = served.loop();
        return loop != null && !loop.runsPort();
    }

    void guardSessions(final SessionGuard guard) {
        served = new ServedGroup(
                served.groupId(), served.ingress(), served.status(), guard, served.isMember(), served.loop());
    }

    void onLeaderChanged(final int newLeaderId, final boolean isSelf) {
        leaderId = newLeaderId;
        isLeader = isSelf;
        leadershipVersion++;
    }

    /** Returns the id of the leader, 0 if unknown. */
    int leaderId() {
        return leaderId;
    }

    boolean isLeader() {
        return isLeader;
    }

    /** Returns whether a session is reported for the first time. A replica that applies its log again also reports sessions that are in use. */
    boolean noteOpened(final long channelId, final long sessionId) {
        final boolean isNew = channelId > lastEarlierChannelId && sessionId > lastOpenedSessionId;
        lastOpenedSessionId = Math.max(lastOpenedSessionId, sessionId);
        return isNew;
    }

    /** Returns whether this node is the leader and has been since the handshake of the channel. */
    boolean leads(final GatewayChannel channel) {
        return isLeader && channel.leadershipVersion == leadershipVersion;
    }

    void add(final GatewayChannel channel) {
        channel.group = this;
        channel.leadershipVersion = leadershipVersion;
        channel.indexInGroup = channels.size();
        channels.add(channel);
    }

    void remove(final GatewayChannel channel) {
        detach(channel);
        onReturnOrLoss(channel, GatewayChannel.NO_SESSION);
        channel.group = null;
        final GatewayChannel last = channels.remove(channels.size() - 1);
        if (last != channel) {
            last.indexInGroup = channel.indexInGroup;
            channels.set(last.indexInGroup, last);
        }
    }

    /** Records the session of a channel, when its client opens or closes that session. */
    void hold(final GatewayChannel channel, final long sessionId) {
        final ConnectedSessions connected = served.guard().connected();
        if (connected != null && sessionId != GatewayChannel.NO_SESSION) {
            connected.add(sessionId);
        }
        if (connected != null && channel.heldSessionId != GatewayChannel.NO_SESSION) {
            connected.remove(channel.heldSessionId);
        }
        channel.heldSessionId = sessionId;
    }

    /** Like {@link #hold}, when a client comes back to an open session, or leaves it open. */
    void onReturnOrLoss(final GatewayChannel channel, final long sessionId) {
        final ConnectedSessions connected = served.guard().connected();
        if (connected != null && channel.heldSessionId != sessionId) {
            hold(channel, sessionId);
            connected.onChange();
        }
    }

    /** Returns a copy, because a failed write to one channel closes others. */
    List<GatewayChannel> channels() {
        return List.copyOf(channels);
    }

    /**
     * Calls an action for each channel whose turn it is to get the notice of a backlog. A write to thousands of sockets would make one
     * cycle so long that a busy leader misses its heartbeats. A connection that is not being read gets each notice, because its pings get
     * no answer.
     *
     * <p>Allocates nothing. The action may end channels; another one may then be called twice.
     */
    void forEachChannelInTurn(final Consumer<GatewayChannel> action) {
        final int turnCount = Math.clamp(Math.ceilDiv(channels.size(), CHANNELS_PER_TURN), 1, MAX_TURNS);
        noticeTurn = (noticeTurn + 1) % turnCount;
        for (int index = channels.size() - 1; index >= 0; index = Math.min(index, channels.size()) - 1) {
            final GatewayChannel channel = channels.get(index);
            if (index % turnCount == noticeTurn || channel.connection().isReadPaused()) {
                action.accept(channel);
            }
        }
    }

    /**
     * Routes the replies of a session to a channel that has sent one of its commands, unless a newer channel has done so, too.
     *
     * <p>The client no longer uses the older of two channels, perhaps because this node did not read from it for a while. It sends all
     * unanswered commands again on the newer one. The commands left on the older channel would only be applied as duplicates, or too late.
     *
     * @return the older channel, which the caller must end; null if no other channel served the session
     */
    @Nullable
    GatewayChannel attach(final GatewayChannel channel, final long sessionId) {
        if (channel.sessionId == sessionId) {
            return null;
        }
        final GatewayChannel current = find(sessionId);
        if (current != null) {
            if (current.id() > channel.id()) {
                return channel;
            }
            detach(current);
        }
        detach(channel);
        channel.sessionId = sessionId;
        onReturnOrLoss(channel, sessionId);
        if (firstAttached == null) {
            firstAttached = channel;
            return current;
        }
        if (channelBySession == null) {
            channelBySession = new Long2ObjectHashMap<>();
        }
        channelBySession.put(sessionId, channel);
        return current;
    }

    @Nullable
    GatewayChannel find(final long sessionId) {
        if (firstAttached != null && firstAttached.sessionId == sessionId) {
            return firstAttached;
        }
        return channelBySession == null ? null : channelBySession.get(sessionId);
    }

    private void detach(final GatewayChannel channel) {
        if (firstAttached == channel) {
            firstAttached = null;
        } else if (channelBySession != null) {
            channelBySession.remove(channel.sessionId);
        }
        channel.sessionId = GatewayChannel.NO_SESSION;
    }
}
