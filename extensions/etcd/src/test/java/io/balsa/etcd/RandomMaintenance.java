package io.balsa.etcd;

import io.balsa.etcd.ApiClient.Call;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmRequest.AlarmAction;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.StatusRequest;
import java.util.List;
import java.util.Random;

/** Creates random requests for the services {@code Cluster} and {@code Maintenance}. All changes of the members are invalid. */
final class RandomMaintenance {
    private static final List<List<String>> INVALID_URLS = List.of(
            List.of(),
            List.of(""),
            List.of("http://127.0.0.1"),
            List.of("ftp://127.0.0.1:1"),
            List.of("http://127.0.0.1:1/path"),
            List.of("http://127.0.0.1:1", "127.0.0.1:2"));
    private static final List<Long> UNKNOWN_MEMBERS = List.of(0L, 99L, (1L << 32) + 1, -1L);
    private static final long ALARM_MEMBER = 7;

    private final Random random;
    private boolean hasAlarm;

    RandomMaintenance(final Random random) {
        this.random = random;
    }

    /** Returns whether the requests have raised an alarm and not disarmed it. The servers then reject puts. */
    boolean hasAlarm() {
        return hasAlarm;
    }

    /** Returns the next request. It may ask for the hash at this revision. */
    Call<?, ?> next(final long revision) {
        return switch (random.nextInt(12)) {
            case 0 -> new Call<>(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
            case 1 -> new Call<>(MaintenanceGrpc.getDefragmentMethod(), DefragmentRequest.getDefaultInstance());
            case 2, 3 ->
                new Call<>(
                        MaintenanceGrpc.getHashKVMethod(),
                        HashKVRequest.newBuilder()
                                .setRevision(random.nextInt(4) == 0 ? 0 : revision)
                                .build());
            case 4 -> {
                hasAlarm = true;
                yield alarm(AlarmAction.ACTIVATE, AlarmType.NOSPACE, ALARM_MEMBER);
            }
            case 5 -> otherAlarm();
            case 6 -> new Call<>(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance());
            default -> invalidChange(pick(UNKNOWN_MEMBERS));
        };
    }

    /** Returns a request that lists or disarms alarms. */
    Call<?, ?> otherAlarm() {
        final AlarmType type = random.nextBoolean() ? AlarmType.NONE : AlarmType.NOSPACE;
        return switch (random.nextInt(4)) {
            case 0 -> alarm(AlarmAction.GET, type, 0);
            case 1 -> alarm(AlarmAction.DEACTIVATE, type, ALARM_MEMBER + 1);
            default -> disarm();
        };
    }

    /** Returns the request that ends the alarm. */
    Call<?, ?> disarm() {
        hasAlarm = false;
        return alarm(AlarmAction.DEACTIVATE, AlarmType.NOSPACE, ALARM_MEMBER);
    }

    private static Call<?, ?> alarm(final AlarmAction action, final AlarmType type, final long memberId) {
        return new Call<>(
                MaintenanceGrpc.getAlarmMethod(),
                AlarmRequest.newBuilder()
                        .setAction(action)
                        .setAlarm(type)
                        .setMemberID(memberId)
                        .build());
    }

    private Call<?, ?> invalidChange(final long memberId) {
        return switch (random.nextInt(5)) {
            case 0 ->
                new Call<>(
                        ClusterGrpc.getMemberAddMethod(),
                        MemberAddRequest.newBuilder()
                                .addAllPeerURLs(pick(INVALID_URLS))
                                .setIsLearner(random.nextBoolean())
                                .build());
            case 1 ->
                new Call<>(
                        ClusterGrpc.getMemberRemoveMethod(),
                        MemberRemoveRequest.newBuilder().setID(memberId).build());
            case 2 ->
                new Call<>(
                        ClusterGrpc.getMemberPromoteMethod(),
                        MemberPromoteRequest.newBuilder().setID(memberId).build());
            case 3 ->
                new Call<>(
                        ClusterGrpc.getMemberUpdateMethod(),
                        MemberUpdateRequest.newBuilder()
                                .setID(memberId)
                                .addPeerURLs("http://127.0.0.1:1")
                                .build());
            default ->
                new Call<>(
                        MaintenanceGrpc.getMoveLeaderMethod(),
                        MoveLeaderRequest.newBuilder().setTargetID(memberId).build());
        };
    }

    private <T> T pick(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
