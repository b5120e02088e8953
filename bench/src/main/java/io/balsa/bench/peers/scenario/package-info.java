/**
 * The scenarios of {@code scripts/bench peers}. A {@link io.balsa.bench.peers.scenario.Scenario} has its own options, and names the systems,
 * the loads and the events of a run. All scenarios have the same warm-up, record and report.
 */
@NullMarked
package io.balsa.bench.peers.scenario;

import org.jspecify.annotations.NullMarked;
