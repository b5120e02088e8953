/** The log of a running node: its segments, their recovery, and the agents that sync and prepare them. */
@NullMarked
package io.balsa.log.segment;

import org.jspecify.annotations.NullMarked;
