package io.balsa.node.replica.members;

import io.balsa.node.replica.peers.CatchUp;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;

/**
 * What a leader knows about the nodes that a membership change concerns.
 *
 * @param isConnected returns whether a node is connected
 * @param isTooOld returns whether a node is known to be too old for the active command version
 * @param askApplied asks a node how far it has applied its log, and returns its last answer
 * @param appliedIndex returns how far the leader itself has applied its log
 */
public record PeerFacts(
        IntPredicate isConnected, IntPredicate isTooOld, IntFunction<CatchUp> askApplied, LongSupplier appliedIndex) {}
