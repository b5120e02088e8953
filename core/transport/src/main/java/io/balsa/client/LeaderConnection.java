package io.balsa.client;

import io.balsa.client.connection.Welcome;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.link.MemberAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The connection to the leader. It follows the reports of the other nodes. If a follower knows no leader, the client stays connected to it
 * for a moment. The follower reports a new leader as soon as there is one.
 *
 * <p>Threading: one owner.
 */
final class LeaderConnection extends MemberConnection {
    private static final long LISTEN_NS = 50_000_000L;

    private boolean isSearching;
    private boolean isTurnedAway;
    /** The last list of hosts. A host sends its own before it first denies a group. */
    private List<MemberAddress> listed = List.of();

    LeaderConnection(final ClientConfig config, final ClientWiring wiring, final Listener listener, final long nowNs) {
        super(config, config.members(), wiring, listener, nowNs);
    }

    /** Called when the node reports that it is no longer the leader. The node may soon report the new leader. */
    void onNotLeader() {
        if (isUp()) {
            listen(line.stretch(LISTEN_NS));
            listener.onLost();
        }
    }

    /** Returns whether the group was unknown, or a node had no room for this client, since the last leader was found. */
    boolean isTurnedAway() {
        return isTurnedAway;
    }

    @Override
    void onCrowded() {
        isTurnedAway = true;
    }

    /** Returns when the search began that ended in the last {@link UnknownGroupException}. */
    long unknownSinceNs() {
        return search.withoutGroupSinceNs();
    }

    @Override
    boolean accepts(final Welcome welcome) {
        final int leaderId = welcome.leaderId();
        if (leaderId != nodeId()) {
            problems()
                    .add(
                            node(),
                            "is not the leader, and knows " + (leaderId == 0 ? "no leader" : "leader " + leaderId)
                                    + (welcome.foundingReason().isEmpty() ? "" : ": " + welcome.foundingReason()));
            follow(addressOf(leaderId, welcome.leaderAddress()));
        }
        return leaderId == nodeId();
    }

    @Override
    void onLeaderChange(final int leaderId, final String leaderAddress) {
        onNotLeader();
        search.forgetHints();
        follow(leaderId == nodeId() ? node() : addressOf(leaderId, leaderAddress));
    }

    private @Nullable MemberAddress addressOf(final int leaderId, final String text) {
        return leaderId == 0 || text.isEmpty()
                ? null
                : wiring.scratch().addresses.address(text);
    }

    /** Connects to the leader that a node has reported, or waits until the node reports one. */
    private void follow(final @Nullable MemberAddress leader) {
        if (leader == null || line.isDown(leader)) {
            listen(line.awaitElection(LISTEN_NS, leader));
        } else if (search.onHint(leader, nowNs())) {
            leave();
        } else {
            listen(line.stretch(LISTEN_NS));
        }
    }

    @Override
    void onFound(final List<MemberAddress> otherMembers) {
        search.onMembers(node(), otherMembers);
        if (config.groupId() >= 0) {
            search.preferMembers(otherMembers);
        }
        isSearching = true;
        isTurnedAway = false;
        listener.onFound();
    }

    @Override
    void onMembersChanged(final List<MemberAddress> otherMembers) {
        if (config.groupId() >= 0) {
            listed = otherMembers;
            search.onHosts(otherMembers);
        } else {
            search.onMembers(node(), otherMembers);
        }
    }

    /** The search ends with the first answer to a request, not with the handshake, because the node may still disconnect after that. */
    @Override
    boolean onAnswer(final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        if (isSearching && isUp()) {
            isSearching = false;
            line.onSearchEnded();
            search.onFound();
        }
        return listener.onMessage(header, buffer, offset, length);
    }

    @Override
    void onWhereabouts(final String text) {
        search.onHosts(line.otherHosts());
        final List<MemberAddress> hosts = membersOf(text.substring(1));
        if (text.startsWith(ClientFrame.PRESENT_ON) && !hosts.isEmpty()) {
            search.onGroupPresent(hosts);
        } else if (text.startsWith(ClientFrame.POSSIBLY_ON)) {
            final Set<MemberAddress> absent = new HashSet<>(line.hostsOfNode(listed));
            hosts.forEach(absent::remove);
            search.onGroupAbsent(node(), absent);
        }
    }

    /** Until the first leader is found, a wrong cluster, version or port causes an exception. Later, the client just tries another node. */
    @Override
    void onRefused(final boolean isMismatch, final boolean isGroupUnknown, final String text) {
        if (isMismatch && found() == 0) {
            throw new ConnectionRefusedException("refused by " + address() + ": " + text);
        }
        // A request that arrives during a search must also wait for the next one. Both must end before it times out.
        final List<MemberAddress> silent =
                isGroupUnknown ? search.onGroupDenied(node(), askedNs(), config.requestTimeoutNs() / 4) : null;
        if (silent != null) {
            isTurnedAway = true;
            line.onSearchEnded();
            throw new UnknownGroupException((silent.isEmpty() ? "no host" : "no host that answers")
                    + " has the group: groupId=" + Math.max(0, config.groupId()) + ", hosts=" + search.members()
                    + (silent.isEmpty() ? "" : ", silent hosts=" + silent)
                    + (config.groupId() < 0
                            ? "; these hosts run many groups, so name one"
                            : "; check the id, or "
                                    + (silent.isEmpty() ? "create the group" : "start the silent hosts")));
        }
    }

    @Override
    void onMiss(final boolean hasListened) {
        if (hasListened) {
            search.forgetHints();
        }
        // The group may have moved to any host.
        search.onHosts(line.otherHosts());
    }

    @Override
    long pauseNs(final long usualNs, final boolean hasListened) {
        return line.pauseNs(usualNs, hasListened);
    }
}
