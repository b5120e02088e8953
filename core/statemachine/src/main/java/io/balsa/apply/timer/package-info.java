/** The timers of a state machine, in the order in which all replicas fire them. Start at {@code TimerQueue}. */
@NullMarked
package io.balsa.apply.timer;

import org.jspecify.annotations.NullMarked;
