package io.balsa.kv.machine;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvText;
import io.balsa.kv.store.BPlusTree;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.RestoreEpoch;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A store that reports which user changes one given key. It is used with {@link io.balsa.backup.LogHistory}. This class checks the key
 * after each command and each timer. So it also reports changes caused by a transaction or by the end of a lease. It never reports a
 * command that was rejected or repeated.
 *
 * <p>Threading: one thread.
 */
public final class KvAudit implements TimedStateMachine {
    /** How the user who made a change was identified. */
    public enum Proof {
        /** The client did not identify a user. */
        NONE,
        /** The user was identified by a client certificate. */
        CERTIFICATE,
        /** The user was identified by the token from a login with a password. */
        LOGIN,
        /** No client made the change: the lease of the key has expired. */
        EXPIRY
    }

    /**
     * A change of the key.
     *
     * @param index log index of the command; 0 if the expiry of a lease caused the change
     * @param timeMs milliseconds since 1970; 0 if the log has no times yet
     * @param user name of the user; empty if there is none
     * @param sessionId id of the session, 0 for an expiry
     * @param request the command as text
     */
    public record Change(
            long index, long timeMs, boolean isDelete, String user, Proof proof, long sessionId, String request) {}

    private static final long MISSING = -1;

    private final KvStateMachine store = new KvStateMachine();
    private final UnsafeBuffer key;
    private final Consumer<Change> changes;
    private long version = MISSING;
    private long firstIndex = MISSING;

    /** Creates an empty store. */
    public KvAudit(final byte[] key, final Consumer<Change> changes) {
        if (key.length == 0 || key.length > KvRequestLayout.MAX_KEY_LENGTH) {
            throw new IllegalArgumentException(
                    "invalid key: length=" + key.length + "; use 1 to " + KvRequestLayout.MAX_KEY_LENGTH + " bytes");
        }
        this.key = new UnsafeBuffer(key.clone());
        this.changes = changes;
    }

    /** Returns the log index of the key's last change in the loaded snapshot. Returns a negative number if the snapshot lacks the key, or a restore has brought it. */
    public long indexInSnapshot() {
        return firstIndex;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        store.apply(command, response);
        if (hasChanged()) {
            final KvCallers callers = store.parts().access.callers();
            final byte[] token = tokenOf(command);
            final String loggedIn = callers.userOf("", token, command.timeMs());
            final Proof ofToken = callers.isOfGateway(token) ? Proof.CERTIFICATE : Proof.LOGIN;
            final Proof ofSession = command.user().isEmpty() ? Proof.NONE : Proof.CERTIFICATE;
            changes.accept(new Change(
                    command.index(),
                    command.timeMs(),
                    version == MISSING,
                    loggedIn == null ? command.user() : loggedIn,
                    loggedIn == null ? ofSession : ofToken,
                    command.sessionId(),
                    KvText.request(command.buffer(), command.offset(), command.length())));
        }
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        store.onTimer(timerId, expiryMs);
        if (hasChanged()) {
            changes.accept(new Change(0, expiryMs, true, "", Proof.EXPIRY, 0, ""));
        }
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        store.loadSnapshot(source);
        hasChanged();
        final long offset = store.parts().store.versionOf(0);
        final boolean isOfThisLog = offset == 0 || RestoreEpoch.of(version - offset) > 0;
        firstIndex = version != MISSING && isOfThisLog ? version - offset : MISSING;
    }

    /** Returns the token of a valid request; empty if the request has no token. */
    private static byte[] tokenOf(final CommittedCommand command) {
        final KvRequest request = new KvRequest();
        request.wrap(command.buffer(), command.offset(), command.length());
        final byte[] token = new byte[request.operation() == KvRequestLayout.AS_USER ? request.keyLength() : 0];
        request.buffer().getBytes(request.keyOffset(), token);
        return token;
    }

    private boolean hasChanged() {
        final long before = version;
        final BPlusTree tree = store.parts().store.current();
        version = tree.seek(key, 0, key.capacity()) ? tree.version() : MISSING;
        return version != before;
    }

    @Override
    public int commandVersion() {
        return store.commandVersion();
    }

    @Override
    public StateGuard stateGuard() {
        return store.stateGuard();
    }

    @Override
    public int timedSince() {
        return store.timedSince();
    }

    @Override
    public int usersSince() {
        return store.usersSince();
    }

    @Override
    public void useTimers(final Timers timers) {
        store.useTimers(timers);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        store.query(query, offset, length, response);
    }

    @Override
    public void close() {
        store.close();
    }
}
