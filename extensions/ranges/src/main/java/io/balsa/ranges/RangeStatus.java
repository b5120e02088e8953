package io.balsa.ranges;

import org.jspecify.annotations.Nullable;

/**
 * One range of the store.
 *
 * @param groupId id of its Raft group
 * @param from its lowest key
 * @param untilExclusive the lowest key of the next range; null for the last range
 * @param liveBytes length of its keys and current values, before compression
 * @param oldBytes length of the old versions that are not deleted yet
 * @param locks number of transactions that are committing in it
 * @param problem why it has not answered; empty if it has
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RangeStatus(
        int groupId,
        byte[] from,
        byte @Nullable [] untilExclusive,
        long liveBytes,
        long oldBytes,
        int locks,
        String problem) {}
