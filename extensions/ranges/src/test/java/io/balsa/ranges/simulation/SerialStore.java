package io.balsa.ranges.simulation;

import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.ranges.Transaction;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** The store as one map, in which the commits take effect in the register's order. It judges what the callers see. */
final class SerialStore {
    /** What a function throws on purpose. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** A put, a delete, an add or a clear. */
    interface Change extends Consumer<NavigableMap<Key, byte[]>> {}

    /** One call of {@code run}. */
    static final class Run {
        long ackedBefore;
        Try committed;
        boolean isRefused;
    }

    /** What a read has returned, and what its attempt had changed before it. */
    record Seen(Span span, boolean isBackward, int limit, List<Change> own, List<Map.Entry<byte[], byte[]>> found) {}

    /** One attempt of a call. */
    static final class Try {
        final List<Seen> reads = new ArrayList<>();
        final List<Change> changes = new ArrayList<>();
        Transaction transaction;
        Run run;
        long version;

        /** Whether all its steps have run. */
        boolean isComplete;
    }

    private final Judge judge;

    /** The state at each version. */
    private final List<NavigableMap<Key, byte[]>> states = new ArrayList<>(List.of(new TreeMap<>()));

    private final IdentityHashMap<Transaction, Try> attempts = new IdentityHashMap<>();
    private final Map<Id, List<Try>> sent = new HashMap<>();
    private long ackedVersion;

    SerialStore(final Judge judge) {
        this.judge = judge;
    }

    long version() {
        return states.size() - 1L;
    }

    long ackedVersion() {
        return ackedVersion;
    }

    Run beginRun() {
        final Run run = new Run();
        run.ackedBefore = ackedVersion;
        return run;
    }

    Try beginAttempt(final Run run, final Transaction transaction) {
        checkFresh(transaction.version(), run.ackedBefore);
        final Try attempt = new Try();
        attempt.run = run;
        attempt.transaction = transaction;
        attempts.put(transaction, attempt);
        return attempt;
    }

    void checkFresh(final long readVersion, final long ackedBefore) {
        judge.require(
                readVersion >= ackedBefore,
                Invariant.REAL_TIME,
                () -> "version=" + readVersion + ", acknowledged=" + ackedBefore);
    }

    /** Even an attempt that never commits must read a consistent state. */
    void checkRead(final Seen seen, final long atVersion) {
        judge.require(
                matches(seen, atVersion),
                Invariant.SERIAL,
                () -> "keys=" + seen.span + ", version=" + atVersion + ", expected=" + expected(seen, atVersion)
                        + ", found=" + textOf(seen.found));
    }

    void checkPlainGet(final Seen seen, final long ackedBefore) {
        judge.require(
                LongStream.rangeClosed(ackedBefore, version()).anyMatch(at -> matches(seen, at)),
                Invariant.REAL_TIME,
                () -> "a plain get of " + seen.span + " found " + textOf(seen.found) + ", versions=" + ackedBefore
                        + " to " + version());
    }

    private boolean matches(final Seen seen, final long atVersion) {
        return expected(seen, atVersion).equals(textOf(seen.found));
    }

    private NavigableMap<Key, byte[]> stateAfter(final long version, final List<Change> changes) {
        final NavigableMap<Key, byte[]> state = new TreeMap<>(states.get((int) version));
        changes.forEach(change -> change.accept(state));
        return state;
    }

    private List<String> expected(final Seen seen, final long atVersion) {
        final NavigableMap<Key, byte[]> state =
                seen.span.of(seen.own.isEmpty() ? states.get((int) atVersion) : stateAfter(atVersion, seen.own));
        return textOf((seen.isBackward ? state.descendingMap() : state)
                .entrySet().stream()
                        .limit(seen.limit)
                        .map(entry -> Map.entry(entry.getKey().bytes(), entry.getValue()))
                        .toList());
    }

    /** Each value begins with a unique number. */
    private static List<String> textOf(final List<Map.Entry<byte[], byte[]>> entries) {
        return entries.stream()
                .map(entry -> Key.of(entry.getKey()) + "="
                        + HexFormat.of().formatHex(entry.getValue(), 0, Math.min(entry.getValue().length, Long.BYTES))
                        + "/" + entry.getValue().length)
                .toList();
    }

    void onSent(final Id id, final List<? extends Transaction> members) {
        sent.put(id, members.stream().map(attempts::get).toList());
    }

    /** Returns the number of transactions. */
    int onCommitted(final Id id, final long lastVersion) {
        final List<Try> members = sent.get(id);
        if (members.get(members.size() - 1).version != lastVersion) {
            members.forEach(attempt -> commit(id, attempt));
            judge.require(
                    lastVersion == version(),
                    Invariant.SERIAL,
                    () -> "version=" + lastVersion + ", expected=" + version());
        }
        return members.size();
    }

    private void commit(final Id id, final Try attempt) {
        judge.require(attempt.run.committed == null, Invariant.ONCE, () -> "a call commits again: id=" + id);
        judge.require(!attempt.run.isRefused, Invariant.ONCE, () -> "a call commits after its failure: id=" + id);
        judge.require(attempt.isComplete, Invariant.ONCE, () -> "a part of a function commits: id=" + id);
        attempt.reads.forEach(seen -> checkRead(seen, version()));
        states.add(stateAfter(version(), attempt.changes));
        attempt.run.committed = attempt;
        attempt.version = version();
    }

    void onReturned(final Try attempt) {
        judge.require(
                attempt.isComplete && Objects.equals(attempt.run.committed, attempt.changes.isEmpty() ? null : attempt),
                Invariant.ONCE,
                () -> "a call returns the result of an attempt that is not the committed one");
        judge.require(
                attempt.changes.isEmpty() || attempt.transaction.commitVersion() == attempt.version,
                Invariant.ONCE,
                () -> "version=" + attempt.transaction.commitVersion() + ", expected=" + attempt.version);
        ackedVersion = Math.max(ackedVersion, Math.max(attempt.version, attempt.transaction.version()));
    }

    static boolean isExpected(final Throwable error) {
        return error instanceof ClientException || error instanceof CancellationException || error instanceof Refusal;
    }

    void onFailed(final Run run, final Throwable error) {
        run.isRefused = !(error instanceof IndeterminateOutcomeException);
        judge.require(
                !run.isRefused || run.committed == null, Invariant.ONCE, () -> "a committed call throws " + error);
    }
}
