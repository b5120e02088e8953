package io.balsa.log.segment;

import io.balsa.disk.DiskMapping;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What {@link ColdReads} knows about the blocks of one segment. Threading: the duty cycle. */
final class SegmentBlocks {
    private final long[] trustedUntilTicks;
    private final @Nullable BlockLoad[] loads;

    SegmentBlocks(final int capacity) {
        trustedUntilTicks = new long[DiskMapping.blockCount(capacity)];
        loads = new BlockLoad[trustedUntilTicks.length];
    }

    /** Returns whether a block was in memory a moment ago. */
    boolean isTrusted(final int block, final long tick) {
        return tick < trustedUntilTicks[block];
    }

    void trust(final int block, final long untilTick) {
        trustedUntilTicks[block] = untilTick;
    }

    /** Returns a load of this block that has not ended, or null. */
    @Nullable
    BlockLoad loadOf(final int block) {
        return loads[block];
    }

    void begin(final BlockLoad load) {
        Arrays.fill(loads, load.firstBlock(), load.lastBlock() + 1, load);
    }

    /** The blocks are trusted without a check, because some systems never report a block as loaded. */
    void end(final BlockLoad load, final long untilTick) {
        Arrays.fill(loads, load.firstBlock(), load.lastBlock() + 1, null);
        Arrays.fill(trustedUntilTicks, load.firstBlock(), load.lastBlock() + 1, untilTick);
    }
}
