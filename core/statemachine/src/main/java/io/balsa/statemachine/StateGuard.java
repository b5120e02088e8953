package io.balsa.statemachine;

import io.balsa.access.Login;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the node about the rights and the room in a state, see {@link StateMachine#stateGuard}. This interface is internal. The node then gives four more
 * guarantees:
 *
 * <ul>
 *   <li>It never answers with rights older than those that it has already enforced, not even after a restart.
 *   <li>It keeps the commands of unknown clients out of the log.
 *   <li>It asks for the users of the state before it lets a client administer the cluster or the state.
 *   <li>From the command version {@link #concealsSince} on, each command passes {@link #conceal} before it enters the log.
 * </ul>
 *
 * <p>Threading: the apply thread. Only {@link #onVersion} may change the state. Ownership: buffers are borrowed until the method returns.
 */
public interface StateGuard {
    /** Maximum length of {@link Denial#substitute} in bytes. */
    int MAX_SUBSTITUTE_LENGTH = 16;

    /**
     * The refusal of a command. The node does not change the buffers.
     *
     * @param response the response for the client
     * @param substitute a short command that changes nothing and has this response
     */
    record Denial(DirectBuffer response, DirectBuffer substitute) {}

    /** Returns whether the current state refuses unknown clients. */
    boolean isGuarding();

    /** Returns why the state rejects a write of this length from all users, or an empty text. Any thread may call this. */
    String whyNoWrites(int commandBytes);

    /** Returns by how many bytes the memory lets the state grow. Any thread may call this. */
    long freeBytes();

    /** Returns what raises the numbers of the state after a restore. */
    default Renumbering renumbering() {
        return Renumbering.NONE;
    }

    /** Returns whether {@link #tidy} has work. */
    boolean isUntidy();

    /** Takes one short step to give unused memory back. The node calls it once per tick, so it needs no command. */
    void tidy();

    /** Lets the leader note in a command what the preceding {@link StateMachine#canTake} has found. The call may be repeated. */
    void mark(MutableDirectBuffer command, int offset, int length);

    /** Returns whether every client may send a query, so that outdated rights do no harm. The bytes may be invalid. */
    default boolean needsNoRights(final DirectBuffer query, final int offset, final int length) {
        return false;
    }

    /** Returns whether a command may change the rights. The result depends only on the bytes, which may be invalid. */
    boolean changesRights(DirectBuffer command, int offset, int length);

    /**
     * Returns the refusal of a command whose sender is unknown, or null if the command belongs into the log.
     *
     * @param user see {@link CommittedCommand#user}
     * @param version the active command version
     */
    @Nullable
    Denial screen(String user, int version, DirectBuffer command, int offset, int length);

    /** Returns what the users say about a client with the credentials of {@link StateMachine#checkAdministrator}, at a time of the cluster. */
    Login loginOf(String user, byte[] credentials, long nowMs);

    /** Returns whether credentials derive from the {@link #ownKey} of a member. A gateway sends them for a client that it has checked. */
    boolean isOfMember(byte[] credentials);

    /** Returns whether a command is only for administrators. The result depends only on the bytes, which may be invalid. */
    boolean needsAdministrator(DirectBuffer command, int offset, int length);

    /** Returns what the users say about the sender of a command that {@link #needsAdministrator}. */
    Login loginOf(String user, DirectBuffer command, int offset);

    /** Returns the refusal of a command whose sender is no administrator, for the active command version. */
    Denial forbidden(int version);

    /** Returns the first command version that keeps secrets out of the log. Any thread may call this. */
    int concealsSince();

    /** Called when an entry activates a command version. Before a snapshot is loaded, it is called with two equal versions. */
    void onVersion(int previous, int active);

    /** Returns whether {@link #conceal} may change a command. The bytes may be invalid. */
    boolean hasSecrets(DirectBuffer command, int offset, int length);

    /** Replaces the secrets in a command by bytes that give no access if a client sends them. Only the leader calls this. */
    void conceal(MutableDirectBuffer command, int offset, int length);

    /** Returns the secret by which the peers recognize requests of this node. The node sends it only to them, and never stores it. */
    UUID ownKey();

    /** Receives the {@link #ownKey} of a peer. The consensus duty cycle calls both methods, also while the apply thread runs. */
    void onPeerKey(int peerId, UUID key);
}
