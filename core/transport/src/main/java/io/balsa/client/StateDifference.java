package io.balsa.client;

/**
 * Describes the members whose state differs from this node's state, although they have applied the same entries.
 *
 * @param members number of these members, normally 0
 * @param equalIndex last index at which the states were equal, 0 if the states were not compared before they differed
 * @param differentIndex first index at which they differed, 0 if there is no difference. The entry that caused the difference is between
 *     {@code equalIndex} (exclusive) and this index (inclusive)
 */
public record StateDifference(int members, long equalIndex, long differentIndex) {
    /** No difference is known. */
    public static final StateDifference NONE = new StateDifference(0, 0, 0);
}
