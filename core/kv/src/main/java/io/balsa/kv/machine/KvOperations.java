package io.balsa.kv.machine;

import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvStateLayout;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;

/**
 * Passes each request to the method that executes its operation, see {@link KvRequestLayout}.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
public final class KvOperations {
    private final RevisionStore store;
    private final KvRequest request;
    private final KvKeys keys;
    private final KvScan scan;
    private final KvRevisions revisions;
    private final KvTransactions transactions;
    private final KvLeases leases;
    private final KvAccess access;
    private final KvAlarms alarms;

    KvOperations(
            final RevisionStore store,
            final KvRequest request,
            final KvRevisions revisions,
            final KvTransactions transactions,
            final KvLeases leases,
            final KvAccess access,
            final KvAlarms alarms) {
        this.store = store;
        this.request = request;
        keys = new KvKeys(store, request);
        scan = new KvScan(store.current());
        this.revisions = revisions;
        this.transactions = transactions;
        this.leases = leases;
        this.access = access;
        this.alarms = alarms;
    }

    /** Executes the current request, which is a valid command. */
    public void execute(final CommittedCommand command, final ResponseWriter response) {
        if (alarms.isRaised() && needsSpace()) {
            KvKeys.answer(response, KvStatus.ALARM, 0, 0, 0);
            return;
        }
        final long version = store.versionOf(command.index());
        switch (request.operation()) {
            case KvRequestLayout.PUT, KvRequestLayout.COMPARE_VERSION, KvRequestLayout.COMPARE_VALUE ->
                keys.put(version, response);
            case KvRequestLayout.APPEND -> keys.append(version, response);
            case KvRequestLayout.DELETE, KvRequestLayout.DELETE_IF_VERSION, KvRequestLayout.DELETE_IF_VALUE ->
                keys.delete(response);
            case KvRequestLayout.TRANSACTION ->
                transactions.apply(request.buffer(), request.valueOffset(), version, command.version(), response);
            case KvRequestLayout.COMPACT ->
                revisions.compact(KvRequestLayout.trimsHistory(command.buffer(), command.offset()), response);
            case KvRequestLayout.LIMIT_HISTORY -> revisions.limitHistory(response);
            case KvRequestLayout.LEASE_GRANT ->
                leases.grant(request, command, access.owner(command.version()), response);
            case KvRequestLayout.LEASE_REVOKE -> leases.revoke(request, response);
            case KvRequestLayout.LEASE_RENEW -> leases.renew(request, command, response);
            case KvRequestLayout.LOGIN -> access.login(command, response);
            case KvRequestLayout.SET_SECRET -> access.setSecret(response);
            case KvRequestLayout.REPLACE_KEY -> access.replaceKey(command, response);
            case KvRequestLayout.SET_STRICT -> access.setStrict(response);
            case KvRequestLayout.CHANGE_RIGHTS -> access.change(response);
            case KvRequestLayout.RAISE_ALARM -> alarms.raise(request.argument(), response);
            case KvRequestLayout.DISARM_ALARM -> alarms.disarm(request.argument(), response);
            default -> KvKeys.answer(response, KvStatus.UNSUPPORTED, 0, 0, 0);
        }
    }

    private boolean needsSpace() {
        return switch (request.operation()) {
            case KvRequestLayout.PUT,
                    KvRequestLayout.COMPARE_VERSION,
                    KvRequestLayout.COMPARE_VALUE,
                    KvRequestLayout.APPEND,
                    KvRequestLayout.LEASE_GRANT -> true;
            case KvRequestLayout.TRANSACTION ->
                transactions.has(KvItemLayout.PUT, request.buffer(), request.valueOffset());
            default -> false;
        };
    }

    /** Answers the current request, which is a valid query. */
    public void answer(final ResponseWriter response) {
        switch (request.operation()) {
            case KvRequestLayout.GET -> keys.get(response);
            case KvRequestLayout.SCAN -> scan.run(request, response);
            case KvRequestLayout.READ -> revisions.read(response);
            case KvRequestLayout.TRANSACTION -> transactions.query(request.buffer(), request.valueOffset(), response);
            case KvRequestLayout.STATE -> {
                revisions.describe(response);
                if (!access.seesEverything()) {
                    KvStateLayout.hideSizes(response);
                }
            }
            case KvRequestLayout.CHANGES -> revisions.readChanges(response);
            case KvRequestLayout.LEASE -> leases.describe(request, response);
            case KvRequestLayout.LEASES -> leases.list(request, response);
            case KvRequestLayout.SALT -> access.salt(response);
            case KvRequestLayout.RIGHTS -> access.describe(response);
            case KvRequestLayout.OWN_RIGHTS -> access.describeOwn(response);
            case KvRequestLayout.ALARMS -> alarms.list(response);
            default -> KvKeys.answer(response, KvStatus.UNSUPPORTED);
        }
    }
}
