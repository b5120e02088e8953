package io.balsa.ranges.protocol;

/**
 * Keeps the values of one version, for a snapshot or a slow transaction.
 *
 * @param sinceMs the time of the cluster when it was taken, in milliseconds since 1970; 0 in format 1
 * @param client the name that its client has given itself; empty in format 1
 */
public record Pin(Id id, long sinceMs, Key client) {
    public static Pin read(final In in) {
        return new Pin(in.id(), in.number(), in.key());
    }

    public Out writeTo(final Out out) {
        return out.id(id).number(sinceMs).key(client);
    }

    /** Returns its age by the clock of this machine, or 0 if that is not known. */
    public long ageMs() {
        return sinceMs == 0 ? 0 : Math.max(0, System.currentTimeMillis() - sinceMs);
    }

    /** Returns whether it was taken by a client or in a register of format 1. */
    public boolean isOfFormatOne() {
        return client.bytes().length == 0;
    }
}
