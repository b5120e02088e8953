/** What a node has once: threads, sockets, rings, addresses, and the loops with their syncs. Start with {@code DutyCycle}. */
@NullMarked
package io.balsa.node.host;

import org.jspecify.annotations.NullMarked;
