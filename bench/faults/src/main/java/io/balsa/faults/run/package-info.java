/**
 * A {@link io.balsa.faults.run.FaultRun} starts the {@link io.balsa.faults.run.Server}s of a {@link io.balsa.faults.run.Subject} on a
 * {@link io.balsa.faults.run.Site}, and strikes them with one fault after the other.
 */
@NullMarked
package io.balsa.faults.run;

import org.jspecify.annotations.NullMarked;
