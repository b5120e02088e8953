package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.MaintenanceMessages.AlarmMember;
import io.balsa.etcd.MaintenanceMessages.AlarmRequest;
import io.balsa.etcd.MaintenanceMessages.AlarmResponse;
import io.balsa.etcd.MaintenanceMessages.AlarmType;
import io.balsa.kv.protocol.KvAlarmLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.node.RaftNode;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists, raises and disarms alarms. The store keeps the alarms that clients have raised. A node also has an alarm of its own while it
 * rejects writes, for example because its disk is full.
 */
final class Alarms {
    private final RaftNode node;
    private final StoreAccess store;
    private final Headers headers;

    Alarms(final RaftNode node, final StoreAccess store, final Headers headers) {
        this.node = node;
        this.store = store;
        this.headers = headers;
    }

    CompletableFuture<AlarmResponse> execute(final @Nullable String token, final AlarmRequest request) {
        return switch (request.action()) {
            case GET -> raised().thenApply(response -> list(request.alarm(), response));
            case ACTIVATE -> raise(store.as(token), request);
            case DEACTIVATE -> disarm(store.as(token), request);
        };
    }

    private CompletableFuture<byte[]> raised() {
        return store.query(KvAlarmLayout.list(), ReadMode.LINEARIZABLE);
    }

    private AlarmResponse list(final AlarmType type, final byte[] response) {
        final Stream<Long> own =
                node.status().rejectsWrites() ? Stream.of((long) node.config().nodeId()) : Stream.empty();
        final List<Long> all = Stream.concat(KvAlarmLayout.decodeList(response).stream(), own)
                .distinct()
                .toList();
        return answer(response, type == AlarmType.CORRUPT ? List.of() : all);
    }

    private CompletableFuture<AlarmResponse> raise(final StoreAccess access, final AlarmRequest request) {
        if (request.alarm() != AlarmType.NOSPACE) {
            throw Status.UNIMPLEMENTED
                    .withDescription("balsa: a client cannot raise this alarm: alarm=" + request.alarm()
                            + "; only NOSPACE is possible")
                    .asRuntimeException();
        }
        return access.command(KvAlarmLayout.raise(request.memberId()))
                .thenApply(response -> answer(response, List.of(request.memberId())));
    }

    /**
     * Disarms an alarm. Sends no command if the store does not have this alarm. A node with a full disk would reject that needless command,
     * and the request would fail.
     */
    private CompletableFuture<AlarmResponse> disarm(final StoreAccess access, final AlarmRequest request) {
        return raised().thenCompose(list -> request.alarm() == AlarmType.NOSPACE
                        && KvAlarmLayout.decodeList(list).contains(request.memberId())
                ? access.command(KvAlarmLayout.disarm(request.memberId()))
                        .thenApply(response -> answer(response, List.of(request.memberId())))
                : CompletableFuture.completedFuture(answer(list, List.of())));
    }

    private AlarmResponse answer(final byte[] response, final List<Long> memberIds) {
        return new AlarmResponse(
                headers.at(KvResponses.revision(response)),
                memberIds.stream()
                        .map(memberId -> new AlarmMember(memberId, AlarmType.NOSPACE))
                        .toList());
    }
}
