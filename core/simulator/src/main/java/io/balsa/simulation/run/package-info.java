/** Runs one seed of a plan: injects its faults, calls the checks, and shrinks a failure. */
@NullMarked
package io.balsa.simulation.run;

import org.jspecify.annotations.NullMarked;
