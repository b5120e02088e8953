package io.balsa.ranges.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.ranges.Snapshot;
import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Commit;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.RegisterOperation;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.range.Head;
import io.balsa.ranges.range.Held;
import io.balsa.ranges.range.MemoryRows;
import io.balsa.ranges.range.Range;
import io.balsa.ranges.range.RecentValues;
import io.balsa.simulation.SimScheduler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sees each command when its first replica applies it, and so knows the newest state of every group. */
final class Overseer {
    /** The real name differs in length from one start to the next, and so would the run of a seed. */
    static final Key PROCESS_NAME = Key.of("123@simulated".getBytes(UTF_8));

    /** A little less than the register keeps a pin. */
    private static final long PIN_MS = 59_000;

    /** A jump of the clock counts no more than this against a pin. */
    private static final long LONGEST_STEP_MS = 4_000;

    private record Applied(int groupId, long index) {}

    private record State(Head head, Set<Id> openLocks, int leftovers) {}

    final Judge judge;
    final SerialStore store;

    /** A snapshot without a reference would end when the garbage collector decides, and the run would not repeat. */
    final List<Snapshot> unclosed = new ArrayList<>();

    /** Whether the calls are short, and spread over all keys. They then conflict rarely, and commit in convoys. */
    final boolean isRoomy;

    /** The ranges of a run share it. */
    final RecentValues recent;

    private final Map<Applied, Integer> responseHashes = new HashMap<>();
    private final Map<Integer, State> ranges = new TreeMap<>();
    private final Map<Id, Long> pinnedAtMs = new TreeMap<>();
    private final Set<Id> records = new HashSet<>();
    private final Set<Long> changes = new HashSet<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private long reshapedNs;
    private long horizon;
    private long lastCommandTimeMs;
    private long timeMs;

    Overseer(final SimScheduler scheduler, final long seed) {
        // With little heap, transactions lose the values of their versions, and need pins.
        recent = new RecentValues(seed % 5 < 2 ? 1_000 : 1 << 20);
        isRoomy = seed % 7 % 2 == 0;
        judge = new Judge(scheduler);
        store = new SerialStore(judge);
    }

    void count(final String event) {
        counts.merge(event, 1, Integer::sum);
    }

    Map<String, Integer> counts() {
        return counts;
    }

    /** Returns whether no replica has applied this command before. */
    boolean isFirst(final int groupId, final long index, final byte[] response, final Object state) {
        final int hash = Objects.hash(Arrays.hashCode(response), state);
        final Integer earlier = responseHashes.putIfAbsent(new Applied(groupId, index), hash);
        judge.require(
                earlier == null || earlier == hash,
                Invariant.SOUND,
                () -> "group=" + groupId + " differs at index=" + index);
        return earlier == null;
    }

    void onRange(final int groupId, final Range range, final MemoryRows rows) {
        final Head head = range.head();
        judge.require(
                head.bytes() == rows.dataBytes() && head.liveBytes() >= 0 && head.oldBytes() >= 0,
                Invariant.SOUND,
                () -> "group=" + groupId + " has " + rows.dataBytes() + " bytes, but " + head);
        judge.require(rows.listsRewrittenKeys(head), Invariant.SOUND, () -> "group=" + groupId + " lists wrong keys");
        judge.require(
                head.horizon() <= horizon, Invariant.HORIZON, () -> "the register's is " + horizon + ", but " + head);
        final State before = ranges.put(
                groupId,
                new State(
                        head,
                        range.locks().locks().stream()
                                .filter(held -> !held.isCommitted())
                                .map(held -> held.lock().id())
                                .collect(Collectors.toSet()),
                        range.locks().locks().size() + range.locks().claims().size() + (range.hasClears() ? 1 : 0)));
        judge.require(
                head.hasFormatTwo() || head.droppedUntil() == 0,
                Invariant.SOUND,
                () -> "format 1 cannot store " + head);
        if (range.hasClears()) {
            count("clears left");
        }
        if (range.locks().locks().stream().anyMatch(Held::isCommitted)) {
            count("commits waiting");
        }
        if (before == null || !before.head.span().equals(head.span()) || before.head.isFrozen() != head.isFrozen()) {
            reshapedNs = judge.scheduler().nowNs();
            count(before == null ? "splits" : head.isFrozen() ? "merges" : "new bounds");
            serving()
                    .forEach((otherId, span) -> judge.require(
                            otherId == groupId
                                    || head.isFrozen()
                                    || span.within(head.span()).isEmpty(),
                            Invariant.ONE_OWNER,
                            () -> "group=" + otherId + " has " + span + ", and group=" + groupId + " has "
                                    + head.span()));
        }
    }

    /** Returns the time of the last split or merge. */
    long reshapedNs() {
        return reshapedNs;
    }

    Map<Integer, Span> serving() {
        final Map<Integer, Span> spans = new TreeMap<>();
        ranges.forEach((groupId, state) ->
                spans.compute(groupId, (id, none) -> state.head.isFrozen() ? null : state.head.span()));
        return spans;
    }

    Head headOf(final int groupId) {
        return ranges.get(groupId).head;
    }

    void onRegister(final In request, final In response, final long commandTimeMs) {
        timeMs += Math.min(commandTimeMs - lastCommandTimeMs, LONGEST_STEP_MS);
        lastCommandTimeMs = commandTimeMs;
        switch (RegisterOperation.read(request)) {
            case COMMIT -> {
                final Id id = request.id();
                final long version = response.number();
                request.list(In::span);
                request.list(In::id).forEach(this::onRecordDeleted);
                count(version == Commit.NONE ? "refused commits" : "commits");
                if (version != Commit.NONE) {
                    records.add(id);
                    count(store.onCommitted(id, version) > 1 ? "convoys" : "single commits");
                }
            }
            case RELEASE -> request.list(In::id).forEach(this::onRecordDeleted);
            case FINISHED -> {
                count("finished by a keeper");
                onRecordDeleted(request.id());
            }
            case PIN -> {
                final long nonce = request.number();
                if (response.flag()) {
                    onPinned(new Id(response.number(), nonce));
                }
                if (request.flag()) {
                    request.number();
                }
                judge.require(
                        !request.hasMore() || request.key().equals(PROCESS_NAME),
                        Invariant.REPEATABLE,
                        () -> "a pin has the name of the real process");
            }
            case UNPIN -> pinnedAtMs.remove(request.id());
            case HORIZON -> onHorizon(response.number());
            case BEGIN_SPLIT, BEGIN_MERGE -> response.list(Change::read).forEach(change -> changes.add(change.id()));
            case END_CHANGE -> changes.remove(request.number());
            default -> count("settled");
        }
    }

    private void onRecordDeleted(final Id id) {
        records.remove(id);
        ranges.forEach((groupId, state) -> judge.require(
                !state.openLocks.contains(id), Invariant.RECORD, () -> "group=" + groupId + " has a lock of id=" + id));
    }

    List<Id> pins() {
        return List.copyOf(pinnedAtMs.keySet());
    }

    /** Returns whether the register must still have a pin. */
    boolean holds(final Id pin) {
        return pinnedAtMs.containsKey(pin) && timeMs - pinnedAtMs.get(pin) <= PIN_MS;
    }

    private void onPinned(final Id pin) {
        pinnedAtMs.put(pin, timeMs);
        onHorizon(horizon);
    }

    private void onHorizon(final long version) {
        horizon = Math.max(horizon, version);
        pinnedAtMs.forEach((pin, sinceMs) -> judge.require(
                horizon <= pin.version() || timeMs - sinceMs > PIN_MS,
                Invariant.HORIZON,
                () -> "horizon=" + horizon + ", pin=" + pin));
    }

    /** Returns what the keepers have still to do, or null. */
    String unfinished() {
        if (!records.isEmpty() || !changes.isEmpty()) {
            return "records=" + records + ", changes=" + changes;
        }
        return ranges.entrySet().stream()
                .filter(range -> !range.getValue().head.isFrozen())
                .filter(range ->
                        range.getValue().leftovers > 0 || range.getValue().head.oldBytes() > 0)
                .map(range -> "group=" + range.getKey() + ": " + range.getValue())
                .findFirst()
                .orElse(null);
    }
}
