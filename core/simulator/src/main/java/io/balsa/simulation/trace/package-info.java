/** Records the events of a run, and writes them as a page or for a TLA+ specification. */
@NullMarked
package io.balsa.simulation.trace;

import org.jspecify.annotations.NullMarked;
