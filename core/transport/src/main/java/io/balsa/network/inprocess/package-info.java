/**
 * Sends messages between nodes in the same process, through ring buffers. Use it for tests and benchmarks that should not depend on
 * sockets, and for tests that interrupt connections.
 */
@NullMarked
package io.balsa.network.inprocess;

import org.jspecify.annotations.NullMarked;
