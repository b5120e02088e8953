/**
 * Transfers on Apache Ignite 3. Its REST port listens on all interfaces, so nodes and client run in a network namespace.
 *
 * <p>A transfer runs inside the node that owns its first account, with Ignite's embedded API. Ignite's own client would need five round
 * trips instead of one. In version 3.1.0, its rollback also never completes if the first read of a transaction meets a lock.
 */
@NullMarked
package io.balsa.peers.ignite;

import org.jspecify.annotations.NullMarked;
