package io.balsa.statemachine;

import io.balsa.snapshot.SnapshotSource;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The replicated service. The same commands in the same order must produce the same state and the same responses on every node.
 *
 * <p>Threading: the methods are never called at the same time. The apply thread calls all methods except
 * {@link #loadSnapshot}. That method may take a long time, so it runs on another thread. Each call sees the effects of
 * all earlier calls. Ownership: buffers are borrowed until the method returns.
 *
 * <p>With the setting {@code apply.thread}, slow calls cause no election. {@link #canTake} and {@link #checkAdministrator} then still run on
 * the consensus thread, and must be quick. A query can also answer {@linkplain ResponseWriter#later later}.
 *
 * <p>Determinism: commands must not use random numbers, the order of identity hashes, or the clock of the machine. A
 * {@link TimedStateMachine} gets the time from the cluster. Errors: see each method.
 *
 * <h2>Snapshots</h2>
 *
 * <p>If a state machine supports snapshots, the log can be shortened, restarts are fast, and new nodes can join at any time. Without
 * snapshots, everything else works, but the log is never shortened.
 *
 * <p>A snapshot must not block the state machine. {@link #beginSnapshot} immediately returns a view of the current state, and another
 * thread writes the view while commands are applied. There are three usual ways to create such a view:
 *
 * <ul>
 *   <li><b>Copy on write</b>: the state is in pages or in persistent data structures. A page that belongs to the view is copied before it
 *       is changed. After the view is closed, the pages that only the view used are released. The cost depends on the number of changes
 *       during the snapshot. The key-value store in {@code io.balsa.kv} works this way.
 *   <li><b>Copy of the memory</b>: the view copies the whole state at once. This is simple, and fast enough for a state of a few megabytes.
 *   <li><b>Iterator at a version</b>: each item keeps the versions that a view may still need, and the view reads each
 *       item as it was at the log index of the snapshot. This fits state machines that store versions anyway.
 * </ul>
 */
public interface StateMachine extends AutoCloseable {
    /** Highest possible command version. */
    int MAX_COMMAND_VERSION = 65_534;

    /** Result of {@link #usersSince} for a state machine that does not support users. */
    int NO_USERS = Integer.MAX_VALUE;

    /**
     * Returns the newest command version that this state machine can apply. The first build has version 0, which is the default. Increase
     * the version in each build that adds a command or changes how a command is applied.
     *
     * <p>During a rolling upgrade, old and new builds apply the same log. So a new build must behave exactly like the previous build until
     * {@link CommittedCommand#version} returns the new version. Until then, it must also answer new kinds of commands as the previous build
     * does. Such commands can already be in the log, because a leader with the old build accepts them.
     *
     * <p>The leader activates a version as soon as all members can apply it. A node with an older state machine then stops and reports the
     * reason. A new cluster does not wait for members that have never started.
     */
    default int commandVersion() {
        return 0;
    }

    /**
     * Returns the first command version in which sessions have users, see {@link CommittedCommand#user}. From that version on, only clients
     * with the same user can continue or close a session, or receive its events.
     *
     * <p>Return 0 in a new service. If an earlier build did not support users, return the new {@link #commandVersion}. Sessions that are
     * opened before that version is active have no user. The default is {@link #NO_USERS}.
     */
    default int usersSince() {
        return NO_USERS;
    }

    /**
     * Applies a committed command and writes its response. Called once for each command, in log order.
     *
     * <p>For invalid input, write a response, or throw a {@link CommandRejectedException} before any change. After any other exception, the
     * client gets an error. The command then counts as applied, and the changes that it has made remain. If a command throws an exception
     * on one node, it must do so in the same way on all nodes. The nodes check this, and a node that throws alone stops.
     *
     * <p>Some problems affect only this node, such as a failed disk of the state machine. In that case, throw an {@link ApplyException}, which
     * stops the node. An {@link Error}, such as a lack of memory, also stops the node. So does any exception whose cause is an {@code Error} or
     * an {@code ApplyException}. After a restart, the node applies the command again.
     */
    void apply(CommittedCommand command, ResponseWriter response);

    /**
     * Called after each batch of commands. Use it for work that is necessary only once per batch, such as flushing a database. The node
     * calls it before any query or snapshot sees the changes, and before any response leaves the node.
     *
     * <p>Batches differ between nodes, so the replicated state must not depend on them. Any exception stops the node. The default does
     * nothing.
     *
     * <p>After a restart, the node loads its newest snapshot, if there is one, and applies all later commands again. So the state machine
     * must discard the data that it has flushed before. To keep that data, implement {@link DiskStateMachine}.
     *
     * @param appliedIndex index of the last applied entry. The next entry may be partly applied: if it makes timers expire, this batch may
     *     already have handled some of those timers
     */
    default void onBatchEnd(final long appliedIndex) {}

    // The next two methods are here so that a base class can implement them for its subclasses. Kotlin rejects a
    // class that inherits the same method from two unrelated types.

    /**
     * Gives a {@link TimedStateMachine} the clock and the timers. Called once, before {@link #loadSnapshot} and before all methods of that
     * interface. Never called for other state machines. The default does nothing.
     */
    default void useTimers(final Timers timers) {}

    /**
     * Gives a {@link SessionStateMachine} an object with which it can send events. Called once, before {@link #loadSnapshot} and before all
     * methods of that interface. Never called for other state machines. The default does nothing.
     */
    default void useEvents(final Events events) {}

    /**
     * Returns whether a command may be added to the log. The leader calls this before it replicates the command. If the result is false, the
     * leader rejects the command, as it does for a full disk. Use this method to reject commands when little memory is left. After the commit it
     * is too late, because all nodes must then apply the command.
     *
     * <p>Always accept commands that make the state smaller. The method must be as fast as applying a command, and must not change the state. If
     * it throws an exception, the command is rejected. The leader asks again about a rejected command, to learn when its alert can end.
     *
     * @param pendingBytes total length of the commands that are in the log but not applied yet
     */
    default boolean canTake(final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
        return true;
    }

    /**
     * Executes a linearizable query. Must not change the state. If it throws an exception or {@link Error}, the client
     * gets the message and the node continues. If the node stopped instead, the client would repeat the query on the other nodes and stop
     * them, too.
     */
    void query(DirectBuffer query, int offset, int length, ResponseWriter response);

    /**
     * Executes a query of a user. The node always calls this overload. The default implementation calls the overload without a user.
     *
     * @param user the common name in the certificate of the client; empty if there is none
     */
    default void query(
            final String user,
            final DirectBuffer query,
            final int offset,
            final int length,
            final ResponseWriter response) {
        query(query, offset, length, response);
    }

    /**
     * Checks whether a client may administer the cluster. An administrator may change the members or the leader, and copy the whole state
     * as a snapshot. Implement this method if the state machine has users. By default, it refuses no client.
     *
     * <p>This method can only refuse. With {@code tls.mode=REQUIRED} or {@code admin.users}, the node calls it only for the users in that
     * setting, and for the members.
     *
     * <p>The node that gets the request calls this method, so the check uses the current state of that node. The method must not change the
     * state.
     *
     * @param credentials the credentials that the client has sent, see {@link io.balsa.client.ClientConfig.Builder#credentials}; may be
     *     empty
     * @throws CommandRejectedException if the client is not allowed; the client gets the message
     */
    default void checkAdministrator(final byte[] credentials) {}

    /**
     * Checks whether a user may administer the cluster. The node always calls this overload. The default implementation calls the overload
     * without a user.
     *
     * @param user the common name in the certificate of the client; empty if there is none
     */
    default void checkAdministrator(final String user, final byte[] credentials) {
        checkAdministrator(credentials);
    }

    /**
     * Returns what the node must know about the users in this state, or null. The node calls this before {@link #commandVersion}.
     *
     * <p>Only the key-value store has a guard. A state machine that wraps the store, and passes its commands on unchanged, returns the store's
     * guard. Otherwise the store cannot have users.
     */
    default @Nullable StateGuard stateGuard() {
        return null;
    }

    /**
     * Returns whether a command is only for administrators. The leader rejects it for other clients. The bytes may be invalid. Repeating such a
     * command must do no harm, because a leader with other settings may have accepted an earlier copy.
     *
     * @hidden only the range store uses it
     */
    default boolean needsAdministrator(final DirectBuffer command, final int offset, final int length) {
        return false;
    }

    /**
     * Returns why a backup of this group may not fit those of other groups, or an empty text. With a text, the node refuses to hand out its
     * snapshots, and a recovery warns.
     *
     * @hidden only the range store uses it
     */
    default String whyNoBackup() {
        return "";
    }

    /**
     * Returns why the state refuses all ordinary clients, or an empty text. Probes, metrics and the status report it like a full state. Any
     * thread may call this.
     *
     * @hidden only the range store uses it
     */
    default String whyNoClients() {
        return "";
    }

    /**
     * Returns a hash of the whole state, to compare replicas. It must be equal on all nodes that have applied the same
     * commands. The method may take a long time. {@link StateHash} helps to compute it. The default of 0 means that the
     * state cannot be compared.
     *
     * <p>If there is no {@link #quickHash}, the nodes of a running cluster call this method at the same indexes of the log. They report replicas
     * that differ. The longer the method takes, the less often the nodes call it. If the method is too slow, a node does not call it again until
     * the node restarts. It is too slow if two calls in a row exceed the setting {@code state.compare.pause.ms}, or if one call exceeds four
     * times that setting. If the method throws an exception, the state is not compared.
     */
    default long stateHash() {
        return 0;
    }

    /**
     * Quickly returns a hash of the state, or of its most important parts. The nodes of a running cluster compare this hash instead of
     * {@link #stateHash}, at regular intervals of log entries. Implement this method if the state is large. With the default of 0, the nodes use
     * {@code stateHash}.
     *
     * <p>The hash must be equal on all nodes that have applied the same commands, even after a restart and after {@link #loadSnapshot}. So it
     * must depend only on the state. For example, keep a sum of the hashes of all items. With each change, subtract the hash of the old item and
     * add the hash of the new item. A new build needs a higher {@link #commandVersion} if it changes the result of this method or of
     * {@code stateHash}.
     *
     * <p>No command is applied while this method runs, so it should take at most a millisecond. If it throws an exception, the state is not
     * compared.
     */
    default long quickHash() {
        return 0;
    }

    /**
     * Returns a view of the current state. Another thread writes the view to a snapshot while this state machine continues. The default is
     * null, which means that snapshots are not supported. The method should take no longer than it takes to apply a few commands. At most
     * one view is open at a time.
     *
     * <p>If this method throws an exception, the node logs it, continues without this snapshot, and tries again later.
     */
    default @Nullable StateSnapshot beginSnapshot() {
        return null;
    }

    /**
     * Replaces the whole state with the state that a {@link StateSnapshot} has written. The snapshot may come from another node. Must read all
     * bytes, so that {@link SnapshotSource#remaining} is 0 afterwards. If a view from {@code beginSnapshot} is still open, its content must not
     * change.
     *
     * @throws RuntimeException if the bytes are damaged or not a valid state; the node then stops, because the state may be partly replaced
     */
    default void loadSnapshot(final SnapshotSource source) {
        throw new UnsupportedOperationException("the state machine does not support snapshots: class="
                + getClass().getName() + "; implement beginSnapshot and loadSnapshot, or start without the snapshot");
    }

    @Override
    void close();
}
