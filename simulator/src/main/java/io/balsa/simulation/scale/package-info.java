/**
 * Counts what a cluster of many hosts costs. {@link io.balsa.simulation.scale.ScaleRun} runs real hosts on simulated TCP, without random
 * faults and without the safety checkers.
 */
@NullMarked
package io.balsa.simulation.scale;

import org.jspecify.annotations.NullMarked;
