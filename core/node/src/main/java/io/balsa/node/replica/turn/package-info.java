/**
 * How a replica gets time on its loop. A <em>turn</em> is one cycle in which the loop calls the steps of a replica. A {@link
 * io.balsa.node.replica.turn.Part} that gets work is <em>marked</em> on the {@link io.balsa.node.replica.turn.Agenda}, and a turn visits
 * only the marked parts. A replica is <em>idle</em> if no part is marked.
 */
@NullMarked
package io.balsa.node.replica.turn;

import org.jspecify.annotations.NullMarked;
