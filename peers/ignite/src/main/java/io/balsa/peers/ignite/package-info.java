/** Transfers on Apache Ignite 3. Its REST port listens on all interfaces, so nodes and client run in a network namespace. */
@NullMarked
package io.balsa.peers.ignite;

import org.jspecify.annotations.NullMarked;
