package io.balsa.bench.election;

/**
 * The rules and the simulated hardware of an election.
 *
 * @param preVote whether a node asks the others for their support before it increases the term (dissertation, 9.6)
 * @param checkQuorum whether a node rejects vote requests while it hears from a leader (dissertation, 4.2.3)
 * @param oneWay time that a message needs to travel in one direction
 * @param write time to write a vote or an entry durably
 */
public record ElectionSetup(boolean preVote, boolean checkQuorum, Span oneWay, Span write) {}
