package io.balsa.kv.machine;

import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.Timers;
import org.jspecify.annotations.Nullable;

/** A store and the classes that work on it. Loading a snapshot replaces all of them together. Threading: the state machine's thread. */
public final class KvParts {
    public final RevisionStore store = new RevisionStore();
    public final KvAlarms alarms = new KvAlarms(store);
    public final KvTransactions transactions;
    public final KvLeases leases;
    public final KvAccess access;
    public final KvOperations operations;

    /** @param timers timers of the node; null until the node has provided them */
    public KvParts(final KvRequest request, final @Nullable Timers timers, final GatewayKeys keys) {
        final KvReads reads = new KvReads(store);
        transactions = new KvTransactions(store, reads, new KvResultWriter());
        leases = new KvLeases(store, reads, timers);
        access = new KvAccess(store, request, reads, timers, keys);
        operations = new KvOperations(
                store, request, new KvRevisions(store, request, reads), transactions, leases, access, alarms);
    }
}
