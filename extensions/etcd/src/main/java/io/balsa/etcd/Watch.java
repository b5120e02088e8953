package io.balsa.etcd;

import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.WatchMessages.Event;
import io.balsa.etcd.WatchMessages.EventType;
import io.balsa.etcd.WatchMessages.FilterType;
import io.balsa.etcd.WatchMessages.WatchCreateRequest;
import io.balsa.etcd.WatchMessages.WatchResponse;
import io.balsa.etcd.call.Status;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.kv.KvChange;
import io.balsa.kv.KvRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One watch of a client. Translates the changes in its key range to etcd's events.
 *
 * <p>Threading: {@link ClientWatches} calls the methods of {@link ClientWatches.Watcher}, and the stream calls all other methods.
 */
final class Watch implements ClientWatches.Watcher {
    private final WatchStream stream;
    private final long id;
    private final WatchCreateRequest request;
    private final int maxResponseBytes;
    private volatile ClientWatches.@Nullable Handle position;
    private volatile boolean isIdle;

    /**
     * The highest revision that the client has reached. It is set when the watch starts, and grows with events and progress notices. Owned
     * by the stream.
     */
    private long knownRevision;

    Watch(final WatchStream stream, final long id, final WatchCreateRequest request, final int maxResponseBytes) {
        this.stream = stream;
        this.id = id;
        this.request = request;
        this.maxResponseBytes = maxResponseBytes;
    }

    /** Sets the handle that tracks which changes this watch has already received. */
    void start(final ClientWatches.Handle newPosition) {
        position = newPosition;
    }

    long id() {
        return id;
    }

    /** Returns the revision up to which the client has got all changes. */
    long revision() {
        final ClientWatches.Handle current = position;
        return current == null ? 0 : current.revision();
    }

    /** Records that the client has reached a revision, and no longer needs the changes up to it. */
    void onKnown(final long revision) {
        knownRevision = Math.max(knownRevision, revision);
    }

    /**
     * Returns whether a progress notice with this revision may be sent. When the client reconnects, it resumes the watch from the revision
     * that follows the last notice. So a notice with an older revision would make the client receive changes twice.
     */
    boolean allowsProgress(final long revision) {
        return revision >= knownRevision;
    }

    /** Returns whether the client wants progress notices, and has received no event since the previous call. */
    boolean isProgressDue() {
        final boolean wasIdle = isIdle;
        isIdle = true;
        return wasIdle && request.progressNotify();
    }

    void resume() {
        final ClientWatches.Handle current = position;
        if (current != null) {
            current.resume();
        }
    }

    void close() {
        final ClientWatches.Handle current = position;
        if (current != null) {
            current.close();
        }
    }

    @Override
    public boolean onChanges(final List<KvChange> changes, final long revision) {
        final List<Event> events = new ArrayList<>(changes.size());
        long bytes = 0;
        long lastRevision = 0;
        for (final KvChange change : changes) {
            if (!request.filters().contains(change.isDelete() ? FilterType.NODELETE : FilterType.NOPUT)) {
                final Event event = event(change, changes);
                events.add(event);
                bytes += length(event);
                lastRevision = change.revision();
            }
        }
        if (events.isEmpty()) {
            return true;
        }
        isIdle = false;
        return stream.send(this, responses(events, revision), lastRevision, bytes);
    }

    @Override
    public boolean isReady() {
        return stream.isReady();
    }

    @Override
    public void onCompacted(final long oldestRevision) {
        stream.end(this, oldestRevision);
    }

    @Override
    public void onRefused(final Status status) {
        stream.refuse(this, status);
    }

    private Event event(final KvChange change, final List<KvChange> all) {
        // The change may contain the previous record because another watch has requested it. Send that record only if
        // this watch wants it, too.
        final KvRecord previous = request.prevKv() ? beforeRevision(change, all) : null;
        return new Event(
                change.isDelete() ? EventType.DELETE : EventType.PUT,
                Translation.keyValue(change.record()),
                previous == null ? null : Translation.keyValue(previous));
    }

    /**
     * Returns the key's record from before the transaction. If a transaction puts a key and then deletes it, etcd reports this record as
     * the previous one in both events.
     */
    private static @Nullable KvRecord beforeRevision(final KvChange change, final List<KvChange> all) {
        final KvRecord previous = change.previous();
        if (previous == null || previous.modRevision() != change.revision()) {
            return previous;
        }
        return all.stream()
                .filter(first -> first.revision() == change.revision()
                        && Arrays.equals(first.record().key(), previous.key()))
                .findFirst()
                .orElse(change)
                .previous();
    }

    /** Returns the responses for the events. If the client accepts fragments, a response that would be too long is split into several. */
    private List<WatchResponse> responses(final List<Event> events, final long revision) {
        final List<WatchResponse> responses = new ArrayList<>();
        int first = 0;
        final int emptyLength = request.fragment() ? encodedLength(response(List.of(), revision, true)) : 0;
        int length = emptyLength;
        for (int i = 0; request.fragment() && i < events.size(); i++) {
            final int eventLength = encodedLength(response(events.subList(i, i + 1), revision, true)) - emptyLength;
            if (i > first && length + eventLength >= maxResponseBytes) {
                responses.add(response(events.subList(first, i), revision, true));
                first = i;
                length = emptyLength;
            }
            length += eventLength;
        }
        responses.add(response(events.subList(first, events.size()), revision, false));
        return responses;
    }

    private static int encodedLength(final WatchResponse response) {
        return BinaryWriter.toBytes(MessageType.of(WatchResponse.class), response).length;
    }

    private static int length(final Event event) {
        return length(event.kv()) + length(event.prevKv());
    }

    private static int length(final @Nullable KeyValue keyValue) {
        return keyValue == null ? 0 : keyValue.key().length + keyValue.value().length;
    }

    private WatchResponse response(final List<Event> events, final long revision, final boolean isFragment) {
        return new WatchResponse(stream.headers().at(revision), id, false, false, 0, "", isFragment, events);
    }
}
