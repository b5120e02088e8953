/**
 * Placement: the hosts of a cluster run {@code balance} and {@code drain} by themselves, over their peer connections.
 *
 * <p>One host <em>acts</em>. It surveys the others, asks {@code PlacementPolicy} what to do, and takes the steps. It keeps renewing its
 * <em>claim</em> on the other hosts. If the claim runs out, another host acts; of two that try at once, the lower id wins. No safety depends on
 * claims, because the host that gets a step checks it against the current state of the group. Hosts without placement use
 * {@code PeerCalls} too, for the proofs that a deletion needs.
 *
 * <p>Only the <em>marks</em> are durable: the pause, and the drained hosts. Every host has a copy, and each survey merges the copies before it
 * leads to any step.
 *
 * <p>With or without placement, {@code InventoryExchange} gives each host a durable list of the replicas that should exist.
 */
@NullMarked
package io.balsa.node.placement;

import org.jspecify.annotations.NullMarked;
