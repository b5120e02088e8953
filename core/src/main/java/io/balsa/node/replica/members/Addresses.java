package io.balsa.node.replica.members;

import io.balsa.node.Member;
import java.util.List;

/** What a replica may ask its host about the addresses of nodes. Threading: the consensus duty cycle, unless a method says otherwise. */
public interface Addresses {
    /** Returns the addresses of this node and its peers, sorted by id. Any thread may call this. */
    List<Member> members();

    /**
     * Returns the ids of this node and its peers, sorted. The caller must not modify the array. When the peers change, this method returns
     * a new array. Any thread may call this.
     */
    int[] nodeIds();

    /** Returns the highest id of any node that this node has heard of. */
    int highestId();

    /** Records the id of a node that was added to the cluster but is not running yet. */
    void reserve(int nodeId);

    /** Returns whether this node or a connected node cannot announce addresses, because its protocol version is too old. */
    boolean isTooOld(int nodeId);
}
