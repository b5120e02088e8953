package io.balsa.node.placement;

import io.balsa.client.ClientException;
import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk.Answer;
import io.balsa.node.replica.peers.PlacementMessages;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Sends calls to the placement of other hosts, or of this one, and passes their calls to a desk. A call is repeated until it ends, because
 * the message or its answer may be lost. It may take long, as long as the host reports a running change.
 *
 * <p>Threading: the first loop. The futures complete there.
 */
final class PeerCalls implements PlacementMessages.Handler {
    /** Answers the call of a host. The future never fails, and may complete on any thread. */
    interface Desk {
        CompletableFuture<Answer> answer(int callerId, byte[] call);
    }

    /** Sends a message to another host, or drops it. */
    interface Sender {
        void send(int hostId, long callId, int status, byte[] body);
    }

    /** Time after which a call without any answer fails, in election timeouts. It is repeated after half of that. */
    static final int TIMEOUT_ELECTIONS = 10;

    private static final int REPEAT_LOOKS = TIMEOUT_ELECTIONS / 2 * Placement.LOOKS_PER_ELECTION;

    private static final class OpenCall {
        private final CompletableFuture<byte[]> result = new CompletableFuture<>();
        private final int hostId;
        private final byte[] bytes;
        private int silentLooks;

        OpenCall(final int hostId, final byte[] bytes) {
            this.hostId = hostId;
            this.bytes = bytes;
        }
    }

    private final Map<Long, OpenCall> open = new LinkedHashMap<>();
    private final int nodeId;
    private final Sender messages;
    private final Executor loop;
    private final Desk desk;
    private long lastId;

    /** @param random makes the ids differ from those before a restart */
    PeerCalls(final int nodeId, final Sender messages, final Executor loop, final Desk desk, final long random) {
        this.nodeId = nodeId;
        this.messages = messages;
        this.loop = loop;
        this.desk = desk;
        lastId = random;
    }

    /** Returns the body of the answer, or fails with a {@link ClientException}. */
    CompletableFuture<byte[]> call(final int hostId, final HostCall call) {
        final OpenCall started = new OpenCall(hostId, call.encode());
        open.put(++lastId, started);
        send(hostId, lastId, PlacementMessages.CALL, started.bytes);
        return started.result;
    }

    private void send(final int hostId, final long callId, final int status, final byte[] body) {
        if (hostId == nodeId) {
            loop.execute(() -> onMessage(nodeId, callId, status, body));
        } else {
            messages.send(hostId, callId, status, body);
        }
    }

    @Override
    public void onMessage(final int from, final long callId, final int status, final byte[] body) {
        final OpenCall call = open.get(callId);
        if (status == PlacementMessages.CALL) {
            final CompletableFuture<Void> unused = desk.answer(from, body)
                    .thenAcceptAsync(
                            answer -> send(from, callId, answer.status().code(), answer.body()), loop);
        } else if (call != null && call.hostId == from) {
            if (status == ResponseStatus.CHANGE_DELAYED.code()) {
                call.silentLooks = 0;
            } else if (status == ResponseStatus.OK.code()) {
                open.remove(callId);
                call.result.complete(body);
            } else {
                fail(callId, call, "says: " + new String(body, StandardCharsets.UTF_8));
            }
        }
    }

    void look(final HostWatch watch) {
        if (open.isEmpty()) {
            return;
        }
        new LinkedHashMap<>(open).forEach((callId, call) -> {
            if (++call.silentLooks == REPEAT_LOOKS) {
                send(call.hostId, callId, PlacementMessages.CALL, call.bytes);
            } else if (call.silentLooks == 2 * REPEAT_LOOKS) {
                fail(
                        callId,
                        call,
                        watch.hears(call.hostId)
                                ? "does not answer; it needs this release, and placement=1"
                                : "is silent");
            }
        });
    }

    private void fail(final long callId, final OpenCall call, final String reason) {
        open.remove(callId);
        call.result.completeExceptionally(new ClientException("host " + call.hostId + " " + reason));
    }

    static String reasonOf(final Throwable error) {
        return String.valueOf(
                (error instanceof CompletionException && error.getCause() != null ? error.getCause() : error)
                        .getMessage());
    }
}
