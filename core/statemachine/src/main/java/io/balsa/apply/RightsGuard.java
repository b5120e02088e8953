package io.balsa.apply;

import io.balsa.access.Administrators;
import io.balsa.access.Administrators.Scope;
import io.balsa.access.Caller;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.EntryType;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.StateGuard;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Gives the guarantees of {@link StateGuard}. For a state machine without one, it allows everything.
 *
 * <p>A restarted node has the rights of its snapshot, and does not know how much of its log it had applied. So it trusts these rights only
 * if the log cannot have changed them. For this to be enough, a change of rights is applied only when it is on this node's disk.
 *
 * <p>Threading: the owner of the state.
 */
public final class RightsGuard {
    private static final int HEAD_LENGTH = CommandFrame.ENTRY_HEAD_LENGTH;

    /** All replicas without a guard share this object. It never changes. */
    private static final RightsGuard NONE = new RightsGuard(null, new SessionTable(0), new ApplyProgress());

    private final @Nullable StateGuard machine;
    private final SessionTable sessions;
    private final ApplyProgress progress;
    private LongSupplier durableIndex = () -> Long.MAX_VALUE;
    private BooleanSupplier hasWholeLog = () -> true;
    /** Until this index is applied, the rights may be older than those that this node has enforced. */
    private long doubtedUntilIndex;
    /** Whether the log was whole at the last commit. */
    private boolean wasWhole = true;

    private @Nullable UnsafeBuffer concealed;

    private RightsGuard(final @Nullable StateGuard machine, final SessionTable sessions, final ApplyProgress progress) {
        this.machine = machine;
        this.sessions = sessions;
        this.progress = progress;
    }

    static RightsGuard of(
            final @Nullable StateGuard machine, final SessionTable sessions, final ApplyProgress progress) {
        return machine == null ? NONE : new RightsGuard(machine, sessions, progress);
    }

    /**
     * Called at the start of the node, after the snapshot was loaded.
     *
     * @param durable returns the index of the last entry on this node's disk
     * @param isWhole returns false if the node has lost entries, or gets no new entries because it is not a member
     */
    public void start(
            final LogCursor log, final long lastIndex, final LongSupplier durable, final BooleanSupplier isWhole) {
        if (machine == null) {
            return;
        }
        durableIndex = durable;
        hasWholeLog = isWhole;
        wasWhole = isWhole.getAsBoolean();
        // With rights in force, any entry may have ended a login, because entries move the clock.
        if (machine.isGuarding() || hasChangeOfRights(log, lastIndex)) {
            doubtedUntilIndex = lastIndex;
        }
    }

    /** Returns the guard of the state machine, or null. Any thread may call this. */
    public @Nullable StateGuard machine() {
        return machine;
    }

    /** Returns whether the node may answer from its state without asking the leader. */
    public boolean areRightsTrusted() {
        final long neededIndex = wasWhole ? doubtedUntilIndex : durableIndex.getAsLong();
        return machine == null || (progress.appliedIndex() >= neededIndex && hasWholeLog.getAsBoolean());
    }

    /** See {@link StateGuard#needsNoRights}. */
    public boolean needsNoRights(final DirectBuffer query, final int offset, final int length) {
        return machine == null || machine.needsNoRights(query, offset, length);
    }

    /** Called with each new commit index. A node that has got its lost entries back must still apply them. */
    void onCommit(final long index) {
        if (machine == null) {
            return;
        }
        if (!wasWhole) {
            doubtedUntilIndex = Math.max(doubtedUntilIndex, index);
        }
        wasWhole = hasWholeLog.getAsBoolean();
    }

    /** Returns the refusal for the payload of a command's entry, or null; see {@link StateGuard#screen}. */
    public StateGuard.@Nullable Denial screen(
            final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        if (machine == null || !machine.isGuarding()) {
            return null;
        }
        final String user = Objects.requireNonNullElse(sessions.ownerOf(sessionId), "");
        return machine.screen(user, progress.commandVersion(), buffer, offset + HEAD_LENGTH, length - HEAD_LENGTH);
    }

    /** Returns the refusal for the payload of an entry that {@link StateGuard#needsAdministrator}, or null. */
    public StateGuard.@Nullable Denial screen(
            final Administrators rule, final Caller caller, final DirectBuffer buffer, final int offset) {
        final StateGuard guard = Objects.requireNonNull(machine);
        return rule.allows(Scope.STORE, caller, guard.loginOf(caller.user(), buffer, offset + HEAD_LENGTH))
                ? null
                : guard.forbidden(progress.commandVersion());
    }

    /**
     * Returns a copy of the payload of a command's entry without its secrets, or null if it has none; see {@link StateGuard#conceal}. The
     * copy starts at offset 0, and is valid until the next call. The entry must be applied with the version that is active now.
     */
    public @Nullable DirectBuffer conceal(final DirectBuffer buffer, final int offset, final int length) {
        if (machine == null
                || progress.commandVersion() < machine.concealsSince()
                || !machine.hasSecrets(buffer, offset + HEAD_LENGTH, length - HEAD_LENGTH)) {
            return null;
        }
        if (concealed == null || concealed.capacity() < length) {
            concealed = new UnsafeBuffer(new byte[BitUtil.findNextPositivePowerOfTwo(length)]);
        }
        concealed.putBytes(0, buffer, offset, length);
        machine.conceal(concealed, HEAD_LENGTH, length - HEAD_LENGTH);
        return concealed;
    }

    /** Passes the payload of a command's entry to {@link StateGuard#mark}. */
    public void mark(final DirectBuffer buffer, final int offset, final int length) {
        if (machine != null) {
            machine.mark((MutableDirectBuffer) buffer, offset + HEAD_LENGTH, length - HEAD_LENGTH);
        }
    }

    void onVersion(final int previous) {
        if (machine != null) {
            machine.onVersion(previous, progress.commandVersion());
        }
    }

    /** Returns whether the applied entries are known to contain no copy of a command that {@link #screen} has refused. */
    public boolean isNew(final long sessionId, final long sequence) {
        return sessions.isNew(sessionId, sequence);
    }

    /** Returns the index up to which no entry {@link #mustWait}. This does not call the state machine. */
    long lastSafeIndex() {
        return machine == null ? Long.MAX_VALUE : durableIndex.getAsLong();
    }

    /** Returns whether the entry at the cursor must wait for this node's disk. */
    boolean mustWait(final LogCursor entry) {
        return machine != null && entry.index() > durableIndex.getAsLong() && changesRights(entry);
    }

    private boolean hasChangeOfRights(final LogCursor log, final long lastIndex) {
        log.seek(progress.appliedIndex() + 1);
        while (log.next(lastIndex)) {
            if (changesRights(log)) {
                return true;
            }
        }
        return false;
    }

    private boolean changesRights(final LogCursor entry) {
        return machine != null
                && entry.type() == EntryType.COMMAND
                && machine.changesRights(
                        entry.buffer(), entry.payloadOffset() + HEAD_LENGTH, entry.payloadLength() - HEAD_LENGTH);
    }
}
