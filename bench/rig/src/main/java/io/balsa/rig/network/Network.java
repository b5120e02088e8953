package io.balsa.rig.network;

import java.io.IOException;
import java.util.List;

/**
 * Connects machines with the numbers 1, 2 and so on, and disturbs the traffic between them. This process always reaches all of them.
 *
 * <p>Threading: one thread.
 */
public interface Network extends AutoCloseable {
    /** Returns the address on which the processes of a machine listen. */
    String address(int machine);

    /** Returns a command that runs another one on a machine. */
    List<String> on(int machine, List<String> command);

    /** Returns the port that one machine must use to reach a port of another one. */
    int portBetween(int from, int to, int port) throws IOException;

    /** Lets nothing pass from some machines to others, and tells neither side. */
    void cut(List<Integer> senders, List<Integer> receivers) throws IOException;

    /** Delays all traffic from some machines to others by at least this time, and at most twice as long. */
    void delay(List<Integer> senders, List<Integer> receivers, long ms) throws IOException;

    /** Ends all disturbances. Returns whether they have affected any traffic. */
    boolean heal() throws IOException;

    @Override
    void close() throws IOException;
}
