/**
 * Measures a crash of the leader: how long the cluster commits no command, and whether every acknowledged command was applied exactly once.
 *
 * <p>The load is an open loop of appends, and each append has its own key. {@link io.balsa.bench.failover.LeaderKill} records the
 * acknowledged commands. Afterwards, all keys are read from the store. A missing key means a lost command. A value with twice the expected
 * length means that a command was applied twice.
 */
@NullMarked
package io.balsa.bench.failover;

import org.jspecify.annotations.NullMarked;
