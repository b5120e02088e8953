package io.balsa.statemachine;

/**
 * Describes an open client session, so that tools can show it.
 *
 * @param id index of the entry that opened the session
 * @param user owner of the session; empty if it has none
 * @param lastSequence number of the session's last applied command; 0 if there is none
 */
public record SessionSummary(long id, String user, long lastSequence) {}
