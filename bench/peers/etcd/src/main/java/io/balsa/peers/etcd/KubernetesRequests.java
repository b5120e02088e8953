package io.balsa.peers.etcd;

import static io.balsa.peers.etcd.StoreRequests.key;

import com.google.protobuf.ByteString;
import io.balsa.bench.peers.system.StoreLoad;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrantResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * Builds the calls that kube-apiserver makes. The keys are objects, and the range of each watcher is one kind of object. Objects of the
 * first kind have leases, like Kubernetes' events.
 *
 * <p>Threading: one thread.
 */
final class KubernetesRequests {
    private static final int LEAST_BYTES = 2_000;
    private static final int MOST_BYTES = 10_000;
    private static final double LIST_SHARE = 0.001;
    private static final double GET_SHARE = 0.3;
    private static final int PAGE_KEYS = 500;
    private static final int LEASE_SECONDS = 3_600;
    private static final int REVISIONS_PER_LEASE = 1_000;
    private static final int REVISIONS_PER_COMPACTION = 10_000;

    private final int kindKeys;
    private final long[] revisions;
    private final SplittableRandom random = new SplittableRandom(1);
    private final ByteBuffer value = ByteBuffer.allocate(MOST_BYTES);
    private final Queue<StoreCall> chores = new ArrayDeque<>();
    private long lease;

    /** @param revisions for each key, the revision of its last change; the new object owns the array */
    KubernetesRequests(final StoreLoad load, final long[] revisions) {
        this.revisions = revisions;
        kindKeys = load.keys() / load.count();
        random.nextBytes(value.array());
        chores.add(grant());
    }

    StoreCall next(final long tag) {
        if (!chores.isEmpty()) {
            return chores.remove();
        }
        final int object = random.nextInt(revisions.length);
        final double choice = random.nextDouble();
        if (choice < LIST_SHARE) {
            final int first = object - object % kindKeys;
            return page(first, first + kindKeys, 0);
        }
        return choice < GET_SHARE ? StoreRequests.range(object, 1) : update(object, tag);
    }

    /** Replaces an object if it has not changed. Otherwise reads it, and tries again. */
    private StoreCall update(final int object, final long tag) {
        final ByteString key = key(object);
        final ByteString bytes =
                ByteString.copyFrom(value.putLong(0, tag).array(), 0, random.nextInt(LEAST_BYTES, MOST_BYTES + 1));
        final PutRequest.Builder put =
                PutRequest.newBuilder().setKey(key).setValue(bytes).setLease(object < kindKeys ? lease : 0);
        final TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revisions[object]))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
        return new StoreCall("KV/Txn", request, true, answer -> {
            final TxnResponse response = TxnResponse.parseFrom(answer);
            if (!response.getSucceeded()) {
                revisions[object] =
                        response.getResponses(0).getResponseRange().getKvs(0).getModRevision();
                return update(object, tag);
            }
            revisions[object] = response.getHeader().getRevision();
            planChores(revisions[object]);
            return null;
        });
    }

    /** Chores follow the revision and not the time, so that each system does the same work per update. */
    private void planChores(final long revision) {
        if (revision % REVISIONS_PER_LEASE == 0) {
            chores.add(grant());
        }
        if (revision % REVISIONS_PER_COMPACTION == 0 && revision > REVISIONS_PER_COMPACTION) {
            final CompactionRequest request = CompactionRequest.newBuilder()
                    .setRevision(revision - REVISIONS_PER_COMPACTION)
                    .build();
            chores.add(new StoreCall("KV/Compact", request, false, StoreCall.IGNORED));
        }
    }

    private StoreCall grant() {
        final LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
        return new StoreCall("Lease/LeaseGrant", request, false, answer -> {
            lease = LeaseGrantResponse.parseFrom(answer).getID();
            return null;
        });
    }

    /** Reads a list from {@code first} on. All its pages show the revision of the first page. */
    private StoreCall page(final int first, final int end, final long revision) {
        final RangeRequest request = RangeRequest.newBuilder()
                .setKey(key(first))
                .setRangeEnd(key(end))
                .setLimit(PAGE_KEYS)
                .setRevision(revision)
                .build();
        return new StoreCall("KV/Range", request, false, answer -> {
            final RangeResponse response = StoreRequests.parseRange(answer, Math.min(PAGE_KEYS, end - first));
            final long shown = revision == 0 ? response.getHeader().getRevision() : revision;
            return response.getMore() ? page(first + PAGE_KEYS, end, shown) : null;
        });
    }
}
