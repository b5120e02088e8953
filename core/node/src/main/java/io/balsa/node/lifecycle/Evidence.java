package io.balsa.node.lifecycle;

import io.balsa.consensus.FoundingProof.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * What the other hosts have said about an id.
 *
 * @param proof whether a group may be founded if no host knows the id; null if the hosts were not asked
 */
public record Evidence(Sighting sighting, @Nullable Verdict proof) {
    public static final Evidence NONE = new Evidence(Sighting.NONE, null);

    /** Returns what a host knows without asking: whether another creation or split is about to take the id. */
    public static Evidence ofClaim(final boolean isClaimed) {
        return isClaimed ? new Evidence(Sighting.CLAIMED, null) : NONE;
    }
}
