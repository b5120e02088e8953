package io.balsa.node.replica.members;

import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.LeaseLimits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a replica may ask its host about the addresses of nodes. Threading: the consensus duty cycle, unless a method says otherwise. */
public interface Addresses {
    /**
     * The address of a node.
     *
     * @param text as in the setting {@code members}, with the id
     * @param isWildcard whether it stands for all addresses of a machine, so that other machines cannot connect to it
     */
    record Known(int nodeId, String text, boolean isWildcard) {}

    /** Returns the addresses of this node and its peers, sorted by id. Any thread may call this. */
    List<Known> known();

    /**
     * Returns the ids of this node and its peers, sorted. The caller must not modify the array. When the peers change, this method returns
     * a new array. Any thread may call this.
     */
    int[] nodeIds();

    /** Reports the members of a replica. Null stands for a replica that does not run. Any thread may call this. */
    void onMembership(@Nullable Membership before, @Nullable Membership now);

    /** Returns the limits that the peers have announced for leases. Any thread may call this. */
    LeaseLimits leaseLimits();

    /** Returns whether many groups share the node ids. The methods below are not for their replicas. */
    boolean hasGroups();

    /** Returns the highest id of any node that this node has heard of. */
    int highestId();

    /**
     * Records the id of a node that was added to the cluster but is not running yet. All members store the record.
     *
     * @param requestId the request that has got this id; 0 for none
     */
    void reserve(int nodeId, long requestId);

    /** Returns the id that a request has reserved; 0 if there is none, or if that node has started. */
    int reservedBy(long requestId);
}
