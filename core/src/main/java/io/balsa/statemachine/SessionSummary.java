package io.balsa.statemachine;

/**
 * Describes an open client session, for tools.
 *
 * @param id index of the entry that opened it
 * @param user its owner, empty for none
 * @param lastSequence number of its last applied command, 0 for none
 */
public record SessionSummary(long id, String user, long lastSequence) {}
