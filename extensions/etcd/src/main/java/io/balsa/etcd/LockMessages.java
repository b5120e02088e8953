package io.balsa.etcd;

import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.ResponseHeader;
import org.jspecify.annotations.Nullable;

/** Messages of the services {@code v3lockpb.Lock} and {@code v3electionpb.Election}. */
final class LockMessages {
    private LockMessages() {}

    record LockRequest(byte[] name, long lease) {}

    record LockResponse(@Nullable ResponseHeader header, byte[] key) {}

    record UnlockRequest(byte[] key) {}

    record UnlockResponse(@Nullable ResponseHeader header) {}

    record CampaignRequest(byte[] name, long lease, byte[] value) {}

    record CampaignResponse(
            @Nullable ResponseHeader header, @Nullable LeaderKey leader) {}

    /** The key with which a candidate takes part in an election. */
    record LeaderKey(byte[] name, byte[] key, long rev, long lease) {}

    record LeaderRequest(byte[] name) {}

    record LeaderResponse(
            @Nullable ResponseHeader header, @Nullable KeyValue kv) {}

    record ProclaimRequest(@Nullable LeaderKey leader, byte[] value) {}

    record ProclaimResponse(@Nullable ResponseHeader header) {}

    record ResignRequest(@Nullable LeaderKey leader) {}

    record ResignResponse(@Nullable ResponseHeader header) {}
}
