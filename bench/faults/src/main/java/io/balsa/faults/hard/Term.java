package io.balsa.faults.hard;

/** The highest term among the replicas of a group, and whether one of them leads. */
public record Term(long number, boolean hasLeader) {}
