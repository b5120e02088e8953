/** The network between nodes: it delays, loses, repeats and reorders messages. */
@NullMarked
package io.balsa.simulation.network;

import org.jspecify.annotations.NullMarked;
