package io.balsa.faults.run;

import io.balsa.faults.hard.GreedyClient;
import io.balsa.faults.hard.Term;
import io.balsa.rig.JavaProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A system under test, with its workload and its checker. Each method may throw a {@link io.balsa.simulation.SimViolation}.
 *
 * <p>Threading: the thread of the run, except {@link #takeLine}.
 */
public interface Subject extends AutoCloseable {
    /** Returns the program for the next start of a server. It must behave like a {@link io.balsa.tools.ServerProcess}. */
    JavaProgram program(Server server);

    /** Gets each line that a server prints, on any thread. Returns whether the line was meant for the checker. */
    default boolean takeLine(final Server server, final String line) {
        return false;
    }

    /** Starts the workload. All servers run. */
    void begin() throws IOException;

    /** Returns the server that is struck in half of the cases; 0 if none is known. */
    int leaderId();

    /**
     * Returns the term of each group.
     *
     * @throws io.balsa.client.ClientException if a server does not answer
     */
    Map<Integer, Term> terms();

    /** Opens one of the clients of a run with hard conditions. Their numbers begin at 0. */
    GreedyClient greedyClient(int number);

    /** Starts long writes that no checker looks at, so that the servers use up the space that they have taken in advance. */
    default void wasteSpace() {}

    /** Returns the faults that only this system has. */
    default List<Fault> ownFaults() {
        return List.of();
    }

    /**
     * Announces a fault.
     *
     * @param share part of the run that has passed, from 0 to 1
     */
    default void beforeFault(final Fault fault, final double share) throws IOException {}

    /** Reports that a fault is repaired. */
    default void afterFault(final Fault fault) {}

    /** Returns whether work that has begun after a time has succeeded. */
    boolean hasProgressSince(long timeNs);

    /** Returns how often things have happened without which the run proves too little. None may be 0 in the end. */
    Map<String, Long> counts();

    /** Ends the workload with calls that show any lost write. No fault follows. */
    void finish() throws IOException;

    /** Writes the calls so far for other checkers. It is also called after a failure. */
    void writeHistory(Path file) throws IOException;

    /** Judges the history, after the servers have stopped. Returns what was proven. */
    String check();

    /** Ends the workload at once. */
    @Override
    void close();
}
