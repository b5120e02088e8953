package io.balsa.ranges.simulation;

import io.balsa.client.ClientException;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Span;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The store as one map, in which the commits take effect in the register's order. It judges what the callers see. */
final class SerialStore {
    /** One call of {@code run}. */
    static final class Run {
        long ackedBefore;
        Try committed;
        boolean isRefused;
    }

    /** What a read has returned, and what its attempt had written before it. */
    record Seen(
            Span span,
            boolean isBackward,
            int limit,
            NavigableMap<Key, byte[]> own,
            List<Map.Entry<byte[], byte[]>> found) {}

    /** One attempt of a call. */
    static final class Try {
        final List<Seen> reads = new ArrayList<>();
        final NavigableMap<Key, byte[]> writes = new TreeMap<>();
        Run run;
        long readVersion;
        long version;
    }

    private final Judge judge;
    private final NavigableMap<Key, NavigableMap<Long, byte[]>> values = new TreeMap<>();
    private final Map<Id, Try> attempts = new HashMap<>();
    private long version;
    private long ackedVersion;

    SerialStore(final Judge judge) {
        this.judge = judge;
    }

    long version() {
        return version;
    }

    long ackedVersion() {
        return ackedVersion;
    }

    Run beginRun() {
        final Run run = new Run();
        run.ackedBefore = ackedVersion;
        return run;
    }

    Try beginAttempt(final Run run, final Id id) {
        checkFresh(id.version(), run.ackedBefore);
        final Try attempt = new Try();
        attempt.run = run;
        attempt.readVersion = id.version();
        attempts.put(id, attempt);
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
                LongStream.rangeClosed(ackedBefore, version).anyMatch(at -> matches(seen, at)),
                Invariant.REAL_TIME,
                () -> "a plain get of " + seen.span + " found " + textOf(seen.found) + ", versions=" + ackedBefore
                        + " to " + version);
    }

    private boolean matches(final Seen seen, final long atVersion) {
        return expected(seen, atVersion).equals(textOf(seen.found));
    }

    private List<String> expected(final Seen seen, final long atVersion) {
        final NavigableMap<Key, byte[]> state = new TreeMap<>();
        seen.span
                .of(values)
                .forEach((key, versions) ->
                        state.put(key, versions.floorEntry(atVersion).getValue()));
        state.putAll(seen.span.of(seen.own));
        return textOf((seen.isBackward ? state.descendingMap() : state)
                .entrySet().stream()
                        .filter(entry -> entry.getValue() != null)
                        .limit(seen.limit)
                        .map(entry -> Map.entry(entry.getKey().bytes(), entry.getValue()))
                        .toList());
    }

    /** Each value begins with a unique number. */
    private static List<String> textOf(final List<Map.Entry<byte[], byte[]>> entries) {
        return entries.stream()
                .map(entry -> Key.of(entry.getKey()) + "="
                        + ByteBuffer.wrap(entry.getValue()).getInt() + "/" + entry.getValue().length)
                .toList();
    }

    void onCommitted(final Id id, final long newVersion) {
        final Try attempt = attempts.get(id);
        if (attempt.version == newVersion) {
            return;
        }
        judge.require(attempt.run.committed == null, Invariant.ONCE, () -> "a call commits again: id=" + id);
        judge.require(!attempt.run.isRefused, Invariant.ONCE, () -> "a call commits after its failure: id=" + id);
        judge.require(
                newVersion == version + 1, Invariant.SERIAL, () -> "version=" + newVersion + " follows " + version);
        attempt.reads.forEach(seen -> checkRead(seen, version));
        attempt.run.committed = attempt;
        attempt.version = newVersion;
        version = newVersion;
        attempt.writes.forEach(
                (key, value) -> values.computeIfAbsent(key, any -> new TreeMap<>(Collections.singletonMap(0L, null)))
                        .put(newVersion, value));
    }

    void onReturned(final Try attempt) {
        judge.require(
                Objects.equals(attempt.run.committed, attempt.writes.isEmpty() ? null : attempt),
                Invariant.ONCE,
                () -> "a call returns the result of an attempt that is not the committed one");
        ackedVersion = Math.max(ackedVersion, Math.max(attempt.version, attempt.readVersion));
    }

    void onFailed(final Run run, final Throwable error) {
        judge.require(error instanceof ClientException, Invariant.SOUND, () -> "a call throws " + error);
        run.isRefused = !(error instanceof IndeterminateOutcomeException);
        judge.require(
                !run.isRefused || run.committed == null, Invariant.ONCE, () -> "a committed call throws " + error);
    }
}
