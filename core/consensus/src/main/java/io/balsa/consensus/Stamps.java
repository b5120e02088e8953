package io.balsa.consensus;

/**
 * The stamps of the terms in a log. With stamps, {@link Raft#onTermStamps} detects a term that had two leaders.
 *
 * <p>A node with an old copy of its disk has forgotten its newest votes. So it can vote a second time in a term. Together with nodes that
 * have not voted in that term, it can elect a second leader. No rule can prevent this. To these nodes, the situation looks like a normal
 * restart while the other nodes are down. Raft must allow an election in that case. After a term with two leaders, two logs have different
 * entries with the same index and term. Raft treats these entries as equal.
 *
 * <p>So the first entry of each term contains a random number, the stamp of the term. That entry also repeats the stamp of the previous
 * term. A follower must store the first entry of its leader's term before the leader can count that follower for a
 * commit. When the follower receives this entry, it compares both stamps with its own log. If the stamp of the current term differs, the
 * current term has two leaders. If the repeated stamp differs, the previous term had two leaders.
 *
 * <p>A stamp is not compared if the leader sends none, or if the follower has neither the term's first entry nor a memory of it.
 *
 * <p>Threading: called on the thread that owns the {@link Raft}. An implementation must not change the core.
 */
public interface Stamps {
    /** The entry has no stamp. */
    int NONE = 0;
    /** The entry cannot be read. Allowed only for a committed entry. */
    int UNKNOWN = -1;

    /** Returns the positive stamp of the entry at {@code index}, which is the first of its term; or {@link #NONE}, or {@link #UNKNOWN}. */
    int stampAt(long index);
}
