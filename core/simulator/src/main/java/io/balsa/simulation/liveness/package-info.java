/** Checks that drive a whole cluster, mostly after the faults: it must make progress and agree. */
@NullMarked
package io.balsa.simulation.liveness;

import org.jspecify.annotations.NullMarked;
