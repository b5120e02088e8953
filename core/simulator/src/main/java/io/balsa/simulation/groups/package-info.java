/**
 * Runs many groups on real {@link io.balsa.node.RaftHost}s, with the machines, faults and checkers of a single group. The groups share a
 * log, rest, move and split. Start with {@code GroupCluster}.
 */
@NullMarked
package io.balsa.simulation.groups;

import org.jspecify.annotations.NullMarked;
