/** The program of {@code scripts/simulate}, and its search for planted bugs. */
@NullMarked
package io.balsa.simulation.command;

import org.jspecify.annotations.NullMarked;
