/** Scripts for orders of events that random faults hardly ever produce. */
@NullMarked
package io.balsa.simulation.story;

import org.jspecify.annotations.NullMarked;
