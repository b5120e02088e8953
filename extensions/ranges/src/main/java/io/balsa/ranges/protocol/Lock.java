package io.balsa.ranges.protocol;

/**
 * The part of an attempt that concerns one range.
 *
 * @param id names the attempt
 * @param call names all attempts of one call. Among claims, the lower one goes first
 * @param claimMs how long the attempt's claim lasts; 0 if it makes none
 */
public record Lock(Id id, Id call, int claimMs, Footprint footprint) {
    public static Lock read(final In in) {
        return new Lock(in.id(), in.id(), in.integer(), Footprint.read(in));
    }

    public Out writeTo(final Out out) {
        return footprint.writeTo(out.id(id).id(call).number(claimMs));
    }

    public Lock with(final Footprint other) {
        return new Lock(id, call, claimMs, other);
    }
}
