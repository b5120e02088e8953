package io.balsa.testkit;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.testkit.Replicas.Applied;
import io.balsa.testkit.SplitCheck.Answer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Watches what one replica does with its keys and timers. In a {@link ServiceMachine}, it takes the place of the simulator's state machine:
 * it has no state, and tells the client to which group the key has moved.
 *
 * <p>Threading: one thread.
 */
final class KeyWatch<K, C, Q, R> implements StateMachine {
    private static final String NO_SPLIT = "does not split";

    private final GroupTrial<K, C, Q, R> trial;
    private final KeyGroup<C, Q, R> group;
    private final int hostId;

    // The running command.
    private List<Answer> answersBefore = List.of();
    private Map<Long, Long> timersBefore = Map.of();
    private boolean isFirst;
    private String outcome = NO_SPLIT;
    private int movedTo;

    /** A split after which this replica was not yet examined. */
    private @Nullable SplitCheck unexamined;

    KeyWatch(final GroupTrial<K, C, Q, R> trial, final KeyGroup<C, Q, R> group, final int hostId) {
        this.trial = trial;
        this.group = group;
        this.hostId = hostId;
    }

    /** Any command may split the group, so this notes the state before each one. */
    void beforeCommand(final CommittedCommand entry, final ServiceMachine machine) {
        final GroupTrial.Request<C> request = trial.requestIn(entry);
        outcome = NO_SPLIT;
        isFirst = !group.outcomes.containsKey(entry.index());
        if (isFirst) {
            group.replicas.expect(
                    entry.index(), request.command(), !request.isSplit() && group.owned.get(request.key()));
            answersBefore = readAll(machine);
            timersBefore = noteTimers(KeyGroup.NO_KEY, machine);
            group.emptyAnswers = group.emptyAnswers.isEmpty() ? answersBefore : group.emptyAnswers;
        }
    }

    /** @param image what {@link ServiceMachine#loadOwnImage} gets in the child */
    void onSplit(final CommittedCommand entry, final int childId, final Map<Long, Long> moved, final byte[] image) {
        outcome = "splits off group " + childId + " with the timers " + moved.keySet();
        if (isFirst) {
            final GroupTrial.Request<C> request = trial.requestIn(entry);
            final SplitCheck split = new SplitCheck(
                    group,
                    trial.keys,
                    entry,
                    childId,
                    request.isSplit() ? KeyGroup.NO_KEY : request.key(),
                    answersBefore,
                    moved);
            timersBefore.forEach((id, expiryMs) -> {
                if (trial.sharding.followsKey(id)) {
                    split.addTimer(id, group.timerKeys.getOrDefault(Map.entry(id, expiryMs), KeyGroup.NO_KEY));
                }
            });
            final KeyGroup<C, Q, R> child = trial.addChild(childId, group, split);
            split.useChildKeys(child.owned);
            child.timerKeys.putAll(group.timerKeys);
            child.emptyAnswers = group.emptyAnswers;
            child.replicas.images().put(entry.index(), image);
            group.splits.put(entry.index(), split);
        }
    }

    void afterCommand(final CommittedCommand entry, final Applied applied, final ServiceMachine machine) {
        final String expected = group.outcomes.putIfAbsent(entry.index(), outcome);
        if (expected != null && !expected.equals(outcome)) {
            throw group.replicas.fail(
                    "replicas split differently: " + group.replicas.textAt(entry.index()) + "\n  the first node "
                            + expected + "\n  node " + hostId + " " + outcome
                            + "\nusual causes: a clock, a random number, the order of a HashMap, or a field that is missing in the snapshot",
                    null);
        }
        final GroupTrial.Request<C> request = trial.requestIn(entry);
        final Answer answer = answerOf(applied.result(), applied.failure());
        movedTo = answer.movedTo();
        unexamined = group.splits.get(entry.index());
        if (request.isSplit()) {
            group.lastSplitAnswer = group.replicas.textAt(entry.index()) + ": " + answer.text();
        } else if (isFirst) {
            noteTimers(request.key(), machine);
            checkOwner(entry.index(), request.key(), applied, answer);
        }
    }

    private void checkOwner(final long index, final int key, final Applied applied, final Answer answer) {
        final boolean isOwner = group.owned.get(key);
        final boolean isRefused = answer.movedTo() != Sharding.HERE;
        final boolean hasChanged = applied.before() != applied.hash() + applied.events() + applied.timers();
        if (isOwner ? isRefused && unexamined == null : hasChanged || (!isRefused && applied.failure() == null)) {
            throw group.replicas.fail(
                    (isOwner
                                    ? "a command is sent away although the group owns its key: "
                                    : "a command is applied although its key has moved: ")
                            + group.replicas.textAt(index) + "\n  key: " + trial.keys.get(key) + "\n  answer: "
                            + answer.text()
                            + "\napply must check first whether the group owns the key, as query does; if not, it must change nothing",
                    null);
        }
    }

    boolean isSplitting() {
        return unexamined != null;
    }

    /** Called when the state shows the effects of the last command. A state on disk drops the part only with its next batch. */
    void onSettled(final ServiceMachine machine) {
        if (unexamined != null) {
            unexamined.onParent(readAll(machine), machine.timers().all());
            unexamined = null;
        }
    }

    /** Called when the replica has loaded the part. The node has not yet restored its clock, or has already advanced it. */
    void onPartLoaded(final ServiceMachine machine) {
        final SplitCheck split = Objects.requireNonNull(group.origin);
        machine.timers().pretend(split.timeMs, split.movedTimers);
        split.onChild(readAll(machine));
        machine.timers().pretend(0, null);
    }

    /** A timer that an expired timer starts belongs to the same key. */
    void aroundTimer(final long timerId, final long expiryMs, final ServiceMachine machine, final Runnable call) {
        noteTimers(KeyGroup.NO_KEY, machine);
        call.run();
        noteTimers(group.timerKeys.getOrDefault(Map.entry(timerId, expiryMs), KeyGroup.NO_KEY), machine);
    }

    /** Assigns the new timers to a key, and returns all timers. */
    private Map<Long, Long> noteTimers(final int key, final ServiceMachine machine) {
        final Map<Long, Long> timers = machine.timers().all();
        timers.forEach((id, expiryMs) -> group.timerKeys.putIfAbsent(Map.entry(id, expiryMs), key));
        return timers;
    }

    private List<Answer> readAll(final ServiceMachine machine) {
        return trial.keys.stream().map(key -> read(key, machine)).toList();
    }

    private Answer read(final K key, final ServiceMachine machine) {
        final byte[] query = trial.sharding.codecs().queries().encode(trial.sharding.read(key));
        final byte[] result;
        try {
            result = machine.answer(query);
        } catch (final Exception e) {
            return answerOf(new byte[0], e);
        }
        return answerOf(result, null);
    }

    private Answer answerOf(final byte[] result, final @Nullable Exception failure) {
        if (failure != null) {
            final String text = Replicas.text(failure);
            return new Answer(StandardCharsets.UTF_8.encode(text), text, Sharding.HERE);
        }
        final R decoded = group.replicas.decode(result);
        return new Answer(ByteBuffer.wrap(result), Replicas.text(decoded), trial.sharding.movedTo(decoded));
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        response.buffer().putInt(0, movedTo, ByteOrder.BIG_ENDIAN);
        response.length(Integer.BYTES);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

    @Override
    public StateSnapshot beginSnapshot() {
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) {
                return false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {}

    @Override
    public void close() {}
}
