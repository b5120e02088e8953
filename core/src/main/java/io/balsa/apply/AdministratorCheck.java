package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ServiceCall;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Asks the state machine whether a client may administer the cluster, see {@link StateMachine#checkAdministrator}.
 *
 * <p>Threading: the duty cycle.
 */
public final class AdministratorCheck {
    private final ReplicatedState state;

    AdministratorCheck(final ReplicatedState state) {
        this.state = state;
    }

    /** Returns whether the state machine can decide now. It cannot decide while it loads a snapshot, or runs on the apply thread. */
    public boolean isPossible() {
        return state.progress.isAtHand();
    }

    /**
     * Returns whether the state contains everything that was acknowledged before the given term began. If not, the state may lack a recent
     * login, and an administrator could be wrongly rejected.
     *
     * @param term the current term of a leader
     */
    public boolean isCurrent(final long term) {
        return state.progress.termOnCycle() == term;
    }

    /** Returns whether the rights are at least as new as all rights that this node has enforced, see {@link RightsGuard}. */
    public boolean areRightsTrusted() {
        return state.rights.areRightsTrusted();
    }

    /**
     * Returns why a client may not administer the cluster, or null if it may. Call this only if {@link #isPossible} returns true.
     *
     * @param credentials the credentials that the client has sent
     */
    public @Nullable String whyNot(final long connectionId, final byte[] credentials) {
        state.progress.requireNotLent();
        final String user = state.users().ofConnection(connectionId);
        if (!state.users().mayAdminister(user)) {
            return "this client may not administer the group: user=" + (user.isEmpty() ? "none" : user)
                    + "; use a certificate whose name is in the host's setting admin.users";
        }
        state.runningCall().begin(ServiceCall.ADMISSION);
        try {
            state.machine.checkAdministrator(user, credentials);
            return null;
        } catch (final CommandRejectedException e) {
            return String.valueOf(e.getMessage());
        } catch (final Throwable e) {
            // Report the exception as a rejection: a client's request must not be able to stop the node.
            MachineCalls.throwUnlessHarmless(e);
            return "the state machine could not decide who may administer the cluster: cause=" + MachineCalls.textOf(e);
        } finally {
            state.runningCall().end();
        }
    }
}
