/** Connects the register, the ranges and the keeper with a host. */
@NullMarked
package io.balsa.ranges.server;

import org.jspecify.annotations.NullMarked;
