/**
 * Shares the time of a state machine among its clients. A <em>line</em> holds the waiting requests of one client. An <em>allowance</em> is
 * the number of unapplied commands that a session, or a whole group, may have in the log. Nothing here is replicated.
 */
@NullMarked
package io.balsa.apply.share;

import org.jspecify.annotations.NullMarked;
