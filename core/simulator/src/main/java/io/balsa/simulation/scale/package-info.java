/**
 * Counts what a cluster of many hosts costs. {@link io.balsa.simulation.scale.ScaleRun} runs real hosts on simulated TCP, without random
 * faults and without the safety checkers. {@link io.balsa.simulation.scale.FleetRun} and {@link io.balsa.simulation.scale.TroubleRun} check
 * placement on the same hosts, and {@link io.balsa.simulation.scale.TenantRun} checks the lives of their groups.
 */
@NullMarked
package io.balsa.simulation.scale;

import org.jspecify.annotations.NullMarked;
