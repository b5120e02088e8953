package io.balsa.ranges.protocol;

/**
 * Names an attempt of a transaction, or a pin. Older ids sort first.
 *
 * @param version the version at which the attempt reads
 * @param nonce a random number
 */
public record Id(long version, long nonce) implements Comparable<Id> {
    @Override
    public int compareTo(final Id other) {
        return version != other.version ? Long.compare(version, other.version) : Long.compare(nonce, other.nonce);
    }

    @Override
    public String toString() {
        return version + "-" + Long.toHexString(nonce);
    }
}
