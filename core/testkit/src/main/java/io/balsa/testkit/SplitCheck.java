package io.balsa.testkit;

import io.balsa.statemachine.CommittedCommand;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges one split by the answers for all keys: those of the parent before it, and those of the parent and the child right after it. A key has
 * moved if the parent now sends its clients away. The two groups report in any order, and once for each replica.
 *
 * <p>Threading: one thread.
 */
final class SplitCheck {
    /** The answer of a group for one key. */
    record Answer(ByteBuffer bytes, String text, int movedTo) {
        boolean isSame(final Answer other) {
            return bytes.equals(other.bytes);
        }

        boolean isHere() {
            return movedTo == Sharding.HERE;
        }
    }

    final long timeMs;
    /** The expiries of the timers that the child has got, by id. */
    final Map<Long, Long> movedTimers;

    private final KeyGroup<?, ?, ?> parent;
    private final List<?> keys;
    private final long index;
    private final int childId;
    private final int changedKey;
    private final BitSet ownedBefore;
    private final List<Answer> before;
    private final Map<Long, Integer> timerKeys = new TreeMap<>();
    private BitSet childKeys = new BitSet();
    private List<Answer> inParent = List.of();
    private List<Answer> inChild = List.of();
    private Set<Long> keptTimers = Set.of();

    /** @param changedKey the key of a command that splits besides its usual work, or {@link KeyGroup#NO_KEY} */
    SplitCheck(
            final KeyGroup<?, ?, ?> parent,
            final List<?> keys,
            final CommittedCommand entry,
            final int childId,
            final int changedKey,
            final List<Answer> before,
            final Map<Long, Long> movedTimers) {
        this.parent = parent;
        this.keys = keys;
        index = entry.index();
        timeMs = entry.timeMs();
        this.childId = childId;
        this.changedKey = changedKey;
        ownedBefore = (BitSet) parent.owned.clone();
        this.before = before;
        this.movedTimers = movedTimers;
    }

    /** Adds a timer that the parent had before the split. */
    void addTimer(final long timerId, final int key) {
        // The timer of a deleted key may just wait to be ignored.
        if (key != KeyGroup.NO_KEY && key != changedKey && ownedBefore.get(key) && hadData(key)) {
            timerKeys.put(timerId, key);
        }
    }

    /** Sets where the keys of the child are recorded. */
    void useChildKeys(final BitSet owned) {
        childKeys = owned;
    }

    void onParent(final List<Answer> answers, final Map<Long, Long> timers) {
        if (inParent.isEmpty()) {
            ownedBefore.stream().filter(key -> !answers.get(key).isHere()).forEach(childKeys::set);
            parent.owned.andNot(childKeys);
        }
        inParent = answers;
        keptTimers = timers.keySet();
        judge();
    }

    void onChild(final List<Answer> answers) {
        inChild = answers;
        judge();
    }

    private void judge() {
        if (!inParent.isEmpty() && !inChild.isEmpty()) {
            for (int key = 0; key < keys.size(); key++) {
                if (ownedBefore.get(key)) {
                    judgeOwned(key);
                } else if (!before.get(key).isHere()) {
                    judgeGone(key);
                }
            }
            timerKeys.forEach(this::judgeTimer);
        }
    }

    private void judgeOwned(final int key) {
        final Answer kept = inParent.get(key);
        final Answer moved = inChild.get(key);
        final Answer owner = kept.isHere() ? kept : moved;
        if (!kept.isHere() && kept.movedTo() != childId && kept.movedTo() != Sharding.ELSEWHERE) {
            throw fail(
                    "after a split, the parent names the wrong group",
                    key,
                    "the parent must name the child that has got the key");
        }
        if (!owner.isHere()) {
            throw fail("after a split, neither group owns a key", key, "check the bounds that the child gets");
        }
        if (key != changedKey && !owner.isSame(before.get(key))) {
            throw fail(
                    "a split has lost or changed a key",
                    key,
                    kept.isHere()
                            ? "the parent must keep the key, or name the child in its answer; check the bounds"
                            : "the part must contain all data of the key; check the bounds, other maps or key ranges, and that the part is a copy");
        }
        if (kept.isHere() && moved.isSame(kept) && hadData(key)) {
            throw fail(
                    "after a split, both groups have a key",
                    key,
                    "the parent must drop the part, and name the child in its answer");
        }
    }

    /** A client that has missed an earlier split may be sent on by way of the child. */
    private void judgeGone(final int key) {
        final Answer named = inParent.get(key);
        if (named.isHere() || (named.movedTo() == childId && inChild.get(key).isHere())) {
            throw fail(
                    "a split has forgotten where an earlier split has moved a key",
                    key,
                    "the parent must still name that group, or pass its name on to the child");
        }
    }

    private void judgeTimer(final long timerId, final int key) {
        final boolean hasKeyMoved = !inParent.get(key).isHere();
        if (hasKeyMoved != movedTimers.containsKey(timerId)) {
            final String what = !hasKeyMoved
                    ? "a split has moved a timer without its key"
                    : keptTimers.contains(timerId)
                            ? "a split has moved a key without its timer"
                            : "a split has cancelled the timer of a moved key";
            throw fail(
                    what,
                    "\n  key: " + keys.get(key) + "\n  timer: " + timerId + "\n  moved timers: " + movedTimers.keySet(),
                    "pass exactly the timers of the moved keys to split; if this timer belongs to no key, override Sharding.followsKey");
        }
    }

    private boolean hadData(final int key) {
        return !before.get(key).isSame(parent.emptyAnswers.get(key));
    }

    private AssertionError fail(final String what, final int key, final String advice) {
        return fail(
                what,
                "\n  key: " + keys.get(key) + "\n  before: " + before.get(key).text() + "\n  parent: "
                        + inParent.get(key).text() + "\n  child: "
                        + inChild.get(key).text(),
                advice);
    }

    AssertionError fail(final String what, final String details, final String advice) {
        return parent.replicas.fail(
                what + ": " + parent.replicas.textAt(index) + ", child=" + childId + details + "\n" + advice, null);
    }
}
