package io.balsa.etcd;

import io.balsa.etcd.WatchMessages.WatchRequest;
import io.balsa.etcd.WatchMessages.WatchResponse;
import io.balsa.etcd.call.CallKind;
import io.balsa.kv.KvStateMachine;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The service {@code etcdserverpb.Watch}. Each client has a stream, and each stream has many watches.
 *
 * <p>Threading: {@link #tick} is called by one thread, and all other methods by any thread.
 */
final class WatchService {
    private final RebuiltState rebuilt;
    private final StoreAccess access;
    private final KvStateMachine store;
    private final ClientWatches source;
    private final Headers headers;
    private final EtcdSettings settings;
    private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();
    private long seconds;

    WatchService(
            final RebuiltState rebuilt,
            final StoreAccess access,
            final KvStateMachine store,
            final ClientWatches source,
            final Headers headers,
            final EtcdSettings settings) {
        this.rebuilt = rebuilt;
        this.access = access;
        this.store = store;
        this.source = source;
        this.headers = headers;
        this.settings = settings;
    }

    List<ApiMethod<?, ?>> methods() {
        return List.of(ApiMethod.streaming(
                "etcdserverpb.Watch/Watch",
                CallKind.BIDI_STREAM,
                "/v3/watch",
                WatchRequest.class,
                WatchResponse.class,
                this::open));
    }

    private WatchStream open(final ApiCall<WatchResponse> call) {
        final WatchStream stream = new WatchStream(
                call, access.of(call), source, store::revision, headers, settings.maxRequestBytes(), streams::remove);
        streams.add(stream);
        stream.startAfter(rebuilt.await());
        return stream;
    }

    /** Called once a second. Sends progress notices, and answers waiting progress requests. */
    void tick() {
        seconds++;
        streams.forEach(WatchStream::answerProgress);
        if (seconds % settings.progressIntervalS() == 0) {
            streams.forEach(WatchStream::notifyProgress);
        }
    }
}
