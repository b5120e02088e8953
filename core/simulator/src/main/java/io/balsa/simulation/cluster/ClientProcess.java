package io.balsa.simulation.cluster;

/** The process of a client, as the faults see it. */
public interface ClientProcess {
    /** Returns its number, from 1. */
    int id();

    /** Returns the address of its machine. */
    String host();

    /** Pauses or resumes the process. While paused, it neither sends requests nor reads answers. */
    void pause(boolean on);

    /** Kills the process and replaces it with a new one, which has new sessions. */
    void kill();

    /** Shuts down normally, and starts again with the current addresses. The results of outstanding requests stay unknown. */
    void restart();
}
