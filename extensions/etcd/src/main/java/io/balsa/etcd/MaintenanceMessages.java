package io.balsa.etcd;

import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.protobuf.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages of the service {@code etcdserverpb.Maintenance}. */
final class MaintenanceMessages {
    private MaintenanceMessages() {}

    enum AlarmType {
        NONE,
        NOSPACE,
        CORRUPT
    }

    enum AlarmAction {
        GET,
        ACTIVATE,
        DEACTIVATE
    }

    record AlarmRequest(
            AlarmAction action,
            @Field(name = "memberID", unsigned = true) long memberId,
            AlarmType alarm) {}

    record AlarmMember(
            @Field(name = "memberID", unsigned = true) long memberId, AlarmType alarm) {}

    record AlarmResponse(@Nullable ResponseHeader header, List<AlarmMember> alarms) {}

    record StatusRequest() {}

    record StatusResponse(
            @Nullable ResponseHeader header,
            String version,
            @Field(name = "dbSize") long dbSize,
            @Field(unsigned = true) long leader,
            @Field(name = "raftIndex", unsigned = true) long raftIndex,
            @Field(name = "raftTerm", unsigned = true) long raftTerm,

            @Field(name = "raftAppliedIndex", unsigned = true)
            long raftAppliedIndex,

            List<String> errors,
            @Field(name = "dbSizeInUse") long dbSizeInUse,
            @Field(name = "isLearner") boolean isLearner) {}

    record DefragmentRequest() {}

    record DefragmentResponse(@Nullable ResponseHeader header) {}

    record HashRequest() {}

    record HashResponse(@Nullable ResponseHeader header, int hash) {}

    record HashKvRequest(long revision) {}

    record HashKvResponse(@Nullable ResponseHeader header, int hash, long compactRevision, long hashRevision) {}

    record SnapshotRequest() {}

    record SnapshotResponse(
            @Nullable ResponseHeader header,
            @Field(unsigned = true) long remainingBytes,
            byte[] blob) {}

    record MoveLeaderRequest(
            @Field(name = "targetID", unsigned = true) long targetId) {}

    record MoveLeaderResponse(@Nullable ResponseHeader header) {}
}
