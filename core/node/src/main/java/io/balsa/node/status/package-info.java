/** The figures that the duty cycle publishes for other threads. */
@NullMarked
package io.balsa.node.status;

import org.jspecify.annotations.NullMarked;
