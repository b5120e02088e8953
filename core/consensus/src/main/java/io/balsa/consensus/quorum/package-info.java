/**
 * Computes commit indexes and election results for a majority of voters. While the cluster changes from one membership to another, two
 * majorities are needed (joint consensus, Raft paper, section 6).
 *
 * <p>All methods compute with primitive values, without state and without allocation. {@link io.balsa.consensus.quorum.MajorityQuorum}
 * computes with the values of one set of voters. {@link io.balsa.consensus.quorum.JointQuorum} selects the values for each half of a
 * {@link io.balsa.consensus.membership.Membership} and combines the two results.
 */
@NullMarked
package io.balsa.consensus.quorum;

import org.jspecify.annotations.NullMarked;
