/** What a node has once: threads, sockets, rings, addresses, the sync and the only loop. Start with {@code DutyCycle}. */
@NullMarked
package io.balsa.node.host;

import org.jspecify.annotations.NullMarked;
