package io.balsa.compare.history;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Quantity;

/** The heap bytes that an operation allocates. They are compared as {@code log(1 + bytes)}, see {@link Figure#log}. */
final class AllocatedBytes implements Quantity {
    @Override
    public String figure() {
        return "allocated";
    }

    @Override
    public double logOf(final ForkRecord fork) {
        return Math.log1p(bytes(fork));
    }

    static double bytes(final ForkRecord fork) {
        return Parts.median(fork.iterations().stream()
                .mapToDouble(ForkRecord.Iteration::allocatedBytes)
                .toArray());
    }
}
