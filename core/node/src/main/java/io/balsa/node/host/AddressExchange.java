package io.balsa.node.host;

import io.balsa.apply.WrongRoleException;
import io.balsa.consensus.membership.Membership;
import io.balsa.gateway.port.ClientPort;
import io.balsa.network.Announcement;
import io.balsa.network.Transport;
import io.balsa.node.Member;
import io.balsa.node.MemberSettings;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.Replica;
import io.balsa.node.replica.members.Addresses;
import io.balsa.node.replica.peers.AnnouncementHandler;
import io.balsa.node.replica.peers.AnnouncementPublisher;
import io.balsa.node.replica.peers.LeaseLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the {@link AddressBook} among the members, and decides which nodes this node stays connected to. These nodes are its peers.
 *
 * <p>Peers are the nodes in the membership of any group, those in the settings, and guests. A node becomes a <em>guest</em> in any of three
 * ways: it introduces itself, another node lists it as a member, or it is removed from the membership. For example, a guest may be waiting
 * to be added. It may also be a leader that joined while this node was down. A guest stays a peer until it has been disconnected for
 * {@value #GUEST_MS} ms.
 *
 * <p>This node sends all announcements to a peer when the peer connects, and again whenever the announcements or the membership change.
 * A host with many groups then sends only the differences. Otherwise one new host would cost a hundred hosts a million messages.
 *
 * <p>Threading: the consensus duty cycle, except for {@link #members} and {@link #nodeIds}. Allocates memory only for changes.
 */
public final class AddressExchange implements Addresses, AnnouncementHandler {
    /** Starts the label that names the request of a join. It sorts before a URL, so the label of an etcd member replaces it. */
    private static final String JOIN_LABEL = AddressBook.LABEL + "#join-";

    static final int GUEST_MS = 10_000;

    /**
     * Minimum time between two announcements that correct the address of this node. Without this pause, two processes with the same node id
     * would overwrite each other's address as fast as they can.
     */
    private static final int RIVAL_MS = 1_000;

    private static final int UNTOLD = -1;

    private static final class Peer {
        private final int nodeId;
        /** Value of {@link AddressBook#changeCount} when the announcements were last sent on the current connection. */
        private int toldChange = UNTOLD;

        /** What a host with many groups has passed on over the current connection. */
        private List<Announcement> told = List.of();

        private boolean isGuest;
        private int disconnectedTicks;

        Peer(final int nodeId) {
            this.nodeId = nodeId;
        }
    }

    private record Ports(Transport transport, AnnouncementPublisher publisher, ClientPort clients) {}

    private final NodeConfig config;
    private final AddressFile file;
    private final Roster.Counts groups;
    private final boolean hasGroups;
    private final AddressBook book;
    private final LeaseLimits leaseLimits;
    private final int guestTicks;
    private final int rivalTicks;
    private final List<Peer> peers = new ArrayList<>();

    private @Nullable Ports ports;
    private Roster roster;
    private boolean hasNewGuest;
    /** The hosts that were drained and stopped. All other hosts are regular peers, whether or not they share a group. */
    private Set<Integer> forgotten = Set.of();

    private int storedChange;
    private int ticksSinceRival;
    private @Nullable Announcement reportedRival;
    private volatile List<Member> known;
    private volatile int[] nodeIds = {};
    private volatile int[] addressedIds = {};
    private volatile Map<Integer, String> labels = Map.of();
    private final Queue<Announcement> newLabels = new ConcurrentLinkedQueue<>();

    AddressExchange(final NodeConfig config, final AddressFile file, final boolean hasGroups) {
        this.config = config;
        this.file = file;
        this.hasGroups = hasGroups;
        leaseLimits = new LeaseLimits(PartSettings.timing(config).leaseNs(), config.getInt(NodeSetting.ELECTION_TICKS));
        groups = new Roster.Counts(config.nodeId());
        guestTicks = GUEST_MS / config.getInt(NodeSetting.TICK_MS);
        rivalTicks = RIVAL_MS / config.getInt(NodeSetting.TICK_MS);
        ticksSinceRival = rivalTicks;
        roster = groups.get();
        book = new AddressBook(config, file.read(), nodeId -> peer(nodeId) != null || isRegular(nodeId));
        known = config.members();
    }

    /** Sets the transport and the client port, to which this class passes the addresses. Called before the first duty cycle. */
    public void connect(final Transport transport, final ClientPort clients) {
        ports = new Ports(transport, new AnnouncementPublisher(transport, Replica.GROUP_ID), clients);
        update();
    }

    /** Returns the addresses of this node and its peers, sorted by id. Any thread may call this. */
    public List<Member> members() {
        return known;
    }

    @Override
    public List<Known> known() {
        return known.stream()
                .map(member -> new Known(member.nodeId(), member.toString(), MemberSettings.isWildcard(member)))
                .toList();
    }

    @Override
    public int[] nodeIds() {
        return nodeIds;
    }

    /** Returns the sorted ids of all nodes whose address is known, including those that are no peers now. Any thread may call this. */
    public int[] addressedIds() {
        return addressedIds;
    }

    /** Hides hosts from the clients, once they are members of no group. */
    public void forget(final Set<Integer> hostIds) {
        forgotten = hostIds;
        update();
    }

    public boolean isForgotten(final int hostId) {
        return forgotten.contains(hostId) && !roster.contains(hostId);
    }

    public Stream<Member> forgottenHosts() {
        return book.nodeIds().filter(this::isForgotten).mapToObj(book::find).filter(Objects::nonNull);
    }

    /** Attaches a text to a learner until it announces its address. All members store the text. Any thread may call this. */
    public void label(final int nodeId, final String text) {
        newLabels.add(new Announcement(nodeId, Announcement.FROM_SETTINGS, AddressBook.LABEL + text));
    }

    /** Returns the labels by node id. A new label appears with the next tick. Any thread may call this. */
    public Map<Integer, String> labels() {
        return labels;
    }

    @Override
    public void onMembership(final @Nullable Membership before, final @Nullable Membership now) {
        groups.replace(before, now);
    }

    @Override
    public boolean hasGroups() {
        return hasGroups;
    }

    @Override
    public int highestId() {
        return book.nodeIds().max().orElse(0);
    }

    @Override
    public void reserve(final int nodeId, final long requestId) {
        final String text = requestId == 0 ? AddressBook.UNKNOWN : JOIN_LABEL + Long.toHexString(requestId);
        book.merge(new Announcement(nodeId, Announcement.FROM_SETTINGS, text));
        if (ports != null) {
            update();
        }
    }

    @Override
    public int reservedBy(final long requestId) {
        return book.announcements().stream()
                .filter(each -> each.address().equals(JOIN_LABEL + Long.toHexString(requestId)))
                .mapToInt(Announcement::nodeId)
                .findAny()
                .orElse(0);
    }

    public void tick() {
        final Ports open = Objects.requireNonNull(ports);
        answerRival();
        leaseLimits.tick();
        while (!newLabels.isEmpty()) {
            book.merge(newLabels.remove());
        }
        boolean isChanged = hasNewGuest || !groups.get().equals(roster) || book.changeCount() != storedChange;
        List<Announcement> toPassOn = null;
        for (int i = peers.size() - 1; i >= 0; i--) {
            final Peer peer = peers.get(i);
            final boolean isConnected = open.transport().isConnected(peer.nodeId);
            if (isConnected && peer.toldChange != book.changeCount()) {
                toPassOn = toPassOn == null
                        ? book.toPassOn(id -> hasGroups ? !isForgotten(id) : roster.contains(id))
                        : toPassOn;
                tell(open.publisher(), peer, toPassOn);
            }
            peer.disconnectedTicks = peer.isGuest && !isConnected ? peer.disconnectedTicks + 1 : 0;
            if (peer.disconnectedTicks > guestTicks) {
                peers.remove(i);
                isChanged = true;
            }
        }
        if (isChanged) {
            update();
        }
    }

    private void tell(final AnnouncementPublisher publisher, final Peer peer, final List<Announcement> all) {
        final Set<Announcement> told = new HashSet<>(peer.told);
        if (all.stream()
                .filter(each -> !told.contains(each))
                .allMatch(announcement -> publisher.send(peer.nodeId, announcement))) {
            peer.toldChange = book.changeCount();
            peer.told = hasGroups ? all : List.of();
        }
    }

    private void answerRival() {
        if (ticksSinceRival < rivalTicks) {
            ticksSinceRival++;
            return;
        }
        final Announcement rival = book.answerRival();
        if (rival != null) {
            if (book.own() == null && !MemberSettings.isWildcard(config.self())) {
                // Another data directory has announced that address. Two nodes with one id could vote twice in a term.
                throw new WrongRoleException("this node id has moved to another address: nodeId=" + config.nodeId()
                        + ", own=" + config.self().address() + ", known=" + rival.address()
                        + "; if another machine has replaced this one, do not start this node again."
                        + " Otherwise put the address of this node in the setting advertise");
            }
            ticksSinceRival = 0;
            if (reportedRival == null || !reportedRival.address().equals(rival.address())) {
                NodeEvents.otherAddressAnnounced(
                        config.nodeId(), config.self().address(), rival.address(), book.own() != null);
            }
            reportedRival = rival;
        }
    }

    /** Passes the current peers and addresses to all parts that need them. */
    private void update() {
        final Ports open = Objects.requireNonNull(ports);
        hasNewGuest = false;
        if (!groups.get().equals(roster)) {
            roster = groups.get();
            peers.forEach(peer -> peer.toldChange = UNTOLD);
        }
        roster.learners().forEach(book::reserve);
        book.nodeIds().filter(this::isRegular).forEach(this::admit);
        peers.forEach(peer -> peer.isGuest = !isRegular(peer.nodeId));
        final List<Member> before = known;
        final List<Member> now = book.nodeIds()
                .filter(nodeId -> nodeId == config.nodeId() || peer(nodeId) != null)
                .mapToObj(book::find)
                .filter(Objects::nonNull)
                .toList();
        now.stream()
                .filter(member -> !before.contains(member))
                .forEach(member -> NodeEvents.addressLearned(config.nodeId(), member.toString()));
        known = now;
        labels = book.announcements().stream()
                .filter(each -> AddressBook.isLabel(each) && !each.address().startsWith(JOIN_LABEL))
                .collect(Collectors.toMap(
                        Announcement::nodeId, each -> each.address().substring(AddressBook.LABEL.length())));
        nodeIds = now.stream().mapToInt(Member::nodeId).toArray();
        addressedIds =
                book.nodeIds().filter(nodeId -> book.find(nodeId) != null).toArray();
        open.transport().setPeers(now.stream().map(MemberSettings::peerAddress).toList());
        final Announcement own = book.own();
        if (own != null && own.address().equals(config.self().address())) {
            open.transport().introduce(own);
        }
        open.clients().setMembers(clientAddresses(now), nodeId -> hasGroups || roster.contains(nodeId));
        if (storedChange != book.changeCount()) {
            storedChange = book.changeCount();
            file.write(book.announcements());
        }
    }

    /** Returns the addresses by node id, with an empty text for a member whose address is not known. */
    private Map<Integer, String> clientAddresses(final List<Member> nodes) {
        final Map<Integer, String> addresses = new HashMap<>();
        roster.members().forEach(nodeId -> addresses.put(nodeId, ""));
        nodes.forEach(node -> addresses.put(node.nodeId(), node.clientAddress()));
        addresses.keySet().removeIf(this::isForgotten);
        return addresses;
    }

    /**
     * Returns whether a node is a regular peer, as opposed to a guest. While this node waits to be added, it does not know the current
     * membership. All nodes in the address book are then regular peers, because each of them may be the leader.
     */
    private boolean isRegular(final int nodeId) {
        return roster.contains(nodeId)
                || MemberSettings.find(config.members(), nodeId) != null
                || (hasGroups ? !forgotten.contains(nodeId) : roster.isWaiting());
    }

    private void admit(final int nodeId) {
        final Peer peer = peer(nodeId);
        if (peer != null) {
            peer.disconnectedTicks = 0;
        } else if (nodeId != config.nodeId()) {
            peers.add(new Peer(nodeId));
        }
    }

    private @Nullable Peer peer(final int nodeId) {
        for (int i = 0; i < peers.size(); i++) {
            if (peers.get(i).nodeId == nodeId) {
                return peers.get(i);
            }
        }
        return null;
    }

    @Override
    public LeaseLimits leaseLimits() {
        return leaseLimits;
    }

    @Override
    public void onLeaseLimit(final int peerId, final long leaseNs) {
        leaseLimits.onReport(peerId, leaseNs);
    }

    @Override
    public void onPeerConnected(final int peerId) {
        Objects.requireNonNull(ports)
                .publisher()
                .sendLeaseLimit(peerId, PartSettings.timing(config).leaseNs());
        final Peer peer = peer(peerId);
        if (peer != null) {
            peer.toldChange = UNTOLD;
            peer.told = List.of();
        }
    }

    @Override
    public boolean onAnnouncement(final Announcement announcement) {
        final int nodeId = announcement.nodeId();
        final boolean isSilent = announcement.generation() == Announcement.FROM_SETTINGS;
        if (AddressBook.memberOf(announcement) == null) {
            final boolean isReserved = AddressBook.isLabel(announcement)
                    || (isSilent && announcement.address().equals(AddressBook.UNKNOWN));
            if (isReserved) {
                book.merge(announcement);
            }
            return isReserved;
        }
        book.merge(announcement);
        // A member that announces no address never connects to introduce itself. Accept it as a guest peer anyway: it
        // may be the leader, and this node must learn the membership from the leader.
        if (isSilent && nodeId != config.nodeId() && peer(nodeId) == null && book.find(nodeId) != null) {
            admit(nodeId);
            hasNewGuest = true;
        }
        return true;
    }

    /** Makes the sender a peer at once, because its handshake (Hello) may follow immediately. */
    @Override
    public boolean onIntroduction(final Announcement announcement) {
        final int nodeId = announcement.nodeId();
        if (nodeId == config.nodeId() || AddressBook.memberOf(announcement) == null) {
            return false;
        }
        book.mergeFirstHand(announcement);
        if (book.find(nodeId) != null) {
            // After a restart, all peers introduce themselves at once, and mostly with addresses that are in use
            // already.
            final boolean isNew = peer(nodeId) == null || !known.contains(book.find(nodeId));
            admit(nodeId);
            if (isNew) {
                update();
            }
        }
        return true;
    }
}
