/**
 * Takes a replica out of service when its state differs from that of the majority.
 *
 * <p>A <em>quarantined</em> replica answers no client, gives no snapshot to anybody, and hands its leadership over. It still votes, stores
 * entries and applies them, so its group keeps its majority.
 */
@NullMarked
package io.balsa.node.replica.quarantine;

import org.jspecify.annotations.NullMarked;
