package io.balsa.etcd;

import com.google.protobuf.ByteString;
import io.balsa.etcd.ApiClient.Call;
import io.etcd.jetcd.api.CampaignRequest;
import io.etcd.jetcd.api.ElectionGrpc;
import io.etcd.jetcd.api.LeaderKey;
import io.etcd.jetcd.api.LeaderRequest;
import io.etcd.jetcd.api.ProclaimRequest;
import io.etcd.jetcd.api.ResignRequest;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.etcd.jetcd.api.lock.UnlockRequest;
import java.util.Random;

/**
 * Creates random requests for locks and elections. No request waits, because each {@code Lock} and {@code Campaign} has a new name. The
 * other requests refer to the newest name.
 *
 * <p>The names are outside the ranges that {@link RandomCalls} reads: etcd sorts more than twelve records in an unstable order.
 */
final class RandomElections {
    private final Random random;
    private int nameCount;
    /** Key that the newest {@code Lock} or {@code Campaign} has created, unless it has failed. */
    private LeaderKey newest = LeaderKey.newBuilder().setLease(1).build();

    RandomElections(final Random random) {
        this.random = random;
    }

    /**
     * Returns the next request.
     *
     * @param revision newest revision of the store
     * @param leaseId a lease that may exist. Not 0, because the server would then choose an id
     */
    Call<?, ?> next(final long revision, final long leaseId) {
        final ByteString value = ByteString.copyFromUtf8("v" + random.nextInt(4));
        return switch (random.nextInt(8)) {
            case 0 ->
                new Call<>(
                        LockGrpc.getLockMethod(),
                        LockRequest.newBuilder()
                                .setName(newName(revision, leaseId))
                                .setLease(leaseId)
                                .build());
            case 1 ->
                new Call<>(
                        ElectionGrpc.getCampaignMethod(),
                        CampaignRequest.newBuilder()
                                .setName(newName(revision, leaseId))
                                .setLease(leaseId)
                                .setValue(value)
                                .build());
            case 2 ->
                new Call<>(
                        LockGrpc.getUnlockMethod(),
                        UnlockRequest.newBuilder()
                                .setKey(leader(leaseId).getKey())
                                .build());
            case 3 -> {
                final ResignRequest.Builder resign = ResignRequest.newBuilder();
                yield new Call<>(
                        ElectionGrpc.getResignMethod(),
                        (random.nextInt(8) == 0 ? resign : resign.setLeader(leader(leaseId))).build());
            }
            case 4, 5 -> {
                final ProclaimRequest.Builder proclaim =
                        ProclaimRequest.newBuilder().setValue(value);
                yield new Call<>(
                        ElectionGrpc.getProclaimMethod(),
                        (random.nextInt(8) == 0 ? proclaim : proclaim.setLeader(leader(leaseId))).build());
            }
            default ->
                new Call<>(
                        ElectionGrpc.getLeaderMethod(),
                        LeaderRequest.newBuilder().setName(knownName()).build());
        };
    }

    private ByteString newName(final long revision, final long leaseId) {
        final String name = "L" + nameCount++;
        newest = LeaderKey.newBuilder()
                .setName(ByteString.copyFromUtf8(name))
                .setKey(ByteString.copyFromUtf8(name + "/" + Long.toHexString(leaseId)))
                .setRev(revision + 1)
                .setLease(leaseId)
                .build();
        return newest.getName();
    }

    private ByteString knownName() {
        return switch (random.nextInt(8)) {
            case 0 -> ByteString.EMPTY;
            // The keys of ordinary puts make an election with several candidates.
            case 1, 2 -> ByteString.copyFromUtf8("a");
            default -> newest.getName();
        };
    }

    /** Returns the newest key, in half of the cases with a wrong field. */
    private LeaderKey leader(final long leaseId) {
        return switch (random.nextInt(8)) {
            case 0 -> newest.toBuilder().clearKey().build();
            case 1 -> newest.toBuilder().clearRev().build();
            case 2 -> newest.toBuilder().setRev(newest.getRev() + 1).build();
            case 3 -> newest.toBuilder().setLease(leaseId).build();
            default -> newest;
        };
    }
}
