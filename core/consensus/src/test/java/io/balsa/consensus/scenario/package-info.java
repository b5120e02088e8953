/**
 * Replays interaction scripts with the real core in every node of a small cluster. A script decides when a node writes, applies, sends and
 * receives, when its time advances, and when it restarts.
 *
 * <ul>
 *   <li>{@link io.balsa.consensus.scenario.ScenarioMain} is the program,
 *   <li>{@link io.balsa.consensus.scenario.ScenarioDirectives} runs the directives,
 *   <li>{@link io.balsa.consensus.scenario.ScenarioCluster} runs the nodes,
 *   <li>{@link io.balsa.consensus.scenario.ScenarioNode} is a single node,
 *   <li>{@link io.balsa.consensus.scenario.Outcome} extracts the outcome of an answer, so that two answers can be compared.
 * </ul>
 */
@NullMarked
package io.balsa.consensus.scenario;

import org.jspecify.annotations.NullMarked;
