/**
 * Shares the time of a state machine among its clients. Nothing here is replicated.
 */
@NullMarked
package io.balsa.apply.share;

import org.jspecify.annotations.NullMarked;
