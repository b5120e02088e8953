package io.balsa.simulation.service;

import io.balsa.client.GroupClient;
import io.balsa.disk.Disk;
import io.balsa.statemachine.StateMachine;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/** A service that runs in several groups on the simulated hosts, and the requests of its client. Threading: one thread. */
public interface GroupService {
    /** Returns the ids of the groups that exist before any split. */
    int[] firstGroups();

    /** Returns the factory of state machines for a starting host. The host's previous process has ended, perhaps without closing its own. */
    IntFunction<StateMachine> onHostStart(int hostId, Disk disk);

    /** Sends a command or a query, which the number determines. */
    CompletableFuture<?> request(GroupClient client, long choice);

    /** Asks a group to split, which the number determines. */
    CompletableFuture<?> split(GroupClient client, long choice);

    /** Sends commands that reach all groups. The faults have ended. */
    CompletableFuture<?> visitAll(GroupClient client);

    /** Throws if the service has found a problem, which ends the run. */
    void check();
}
