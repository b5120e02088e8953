package io.balsa.ranges.range;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.ranges.client.Router.Reply;
import io.balsa.ranges.protocol.Change;
import io.balsa.ranges.protocol.Decision;
import io.balsa.ranges.protocol.Footprint;
import io.balsa.ranges.protocol.Format;
import io.balsa.ranges.protocol.Id;
import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Lock;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Page;
import io.balsa.ranges.protocol.RangeOperation;
import io.balsa.ranges.protocol.Read;
import io.balsa.ranges.protocol.Route;
import io.balsa.ranges.protocol.Span;
import io.balsa.ranges.protocol.Status;
import io.balsa.ranges.simulation.Answer;
import io.balsa.statemachine.CommittedCommand;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A range on rows in memory, which a test gives one request after another. */
final class DrivenRange {
    /** So few that a commit deletes only the first key of its clear. */
    private static final int STEP_ROWS = 16;

    final Range range;

    final MemoryRows rows = new MemoryRows(this::onSplit);
    private DrivenRange child;
    private long lastNonce;
    private int commandVersion = Format.COMMAND_VERSION;

    record Command(DirectBuffer buffer, int version, long index, long term, long sessionId, int offset)
            implements CommittedCommand {
        @Override
        public int length() {
            return buffer.capacity();
        }
    }

    /** Creates a range of format 1 with all keys. It keeps no replaced values on the heap. */
    DrivenRange() {
        this(new RecentValues(0));
    }

    DrivenRange(final RecentValues recent) {
        range = new Range(Route.FIRST_GROUP, recent, STEP_ROWS, () -> {});
        range.reload(rows);
    }

    static Key key(final String text) {
        return Key.of(text.getBytes(US_ASCII));
    }

    private void onSplit(final int groupId, final MemoryRows part) {
        child = new DrivenRange();
        child.commandVersion = commandVersion;
        child.rows.load(part.encode());
        child.range.reload(child.rows);
    }

    Reply apply(final Out command) {
        final Command entry = new Command(new UnsafeBuffer(command.toBytes()), commandVersion, 1, 1, 1, 0);
        return Reply.of(Answer.of(response -> range.apply(entry, rows, response)));
    }

    DrivenRange inFormatTwo() {
        apply(Out.of(RangeOperation.IDENTIFY).number(7));
        return this;
    }

    /** Lets the next command change the format, unless a clear waits. */
    DrivenRange upgraded() {
        commandVersion = Format.THIRD_COMMAND_VERSION;
        return inFormatTwo();
    }

    Status prepare(final Id id, final Consumer<Footprint> work) {
        final Footprint footprint = Footprint.empty();
        work.accept(footprint);
        final Out command = Out.of(footprint.needsFormatTwo() ? RangeOperation.PREPARE_MORE : RangeOperation.PREPARE);
        return apply(footprint.writeMoreTo(new Lock(id, id, 0, footprint).writeTo(command)))
                .status();
    }

    /** Prepares an attempt that has read at this version, and returns its id. */
    Id lock(final long version, final Consumer<Footprint> work) {
        final Id id = new Id(version, ++lastNonce);
        assertThat(prepare(id, work)).isEqualTo(Status.OK);
        return id;
    }

    Status finish(final Id id, final Decision decision, final Span span) {
        return apply(Out.of(RangeOperation.FINISH)
                        .id(id)
                        .number(decision.version())
                        .span(span)
                        .number(decision.keepBelow()))
                .status();
    }

    void finish(final Id id, final long version) {
        assertThat(finish(id, Decision.keepingAll(version), range.head().span()))
                .isEqualTo(Status.OK);
    }

    void commit(final long version, final Consumer<Footprint> work) {
        finish(lock(version - 1, work), version);
    }

    /** Returns the new range. */
    DrivenRange split(final long changeId, final String at) {
        apply(new Change(changeId, true, key(at), 1, 2).writeTo(Out.of(RangeOperation.SPLIT)));
        return child;
    }

    Reply freeze(final long changeId, final int formatOfLeft) {
        return apply(mergeOf(changeId)
                .writeTo(Out.of(RangeOperation.FREEZE))
                .flag(formatOfLeft > 1)
                .flag(formatOfLeft > 2));
    }

    void absorb(final long changeId, final DrivenRange right) {
        final byte[] content =
                right.freeze(changeId, range.head().format()).body().bytes();
        apply(right.mergeOf(changeId).writeTo(Out.of(RangeOperation.ABSORB)).bytes(content));
    }

    private Change mergeOf(final long changeId) {
        return new Change(changeId, false, range.head().span().from(), 1, 2);
    }

    Status check(final Span span, final long version) {
        final In request =
                new In(Out.of(RangeOperation.CHECK).span(span).number(version).toBytes());
        return Reply.of(Answer.of(response -> range.query(request, rows, response, late -> {})))
                .status();
    }

    /** Reads all keys of the range. */
    Reply read(final long version, final Map<Id, Long> committed) {
        final In request = new In(new Read(range.head().span(), false, 100, version, committed, false)
                .request()
                .toBytes());
        return Reply.of(Answer.of(response -> range.query(request, rows, response, late -> {})));
    }

    /** Returns all keys of the range, with their values as numbers. */
    Map<String, Long> at(final long version) {
        final Reply reply = read(version, null);
        assertThat(reply.status()).isEqualTo(Status.OK);
        final Map<String, Long> values = new TreeMap<>();
        Page.read(reply.body())
                .entries()
                .forEach((key, value) -> values.put(new String(key.bytes(), US_ASCII), Footprint.numberOf(value)));
        return values;
    }
}
