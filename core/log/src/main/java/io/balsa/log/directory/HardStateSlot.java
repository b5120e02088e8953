package io.balsa.log.directory;

/**
 * Content of one slot of the file with term and vote.
 *
 * @param sequence grows with each stored state; the slot with the higher sequence is newer
 * @param term newest term
 * @param votedFor candidate voted for in this term, 0 for none
 */
public record HardStateSlot(long sequence, long term, int votedFor) {}
