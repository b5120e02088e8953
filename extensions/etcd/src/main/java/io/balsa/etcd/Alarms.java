package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.MaintenanceMessages.AlarmMember;
import io.balsa.etcd.MaintenanceMessages.AlarmRequest;
import io.balsa.etcd.MaintenanceMessages.AlarmResponse;
import io.balsa.etcd.MaintenanceMessages.AlarmType;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvAlarmLayout;
import io.balsa.kv.protocol.KvResponses;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists, raises and disarms alarms. The store keeps the alarms that clients have raised. A node also has an alarm of its own while it
 * rejects writes, for example because its store or its disk is full, and while its state differs from that of most members.
 */
final class Alarms {
    private final RaftNode node;
    private final StoreAccess store;
    private final Headers headers;
    private final KvStateMachine state;

    Alarms(final RaftNode node, final StoreAccess store, final KvStateMachine state, final Headers headers) {
        this.state = state;
        this.node = node;
        this.store = store;
        this.headers = headers;
    }

    /** Returns the size at which the store of this node is full. */
    long capacityBytes() {
        return state.room().capacityBytes(node.config().get(NodeSetting.MAX_COMMAND_BYTES));
    }

    /** Returns whether the state of this node differs from that of most members. */
    boolean isCorrupt() {
        return 2 * EtcdMetrics.gauge(node, "balsa_state_differs")
                > node.status().membership().memberCount();
    }

    /** Returns the alarms that this node knows without asking a leader. */
    List<AlarmMember> known() {
        return withOwn(state.alarms().boxed());
    }

    private List<AlarmMember> withOwn(final Stream<Long> raised) {
        final Set<AlarmMember> all = new LinkedHashSet<>();
        raised.forEach(memberId -> all.add(new AlarmMember(memberId, AlarmType.NOSPACE)));
        // The node also rejects writes during the alarm of a client. That is no alarm of its own.
        final boolean hasOwnCause =
                state.alarms().findAny().isEmpty() || node.status().impairment() != null;
        if ((hasOwnCause && node.status().rejectsWrites()) || state.room().sizeBytes() >= capacityBytes()) {
            all.add(new AlarmMember(node.config().nodeId(), AlarmType.NOSPACE));
        }
        if (isCorrupt()) {
            all.add(new AlarmMember(node.config().nodeId(), AlarmType.CORRUPT));
        }
        return List.copyOf(all);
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
        return new AlarmResponse(
                headers.at(KvResponses.revision(response)),
                withOwn(KvAlarmLayout.decodeList(response).stream()).stream()
                        .filter(each -> type == AlarmType.NONE || type == each.alarm())
                        .toList());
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
