/** The kinds of faults, the plans that draw them, the damage to files, and the counts of their effects. */
@NullMarked
package io.balsa.simulation.fault;

import org.jspecify.annotations.NullMarked;
