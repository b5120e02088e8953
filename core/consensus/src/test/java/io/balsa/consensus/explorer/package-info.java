/**
 * Explores every order of events in a tiny cluster of real cores, up to a limit.
 *
 * <p>{@link io.balsa.consensus.explorer.Explorer} searches breadth-first, so the first violation found has the shortest path. The search is
 * fast because each event affects only one node. {@link io.balsa.consensus.explorer.Cores} stores each state of a node once. It runs the
 * core once for each pair of state and input, and remembers the result. A {@link io.balsa.consensus.explorer.World} then consists of a few
 * numbers, and most steps run no core at all.
 *
 * <p>{@link io.balsa.consensus.explorer.ObjectGraph} copies and fingerprints a core through its fields. So no part of the state can be
 * forgotten, and the core needs no code for this. {@link io.balsa.consensus.explorer.Plan} defines which events may happen and how often. A
 * message that is never delivered counts as lost, so there is no separate event for a loss.
 */
@NullMarked
package io.balsa.consensus.explorer;

import org.jspecify.annotations.NullMarked;
