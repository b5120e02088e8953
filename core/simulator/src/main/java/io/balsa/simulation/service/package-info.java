/** The state machines that simulated nodes run, and their commands. */
@NullMarked
package io.balsa.simulation.service;

import org.jspecify.annotations.NullMarked;
