/**
 * The members of the cluster and how they change (Raft paper, section 6; dissertation, chapter 4).
 *
 * <p>A {@link io.balsa.consensus.membership.Membership} is a value. It contains the voters and the learners. During a change, the
 * membership can be "joint" and then also contains the outgoing voters. A {@link io.balsa.consensus.membership.MembershipChange} is the
 * change in a log entry. {@link io.balsa.consensus.membership.MembershipChanger} computes the next membership or rejects the change. There
 * are two ways to change a membership:
 *
 * <pre>
 *                  simple: one voter more or less
 *      stable ---------------------------------------&gt; stable
 *         \                                             ^
 *          \  enterJoint: any number of changes        /  leaveJoint
 *           +--------&gt; joint: both halves decide -----+
 * </pre>
 *
 * <p>Both ways ensure the important property: any quorum of a membership shares a voter with any quorum of the next one.
 */
@NullMarked
package io.balsa.consensus.membership;

import org.jspecify.annotations.NullMarked;
