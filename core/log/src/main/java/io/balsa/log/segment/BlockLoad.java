package io.balsa.log.segment;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A request to the {@link BlockLoader} for consecutive blocks of a segment.
 *
 * @param waiters only for the duty cycle
 */
record BlockLoad(LogSegment segment, int firstBlock, int lastBlock, Set<ColdReads.Waiter> waiters) {
    BlockLoad(final LogSegment segment, final int firstBlock, final int lastBlock) {
        this(segment, firstBlock, lastBlock, new LinkedHashSet<>());
    }
}
