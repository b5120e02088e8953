package io.balsa.log.state;

/**
 * The last entry that a replica knows to be committed, and where its last terms began. The mark may lag behind.
 *
 * @param termStarts as the consensus core encodes them; nobody changes the array
 */
public record CommitMark(long index, long term, byte[] termStarts) {
    public static final CommitMark NONE = new CommitMark(0, 0, new byte[0]);
}
