package io.balsa.etcd;

import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.protobuf.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages of the service {@code etcdserverpb.Lease}. */
final class LeaseMessages {
    private LeaseMessages() {}

    record LeaseGrantRequest(
            @Field(name = "TTL") long ttl,
            @Field(name = "ID") long id) {}

    record LeaseGrantResponse(
            @Nullable ResponseHeader header,
            @Field(name = "ID") long id,
            @Field(name = "TTL") long ttl,
            String error) {}

    record LeaseRevokeRequest(@Field(name = "ID") long id) {}

    record LeaseRevokeResponse(@Nullable ResponseHeader header) {}

    record LeaseKeepAliveRequest(@Field(name = "ID") long id) {}

    record LeaseKeepAliveResponse(
            @Nullable ResponseHeader header,
            @Field(name = "ID") long id,
            @Field(name = "TTL") long ttl) {}

    record LeaseTimeToLiveRequest(@Field(name = "ID") long id, boolean keys) {}

    record LeaseTimeToLiveResponse(
            @Nullable ResponseHeader header,
            @Field(name = "ID") long id,
            @Field(name = "TTL") long ttl,
            @Field(name = "grantedTTL") long grantedTtl,
            List<byte[]> keys) {}

    record LeaseLeasesRequest() {}

    record LeaseStatus(@Field(name = "ID") long id) {}

    record LeaseLeasesResponse(@Nullable ResponseHeader header, List<LeaseStatus> leases) {}
}
