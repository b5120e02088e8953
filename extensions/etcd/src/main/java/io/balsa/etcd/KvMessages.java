package io.balsa.etcd;

import io.balsa.etcd.protobuf.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages of the service {@code etcdserverpb.KV}, and messages that several services share. */
final class KvMessages {
    private KvMessages() {}

    record ResponseHeader(
            @Field(unsigned = true) long clusterId,
            @Field(unsigned = true) long memberId,
            long revision,
            @Field(unsigned = true) long raftTerm) {}

    record KeyValue(byte[] key, long createRevision, long modRevision, long version, byte[] value, long lease) {}

    enum SortOrder {
        NONE,
        ASCEND,
        DESCEND
    }

    enum SortTarget {
        KEY,
        VERSION,
        CREATE,
        MOD,
        VALUE
    }

    record RangeRequest(
            byte[] key,
            byte[] rangeEnd,
            long limit,
            long revision,
            SortOrder sortOrder,
            SortTarget sortTarget,
            boolean serializable,
            boolean keysOnly,
            boolean countOnly,
            long minModRevision,
            long maxModRevision,
            long minCreateRevision,
            long maxCreateRevision) {}

    record RangeResponse(@Nullable ResponseHeader header, List<KeyValue> kvs, boolean more, long count) {}

    record PutRequest(byte[] key, byte[] value, long lease, boolean prevKv, boolean ignoreValue, boolean ignoreLease) {}

    record PutResponse(
            @Nullable ResponseHeader header, @Nullable KeyValue prevKv) {}

    record DeleteRangeRequest(byte[] key, byte[] rangeEnd, boolean prevKv) {}

    record DeleteRangeResponse(@Nullable ResponseHeader header, long deleted, List<KeyValue> prevKvs) {}

    /** One operation of a transaction; one of the fields is set. */
    record RequestOp(
            @Field(oneOf = true) @Nullable RangeRequest requestRange,
            @Field(oneOf = true) @Nullable PutRequest requestPut,
            @Field(oneOf = true) @Nullable DeleteRangeRequest requestDeleteRange,
            @Field(oneOf = true) @Nullable TxnRequest requestTxn) {}

    /** Result of an operation; one of the fields is set. */
    record ResponseOp(
            @Nullable RangeResponse responseRange,
            @Nullable PutResponse responsePut,
            @Nullable DeleteRangeResponse responseDeleteRange,
            @Nullable TxnResponse responseTxn) {}

    enum CompareResult {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL
    }

    enum CompareTarget {
        VERSION,
        CREATE,
        MOD,
        VALUE,
        LEASE
    }

    /** A condition. The field {@code target} selects which of the value fields is compared. */
    record Compare(
            CompareResult result,
            CompareTarget target,
            byte[] key,
            @Field(oneOf = true) long version,
            @Field(oneOf = true) long createRevision,
            @Field(oneOf = true) long modRevision,
            @Field(oneOf = true) byte[] value,
            @Field(oneOf = true) long lease,
            @Field(number = 64) byte[] rangeEnd) {}

    record TxnRequest(List<Compare> compare, List<RequestOp> success, List<RequestOp> failure) {}

    record TxnResponse(@Nullable ResponseHeader header, boolean succeeded, List<ResponseOp> responses) {}

    record CompactionRequest(long revision, boolean physical) {}

    record CompactionResponse(@Nullable ResponseHeader header) {}
}
