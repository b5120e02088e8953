/** The messages between clients, ranges and the register. {@link io.balsa.ranges.protocol.Out} shows their encoding. */
@NullMarked
package io.balsa.ranges.protocol;

import org.jspecify.annotations.NullMarked;
