/**
 * The hard conditions of {@code scripts/faults --hard}: small containers, greedy clients, and a judge of what happens without a fault.
 *
 * <p>A <em>calm</em> is a stretch of the run in which no fault explains an election or a failed call.
 */
@NullMarked
package io.balsa.faults.hard;

import org.jspecify.annotations.NullMarked;
