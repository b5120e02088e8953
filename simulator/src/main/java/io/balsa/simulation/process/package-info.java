/** Runs nodes as real processes, to find races between threads. */
@NullMarked
package io.balsa.simulation.process;

import org.jspecify.annotations.NullMarked;
