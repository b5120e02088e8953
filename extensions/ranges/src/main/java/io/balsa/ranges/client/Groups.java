package io.balsa.ranges.client;

import io.balsa.ranges.protocol.Key;
import java.util.concurrent.CompletableFuture;

/** All that the client and the keeper need from outside: the groups, time and chance. A simulation can replace it. Threading: any thread. */
public interface Groups {
    /** Sends a command, which is applied at most once. Fails as {@link io.balsa.client.BalsaClient#commandAsync} does. */
    CompletableFuture<byte[]> command(int groupId, byte[] command);

    /** Sends a linearizable query. */
    CompletableFuture<byte[]> query(int groupId, byte[] query);

    /** Releases what is kept for a group that may have ended. */
    void forget(int groupId);

    /** Completes after a time. Fails when the client closes. */
    CompletableFuture<Void> pause(long durationNs);

    /** Returns the time after which a request without an answer fails. */
    long timeoutNs();

    /** Returns the time of a monotonic clock. No safety depends on it. */
    long nanoTime();

    /** Returns a random number, at least 0. */
    long random();

    /** Returns the name under which an operator sees the snapshots of this process. */
    default Key processName() {
        return ClientName.OF_PROCESS;
    }
}
