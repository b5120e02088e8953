package io.balsa.kv;

import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.Timers;
import org.jspecify.annotations.Nullable;

/** A store and the classes that work on it. Loading a snapshot replaces all of them together. Threading: the state machine's thread. */
final class KvParts {
    final RevisionStore store = new RevisionStore();
    final KvAlarms alarms = new KvAlarms(store);
    final KvTransactions transactions;
    final KvLeases leases;
    final KvAccess access;
    final KvOperations operations;

    /** @param timers timers of the node; null until the node has provided them */
    KvParts(final KvRequest request, final @Nullable Timers timers) {
        final KvReads reads = new KvReads(store);
        transactions = new KvTransactions(store, reads, new KvResultWriter());
        leases = new KvLeases(store, reads, timers);
        access = new KvAccess(store, request, reads, timers);
        operations = new KvOperations(
                request,
                new KvKeys(store, request),
                new KvScan(store.current()),
                new KvRevisions(store, request, reads),
                transactions,
                leases,
                access,
                alarms);
    }
}
