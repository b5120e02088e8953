package io.balsa.simulation.scale;

import static io.balsa.simulation.SimViolation.require;
import static io.balsa.simulation.groups.LifeJudge.ONE_GROUP;
import static io.balsa.simulation.groups.LifeJudge.SAVED;

import io.balsa.log.state.Origin;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the users of one id were told, and the judges that follow from it. An <em>epoch</em> is the part of an index that each restore raises.
 *
 * <p>Threading: one thread.
 */
final class Tenant {
    static final String RESTORED = "a restore that succeeds has restored";

    /** The last wish of the application or the operator. They repeat a call until it has succeeded. */
    enum Life {
        LIVING,
        RESTORING,
        ENDING,
        ENDED
    }

    private record Write(String text, long epoch, long answeredNs) {}

    /** @param beganNs when the backup began */
    record Saved(Path file, List<String> writes, long beganNs) {}

    final int id;
    /** The members in the application's call at each start of a host. None if the group has another beginning. */
    final int[] members;

    Life life = Life.LIVING;
    boolean isWriting;
    /** When the last split was answered. It is in the future while the outcome of one is unknown. */
    long splitNs = -1;

    @Nullable
    Saved saved;

    private final List<Write> answered = new ArrayList<>();
    private long foundedOrigin;
    private boolean hasBegun;
    private boolean mayBeRestored;
    /** When a complete backup without this group has ended. */
    private long omittedNs = Long.MAX_VALUE;

    private List<String> restoredWrites = List.of();
    private long restoredNs = -1;

    Tenant(final int id, final int... members) {
        this.id = id;
        this.members = members;
    }

    /** Returns the beginning of each write of this tenant. */
    String marker() {
        return "tenant " + id + " writes ";
    }

    /** Returns whether the group is known to exist. */
    boolean isInUse() {
        return life == Life.LIVING && (!answered.isEmpty() || restoredNs >= 0);
    }

    /** Returns whether no new group may get this id. */
    boolean isUsed() {
        return isInUse() || life == Life.ENDED;
    }

    /** A replica has committed the origin of its log. Only a restore may give the id a second one. */
    void onOrigin(final int hostId, final long origin, final boolean isRestored) {
        if (!(mayBeRestored && isRestored)) {
            require(
                    origin == foundedOrigin || !hasBegun,
                    ONE_GROUP,
                    "a second group was founded: group=%d, host=%d, life=%s",
                    id,
                    hostId,
                    life);
            foundedOrigin = origin;
        }
        hasBegun = true;
    }

    void onAnswered(final String text, final long index, final long sentNs, final long nowNs) {
        require(sentNs <= omittedNs, SAVED, "a complete backup has left out group=%d, which then takes %s", id, text);
        answered.add(new Write(text, index / Origin.RESTORE_STEP, nowNs));
    }

    /** A backup was complete without this group. */
    void onOmitted(final long beganNs, final long nowNs) {
        if (life == Life.ENDING || life == Life.ENDED) {
            omittedNs = Math.min(omittedNs, nowNs);
        } else if (life == Life.LIVING) {
            require(
                    restoredNs < 0 && answered.stream().noneMatch(write -> write.answeredNs < beganNs),
                    SAVED,
                    "a complete backup leaves out group=%d",
                    id);
        }
    }

    /** Judges the state in a backup. */
    void onSaved(final Saved state, final long index) {
        if (life != Life.LIVING) {
            return;
        }
        saved = state;
        for (final Write write : answered) {
            final boolean isSaved = state.writes.contains(write.text);
            if (write.answeredNs < restoredNs) {
                require(isSaved == restoredWrites.contains(write.text), RESTORED, "saved=%b: %s", isSaved, write);
            } else if (write.answeredNs < state.beganNs
                    && (restoredNs < 0 || write.epoch >= index / Origin.RESTORE_STEP)) {
                // Until it hears of a restore, the old group may take writes.
                require(isSaved, SAVED, "the backup of index=%d lacks %s", index, write);
            }
        }
        require(state.writes.containsAll(restoredWrites), RESTORED, "group=%d lacks writes of its backup", id);
    }

    void beginRestore(final Saved source) {
        saved = source;
        life = Life.RESTORING;
        mayBeRestored = true;
        omittedNs = Long.MAX_VALUE;
    }

    /** @param beganNs when the successful command began */
    void onRestored(final List<String> writes, final long beganNs) {
        life = Life.LIVING;
        restoredWrites = writes;
        restoredNs = beganNs;
    }
}
