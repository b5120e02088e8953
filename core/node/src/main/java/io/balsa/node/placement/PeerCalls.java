package io.balsa.node.placement;

import io.balsa.client.ClientException;
import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk.Answer;
import io.balsa.node.replica.peers.HostWire;
import io.balsa.node.replica.peers.PlacementMessages;
import io.balsa.node.settings.PlacementConfig;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Sends calls to other hosts, or to this one, and passes their calls to a desk. A call is repeated until it ends, because the message or its
 * answer may be lost. It may take long, as long as the host reports a running change.
 *
 * <p>A third host relays the call if this host does not reach the receiver. So one cut link hides no host. A relayed message has this body:
 *
 * <pre>
 *   | receiver 4 | sender 4 | status 4 | body |      big-endian
 * </pre>
 *
 * <p>Threading: the first loop. The futures complete there.
 */
public final class PeerCalls implements PlacementMessages.Handler {
    /** Answers the call of a host. The future may complete on any thread. */
    public interface Desk {
        CompletableFuture<Answer> answer(int callerId, HostCall call);
    }

    /** Neither this host nor the relay reaches the receiver. */
    static final class SilentHost extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SilentHost(final int hostId) {
            super("host " + hostId + " is silent");
        }
    }

    /** Time after which a call without any answer fails, in election timeouts. It is repeated after half of that. */
    static final int TIMEOUT_ELECTIONS = 10;

    private static final int RELAY_HEAD_BYTES = 3 * Integer.BYTES;
    public static final int MAX_ANSWER_BYTES = PlacementMessages.MAX_BODY_BYTES - RELAY_HEAD_BYTES;

    private static final int REPEAT_LOOKS = TIMEOUT_ELECTIONS / 2 * PlacementConfig.LOOKS_PER_ELECTION;
    private static final int RELAYED = -2;

    /** The answer of a relay that does not reach the receiver. */
    private static final int SILENT = -3;

    private static final class OpenCall {
        private final CompletableFuture<byte[]> result = new CompletableFuture<>();
        private final int hostId;
        private final byte[] bytes;
        private int viaId;
        private int silentLooks;

        OpenCall(final int hostId, final byte[] bytes) {
            this.hostId = hostId;
            this.bytes = bytes;
        }
    }

    private final Map<Long, OpenCall> open = new LinkedHashMap<>();
    private final int nodeId;
    private final HostWire wire;
    private final Supplier<int[]> knownIds;
    private final Executor loop;
    private final long lookNs;
    private Desk desk = (callerId, call) -> new CompletableFuture<>();
    private long lookedAtNs;
    private long lastId;
    private int relayTurn;

    /**
     * @param knownIds returns the ids of all hosts with an address
     * @param timeMs the time of day, which makes the ids of the calls differ from those before a restart
     */
    public PeerCalls(
            final PlacementConfig config,
            final HostWire wire,
            final Supplier<int[]> knownIds,
            final Executor loop,
            final long timeMs) {
        nodeId = config.nodeId();
        this.wire = wire;
        this.knownIds = knownIds;
        this.loop = loop;
        lookNs = TimeUnit.MILLISECONDS.toNanos(config.lookMs());
        lastId = timeMs << Short.SIZE;
    }

    public void answerWith(final Desk ofHost) {
        desk = ofHost;
    }

    /** Returns the body of the answer, or fails with a {@link ClientException} or a {@link SilentHost}. */
    public CompletableFuture<byte[]> call(final int hostId, final HostCall call) {
        final OpenCall started = new OpenCall(hostId, call.encode());
        open.put(++lastId, started);
        send(lastId, started);
        return started.result;
    }

    private boolean reaches(final int hostId) {
        return hostId == nodeId || wire.reaches(hostId);
    }

    private void send(final long callId, final OpenCall call) {
        call.viaId = reaches(call.hostId) ? call.hostId : nextRelay();
        send(call.hostId, call.viaId, callId, PlacementMessages.CALL, call.bytes);
    }

    /** Returns this host if there is no other one. It then answers that the receiver is silent. */
    private int nextRelay() {
        final int[] ids = IntStream.of(knownIds.get()).filter(wire::reaches).toArray();
        return ids.length == 0 ? nodeId : ids[Math.floorMod(relayTurn++, ids.length)];
    }

    private void send(final int hostId, final int viaId, final long callId, final int status, final byte[] body) {
        if (viaId != hostId) {
            send(viaId, viaId, callId, RELAYED, relayed(hostId, nodeId, status, body));
        } else if (hostId == nodeId) {
            loop.execute(() -> onMessage(nodeId, callId, status, body));
        } else {
            wire.send(hostId, callId, status, body);
        }
    }

    private static byte[] relayed(final int receiverId, final int senderId, final int status, final byte[] body) {
        return ByteBuffer.allocate(RELAY_HEAD_BYTES + body.length)
                .putInt(receiverId)
                .putInt(senderId)
                .putInt(status)
                .put(body)
                .array();
    }

    @Override
    public void onMessage(final int from, final long callId, final int status, final byte[] body) {
        if (status != RELAYED) {
            onMessage(from, from, callId, status, body);
        } else if (body.length >= RELAY_HEAD_BYTES && body.length <= PlacementMessages.MAX_BODY_BYTES) {
            final ByteBuffer head = ByteBuffer.wrap(body);
            final int receiverId = head.getInt();
            final int senderId = head.getInt();
            final int innerStatus = head.getInt();
            if (receiverId == nodeId) {
                onMessage(senderId, from, callId, innerStatus, Arrays.copyOfRange(body, RELAY_HEAD_BYTES, body.length));
            } else if (wire.reaches(receiverId)) {
                wire.send(receiverId, callId, RELAYED, body);
            } else if (innerStatus == PlacementMessages.CALL) {
                send(from, from, callId, RELAYED, relayed(from, receiverId, SILENT, new byte[0]));
            }
        }
    }

    private void onMessage(final int from, final int viaId, final long callId, final int status, final byte[] body) {
        final OpenCall call = open.get(callId);
        if (status == PlacementMessages.CALL) {
            final CompletableFuture<Void> unused = CompletableFuture.completedFuture(body)
                    .thenCompose(bytes -> desk.answer(from, HostCall.decode(bytes)))
                    .exceptionally(error -> Answer.of(ResponseStatus.QUERY_FAILED, reasonOf(error)))
                    .thenAcceptAsync(
                            answer -> send(from, viaId, callId, answer.status().code(), answer.body()), loop);
        } else if (call != null && call.hostId == from) {
            if (status == ResponseStatus.CHANGE_DELAYED.code()) {
                call.silentLooks = 0;
            } else if (status == ResponseStatus.OK.code()) {
                open.remove(callId);
                call.result.complete(body);
            } else {
                open.remove(callId);
                call.result.completeExceptionally(
                        status == SILENT
                                ? new SilentHost(from)
                                : new ClientException(
                                        "host " + from + " says: " + new String(body, StandardCharsets.UTF_8)));
            }
        }
    }

    public void tick(final long nowNs) {
        if (open.isEmpty() || Math.abs(nowNs - lookedAtNs) < lookNs) {
            return;
        }
        lookedAtNs = nowNs;
        new LinkedHashMap<>(open).forEach((callId, call) -> {
            if (++call.silentLooks == 2 * REPEAT_LOOKS) {
                open.remove(callId);
                call.result.completeExceptionally(
                        reaches(call.hostId)
                                ? new ClientException("host " + call.hostId
                                        + " does not answer; it needs this release, and placement=1")
                                : new SilentHost(call.hostId));
            } else if (call.silentLooks == REPEAT_LOOKS || !reaches(call.viaId)) {
                send(callId, call);
            }
        });
    }

    static Throwable causeOf(final Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    static String reasonOf(final Throwable error) {
        return String.valueOf(causeOf(error).getMessage());
    }
}
