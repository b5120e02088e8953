/** One checker for each safety property, and the observers of nodes, messages and clients that feed them. */
@NullMarked
package io.balsa.simulation.safety;

import org.jspecify.annotations.NullMarked;
