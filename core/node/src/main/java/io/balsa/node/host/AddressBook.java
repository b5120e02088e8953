package io.balsa.node.host;

import io.balsa.network.Announcement;
import io.balsa.node.Member;
import io.balsa.node.MemberSettings;
import io.balsa.node.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the nodes of a cluster: those in the settings, and those that nodes have announced. An announced address takes
 * precedence over the settings.
 *
 * <p>Each node decides its own address. It announces the address with a generation number, and the highest generation wins. So all members
 * that have exchanged their announcements know the same addresses, regardless of the order of the messages.
 *
 * <p>A member that announces no address may be missing from the settings of a node that joined later. So members also forward the addresses
 * from their own settings, with the generation {@link Announcement#FROM_SETTINGS}. Such an address never replaces an address in the
 * receiver's own settings.
 *
 * <p>Announcements are not in the log, because a commit needs a connected majority. If most nodes have moved, they can connect only after
 * they know the new addresses. A wrong address does not endanger the data, because both sides of a connection check each other's ids.
 *
 * <p>Threading: one thread.
 */
final class AddressBook {
    /**
     * Maximum number of announcements. Up to this limit, the announcements of former members are kept, so that their ids are not reused.
     */
    static final int CAPACITY = 128;

    /** Placeholder address that marks a node id as used while the node's address is not known. Every real address replaces it. */
    static final String UNKNOWN = "";

    /** Starts a placeholder with a label. It sorts between {@link #UNKNOWN} and all real addresses, so it replaces only the former. */
    static final String LABEL = "!";

    private final NodeConfig config;
    private final IntPredicate isNeeded;
    private final NavigableMap<Integer, Announcement> announced = new TreeMap<>();
    /** The newest received announcement that states a wrong address for this node, null for none. */
    private @Nullable Announcement rival;

    private int changeCount;

    /**
     * Creates the address book of a node.
     *
     * @param stored announcements that the node stored before its last stop
     * @param isNeeded returns whether the announcement of a node must be kept
     */
    AddressBook(final NodeConfig config, final List<Announcement> stored, final IntPredicate isNeeded) {
        this.config = config;
        this.isNeeded = isNeeded;
        stored.forEach(announcement -> announced.put(announcement.nodeId(), announcement));
        // A node that has announced an address before must announce its current address, even if the setting
        // "advertise" is not set. Otherwise, the members would keep the old address.
        final Announcement own = own();
        if (own == null ? PartSettings.isAdvertised(config) : !MemberSettings.isWildcard(config.self())) {
            mergeFirstHand(new Announcement(config.nodeId(), 1, config.self().address()));
        }
    }

    /** Returns the address in an announcement, or null if its text is not an address. */
    static @Nullable Member memberOf(final Announcement announcement) {
        try {
            return Member.parse(announcement.nodeId() + "=" + announcement.address());
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns whether an announcement is a placeholder with a label. */
    static boolean isLabel(final Announcement announcement) {
        return announcement.generation() == Announcement.FROM_SETTINGS
                && announcement.address().startsWith(LABEL);
    }

    /** Returns how many times the announced addresses have changed since this object was created. */
    int changeCount() {
        return changeCount;
    }

    /** Returns all announcements, sorted by node id. */
    List<Announcement> announcements() {
        return List.copyOf(announced.values());
    }

    /**
     * Returns what this node forwards: all announcements, and the configured addresses of the other members that have not announced one.
     * Returns an empty list if no node has announced an address. In that case, the settings of each node already list all members.
     */
    List<Announcement> toPassOn(final IntPredicate isMember) {
        final List<Announcement> all = new ArrayList<>();
        for (final int nodeId : announced.isEmpty() ? new int[0] : nodeIds().toArray()) {
            final Announcement known = announced.get(nodeId);
            final Member member = find(nodeId);
            if (known != null && (known.generation() != Announcement.FROM_SETTINGS || member == null)) {
                all.add(known);
            } else if (member != null
                    && !MemberSettings.isWildcard(member)
                    && nodeId != config.nodeId()
                    && isMember.test(nodeId)) {
                all.add(new Announcement(nodeId, Announcement.FROM_SETTINGS, member.address()));
            }
        }
        all.removeIf(announcement -> !announcement.isInRange());
        return all;
    }

    /** Returns the announcement of this node, null if it has none. */
    @Nullable
    Announcement own() {
        return announced.get(config.nodeId());
    }

    /** Returns the ids of all nodes with an address, sorted. */
    IntStream nodeIds() {
        return IntStream.concat(
                        config.members().stream().mapToInt(Member::nodeId),
                        announced.keySet().stream().mapToInt(Integer::intValue))
                .distinct()
                .sorted();
    }

    /** Returns the address of a node, null if it is not known. */
    @Nullable
    Member find(final int nodeId) {
        final Announcement announcement = announced.get(nodeId);
        return announcement == null || nodeId == config.nodeId()
                ? MemberSettings.find(config.members(), nodeId)
                : memberOf(announcement);
    }

    /** Adds an announcement that a member has passed on, unless a newer announcement for that node is known. */
    void merge(final Announcement announcement) {
        final Announcement known = announced.get(announcement.nodeId());
        final boolean isListed = announcement.generation() == Announcement.FROM_SETTINGS
                && MemberSettings.find(config.members(), announcement.nodeId()) != null;
        if (isListed || (known != null && !announcement.replaces(known))) {
            return;
        }
        if (announcement.nodeId() != config.nodeId()
                || announcement.address().equals(config.self().address())) {
            put(announcement);
        } else if (rival == null || announcement.replaces(rival)) {
            rival = announcement;
        }
    }

    /** Marks a node id as used. The id stays reserved even if the node is removed before it has announced an address. */
    void reserve(final int nodeId) {
        merge(new Announcement(nodeId, Announcement.FROM_SETTINGS, UNKNOWN));
    }

    /**
     * Adds an announcement that comes directly from the node that it describes. The announced address replaces the known address even if
     * the announcement has a lower generation number. The node may have lost its disk, and so forgotten its last number.
     */
    void mergeFirstHand(final Announcement announcement) {
        final Announcement known = announced.get(announcement.nodeId());
        if (known == null || known.address().equals(announcement.address())) {
            merge(announcement);
        } else {
            final long generation = Math.max(announcement.generation(), known.generation() + 1);
            merge(new Announcement(announcement.nodeId(), generation, announcement.address()));
        }
    }

    /**
     * Handles a conflict: the other members know this node under an address that is not its actual one. If this node has announced an
     * address, it announces that address again with a higher generation. Otherwise this node announces nothing, because a machine at the
     * other address may have replaced it.
     *
     * @return the other address, null if none has arrived since the last call
     */
    @Nullable
    Announcement answerRival() {
        final Announcement other = rival;
        if (other == null) {
            return null;
        }
        rival = null;
        final Announcement own = own();
        if (own != null && own.replaces(other)) {
            return null;
        }
        if (own != null && !MemberSettings.isWildcard(config.self())) {
            put(new Announcement(
                    config.nodeId(), other.generation() + 1, config.self().address()));
        }
        return other;
    }

    private void put(final Announcement announcement) {
        if (!announcement.isInRange()) {
            return;
        }
        announced.put(announcement.nodeId(), announcement);
        final int discardedId = announced.size() <= CAPACITY
                ? 0
                : announced.keySet().stream()
                        .filter(nodeId -> nodeId != config.nodeId() && !isNeeded.test(nodeId))
                        .findFirst()
                        .orElse(announcement.nodeId());
        announced.remove(discardedId);
        if (discardedId != announcement.nodeId()) {
            changeCount++;
        }
    }
}
