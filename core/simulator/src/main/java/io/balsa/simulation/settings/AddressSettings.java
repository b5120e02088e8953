package io.balsa.simulation.settings;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The settings {@code members} and {@code advertise} of each node, in a run whose nodes join and move without new settings for the others.
 *
 * <p>The operator keeps one entry correct on all nodes: the entry of the anchor. The anchor is one of the first members. All other entries
 * become outdated.
 *
 * <p>Threading: one thread.
 */
public final class AddressSettings {
    private final IntFunction<Member> current;
    private final int founders;
    private final int anchorId;
    /** The setting {@code members} of each node that has founded or joined the cluster. */
    private final Map<Integer, Map<Integer, Member>> listed = new HashMap<>();

    private final Set<Integer> advertising = new HashSet<>();

    /** @param current returns the address that a node has at its next start */
    AddressSettings(final IntFunction<Member> current, final int founders, final int anchorId) {
        this.current = current;
        this.founders = founders;
        this.anchorId = anchorId;
        final List<Member> first =
                IntStream.rangeClosed(1, founders).mapToObj(current).toList();
        first.forEach(founder -> first.forEach(other -> list(founder.nodeId(), other)));
    }

    public int founders() {
        return founders;
    }

    public int anchorId() {
        return anchorId;
    }

    /** Returns the address that a node has at its next start. */
    public Member of(final int nodeId) {
        return current.apply(nodeId);
    }

    /** Returns whether a node has founded the cluster, or has got its settings from the leader. */
    public boolean hasJoined(final int nodeId) {
        return listed.containsKey(nodeId);
    }

    /** A new node gets the setting {@code members} from the leader. */
    public void join(final int nodeId, final String members) {
        Arrays.stream(members.split(",", -1)).map(Member::parse).forEach(member -> list(nodeId, member));
        advertise(nodeId);
    }

    /** Writes an address into the setting {@code members} of a node. */
    public void list(final int nodeId, final Member member) {
        listed.computeIfAbsent(nodeId, unused -> new TreeMap<>()).put(member.nodeId(), member);
    }

    public void advertise(final int nodeId) {
        advertising.add(nodeId);
    }

    public boolean isAdvertising(final int nodeId) {
        return advertising.contains(nodeId);
    }

    /** Sets the addresses in the settings of a node. */
    void apply(final int nodeId, final NodeConfig.Builder config) {
        final Map<Integer, Member> members = new TreeMap<>(listed.getOrDefault(nodeId, Map.of(nodeId, of(nodeId))));
        members.put(anchorId, of(anchorId));
        config.members(members.values().toArray(Member[]::new))
                .advertise(advertising.contains(nodeId) ? of(nodeId).address() : "");
    }
}
