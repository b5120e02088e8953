package io.balsa.etcd;

import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.protobuf.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages of the service {@code etcdserverpb.Cluster}. */
final class ClusterMessages {
    private ClusterMessages() {}

    /** A member of the cluster. */
    record ClusterMember(
            @Field(name = "ID", unsigned = true) long id,
            String name,
            @Field(name = "peerURLs") List<String> peerUrls,
            @Field(name = "clientURLs") List<String> clientUrls,
            @Field(name = "isLearner") boolean isLearner) {}

    record MemberAddRequest(
            @Field(name = "peerURLs") List<String> peerUrls,
            @Field(name = "isLearner") boolean isLearner) {}

    record MemberAddResponse(
            @Nullable ResponseHeader header, @Nullable ClusterMember member, List<ClusterMember> members) {}

    record MemberRemoveRequest(
            @Field(name = "ID", unsigned = true) long id) {}

    record MemberUpdateRequest(
            @Field(name = "ID", unsigned = true) long id,
            @Field(name = "peerURLs") List<String> peerUrls) {}

    record MemberListRequest(boolean linearizable) {}

    record MemberPromoteRequest(
            @Field(name = "ID", unsigned = true) long id) {}

    /** The answer to each request of this service, except to the request that adds a member. */
    record MembersResponse(@Nullable ResponseHeader header, List<ClusterMember> members) {}
}
