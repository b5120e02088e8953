/**
 * Runs the processes of a measurement, on this machine or on another one. A {@link io.balsa.rig.machine.Machine} owns a temporary folder
 * and the processes that it has started. None of them outlasts the measurement.
 */
@NullMarked
package io.balsa.rig.machine;

import org.jspecify.annotations.NullMarked;
