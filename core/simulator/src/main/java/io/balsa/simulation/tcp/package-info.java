/** Sockets and selectors like those of the JDK, which may be slow, small, cut, rejected or reset. */
@NullMarked
package io.balsa.simulation.tcp;

import org.jspecify.annotations.NullMarked;
