package io.balsa.etcd;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.machine.KvCallers;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets open connections outlive the tokens from the time before the store concealed secrets. These tokens must end, because older backups
 * contain them. But clients of etcd do not log in again for an open stream. So this gateway then acts for their users with its own tokens.
 *
 * <p>This applies only to tokens that clients have used here. {@link ClientCertificates} rejects them on connections that open after
 * the last such token has ended.
 *
 * <p>Threading: any thread.
 */
final class RetiredTokens {
    private final KvStateMachine state;
    private final Map<ByteBuffer, byte[]> successors = new ConcurrentHashMap<>();

    RetiredTokens(final KvStateMachine state) {
        this.state = state;
    }

    /** Notes a valid token. The local state alone does not prove that: a restarted node may still have to apply the token's end. */
    void onValid(final byte[] token) {
        final byte[] successor = state.callers().successorOf(token);
        if (successor != null) {
            successors.put(ByteBuffer.wrap(token), successor);
        }
    }

    boolean hasSuccessor(final byte[] token) {
        return successors.containsKey(ByteBuffer.wrap(token));
    }

    /** Returns the token that the store expects now. */
    byte[] current(final byte[] token) {
        final byte[] successor = successors.get(ByteBuffer.wrap(token));
        final KvCallers callers = state.callers();
        return successor != null && callers.isConcealing() && !callers.knows(token) ? successor : token;
    }

    /** Forgets the tokens that have ended for another reason. */
    void tick() {
        // In this order, because the store reports that it conceals before it ends the tokens.
        successors
                .keySet()
                .removeIf(token -> !state.callers().knows(token.array())
                        && !state.callers().isConcealing());
    }
}
