package io.balsa.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Collects the events of several watches until a last key has been put and deleted. */
final class WatchLog implements StreamObserver<WatchResponse> {
    /** The last key. All watches see it. */
    static final ByteString LAST = ByteString.copyFromUtf8("~");

    private static final ByteString END = ByteString.copyFrom(new byte[1]);
    private static final int TIMEOUT_S = 60;

    private final Map<Long, List<Event>> events = new TreeMap<>();
    /** Revisions whose events arrived after their compaction had begun. Both servers may omit the previous values of such events. */
    private final Set<Long> lateRevisions = new HashSet<>();

    private final CountDownLatch created = new CountDownLatch(4);
    private final CountDownLatch ended = new CountDownLatch(4);
    private volatile long compactedRevision;

    /** Starts the watches, and waits until the server has created them. */
    static WatchLog start(final ApiClient client) throws InterruptedException {
        final WatchLog log = new WatchLog();
        final StreamObserver<WatchRequest> requests = client.watch(log);
        create(requests, from("A"));
        create(requests, from("b").setPrevKv(true).setStartRevision(1));
        create(requests, from("a/2").addFilters(FilterType.NOPUT).setPrevKv(true));
        create(requests, from("a").addFilters(FilterType.NODELETE));
        if (!log.created.await(TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException("not all watches were created");
        }
        return log;
    }

    private static WatchCreateRequest.Builder from(final String key) {
        return WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setRangeEnd(END);
    }

    private static void create(final StreamObserver<WatchRequest> requests, final WatchCreateRequest.Builder watch) {
        requests.onNext(WatchRequest.newBuilder().setCreateRequest(watch).build());
    }

    /** Sets the revision up to which the server may have compacted its history. */
    void expectCompactionTo(final long revision) {
        compactedRevision = revision;
    }

    /** Waits until the last key is deleted. Returns the revisions whose events may lack their previous values. */
    Set<Long> awaitEnd() throws InterruptedException {
        if (!ended.await(TIMEOUT_S, TimeUnit.SECONDS)) {
            throw new IllegalStateException("events are missing: received=" + text(Set.of()));
        }
        synchronized (this) {
            return Set.copyOf(lateRevisions);
        }
    }

    /** Returns the events of each watch. Omits the previous values of the events with these revisions. */
    synchronized String text(final Set<Long> revisions) {
        final StringBuilder text = new StringBuilder();
        events.forEach((watchId, received) -> {
            text.append("watch ").append(watchId).append('\n');
            for (final Event event : received) {
                final boolean isLate = revisions.contains(event.getKv().getModRevision());
                text.append(
                        ApiClient.text(isLate ? event.toBuilder().clearPrevKv().build() : event));
            }
        });
        return text.toString();
    }

    @Override
    public synchronized void onNext(final WatchResponse response) {
        if (response.getCreated()) {
            created.countDown();
        }
        for (final Event event : response.getEventsList()) {
            events.computeIfAbsent(response.getWatchId(), id -> new ArrayList<>())
                    .add(event);
            if (event.getKv().getModRevision() <= compactedRevision) {
                lateRevisions.add(event.getKv().getModRevision());
            }
            // One watch gets only deletes, another one only puts.
            final boolean isPut = event.getType() == Event.EventType.PUT;
            if (event.getKv().getKey().equals(LAST) && isPut == (response.getWatchId() == 3)) {
                ended.countDown();
            }
        }
    }

    @Override
    public void onError(final Throwable error) {}

    @Override
    public void onCompleted() {}
}
