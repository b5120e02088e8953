/** The settings and the load of a run, drawn from its seed. */
@NullMarked
package io.balsa.simulation.settings;

import org.jspecify.annotations.NullMarked;
