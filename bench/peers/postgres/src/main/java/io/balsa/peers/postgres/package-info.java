/** Transfers on PostgreSQL, with a primary and a quorum of synchronous standbys. The server comes from Debian's packages. */
@NullMarked
package io.balsa.peers.postgres;

import org.jspecify.annotations.NullMarked;
