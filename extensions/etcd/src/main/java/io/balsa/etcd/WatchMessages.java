package io.balsa.etcd;

import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.protobuf.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages of the service {@code etcdserverpb.Watch}. */
final class WatchMessages {
    private WatchMessages() {}

    enum EventType {
        PUT,
        DELETE
    }

    record Event(
            EventType type, @Nullable KeyValue kv, @Nullable KeyValue prevKv) {}

    /** A request on the stream of a client; one of the fields is set. */
    record WatchRequest(
            @Field(oneOf = true) @Nullable WatchCreateRequest createRequest,
            @Field(oneOf = true) @Nullable WatchCancelRequest cancelRequest,
            @Field(oneOf = true) @Nullable WatchProgressRequest progressRequest) {}

    enum FilterType {
        NOPUT,
        NODELETE
    }

    record WatchCreateRequest(
            byte[] key,
            byte[] rangeEnd,
            long startRevision,
            boolean progressNotify,
            List<FilterType> filters,
            boolean prevKv,
            long watchId,
            boolean fragment) {}

    record WatchCancelRequest(long watchId) {}

    record WatchProgressRequest() {}

    record WatchResponse(
            ResponseHeader header,
            long watchId,
            boolean created,
            boolean canceled,
            long compactRevision,
            String cancelReason,
            boolean fragment,
            @Field(number = 11) List<Event> events) {}
}
