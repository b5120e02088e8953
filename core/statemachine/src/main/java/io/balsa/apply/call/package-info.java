/**
 * Calls the state machine of a service: {@code MachineCalls} lends it buffers, and records the running call and its exceptions.
 */
@NullMarked
package io.balsa.apply.call;

import org.jspecify.annotations.NullMarked;
