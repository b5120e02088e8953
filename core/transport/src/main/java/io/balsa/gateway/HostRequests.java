package io.balsa.gateway;

import io.balsa.client.ResponseStatus;
import io.balsa.client.hosts.FoundingDesk;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.HostRequestDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.gateway.RequestDispatcher.Verdict;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Passes the requests for the host itself to its {@link HostDesk}, and sends the answers. Threading: the gateway's thread. */
final class HostRequests {
    private static final int MOST_ANSWER_BYTES = 64 << 10;

    /** Limits the work, because the same thread also replicates the log. Further requests wait for the next cycle. */
    private static final int MOST_PER_CYCLE = 4;

    private static final byte[] ORDER = new HostCall.Init(true).encode();
    private static final byte[] FOUNDING_QUESTION = new HostCall.Init(false).encode();

    private final Queue<Runnable> finished = new ConcurrentLinkedQueue<>();
    private final Set<GatewayChannel> waiting = new HashSet<>();
    private final ClientAddresses addresses;
    private final ConnectionTable connections;
    private final ReplyWriter writer;
    private final Runnable wakeUp;
    private final int maxBytes;
    private @Nullable HostDesk desk;
    private FoundingDesk founding = FoundingDesk.NONE;
    private int started;

    HostRequests(
            final GatewayConfig config,
            final ClientAddresses addresses,
            final ConnectionTable connections,
            final ReplyWriter writer,
            final Runnable wakeUp) {
        this.addresses = addresses;
        this.connections = connections;
        this.writer = writer;
        this.wakeUp = wakeUp;
        maxBytes = Math.min(MOST_ANSWER_BYTES, Math.max(ClientFrame.MAX_TEXT_LENGTH, config.maxResponseBytes()));
    }

    void use(final HostDesk hostDesk) {
        desk = hostDesk;
    }

    void use(final FoundingDesk foundingDesk) {
        founding = foundingDesk;
    }

    /** Returns what a node or host without data waits for, or an empty text. */
    String foundingReason() {
        return founding.status().reason();
    }

    boolean hasGroups() {
        return desk != null;
    }

    /** Returns the other hosts that have a group, or else those that may. The text follows a refusal; see {@code client.xml}. */
    String whereabouts(final int groupId) {
        final HostDesk known = desk;
        if (known == null || groupId < 0 || addresses.otherMembers().isEmpty()) {
            return "";
        }
        final String holders = addresses.otherMembers(id -> known.presence(id, groupId) == HostDesk.Presence.PRESENT);
        return holders.isEmpty()
                ? ClientFrame.POSSIBLY_ON
                        + addresses.otherMembers(id -> known.presence(id, groupId) != HostDesk.Presence.ABSENT)
                : ClientFrame.PRESENT_ON + holders;
    }

    /** See {@link HostDesk#whyNotServed}. */
    @Nullable
    String whyNotServed(final int groupId) {
        return desk == null ? null : desk.whyNotServed(groupId);
    }

    Verdict onFrame(
            final GatewayChannel channel,
            final MessageHeaderDecoder header,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (started == MOST_PER_CYCLE) {
            wakeUp.run();
            return Verdict.BLOCKED;
        }
        if (header.blockLength() < HostRequestDecoder.BLOCK_LENGTH || !waiting.add(channel)) {
            return Verdict.BAD;
        }
        started++;
        final HostRequestDecoder request = new HostRequestDecoder()
                .wrap(buffer, offset + ClientFrame.HEAD_LENGTH, header.blockLength(), header.version());
        final long correlationId = request.correlationId();
        final byte[] call = new byte[offset + length - request.limit()];
        buffer.getBytes(request.limit(), call);
        final CompletableFuture<Void> unused = answer(channel, call).thenAccept(answer -> {
            finished.add(() -> send(channel, correlationId, answer));
            wakeUp.run();
        });
        return Verdict.TAKEN;
    }

    private CompletableFuture<HostDesk.Answer> answer(final GatewayChannel channel, final byte[] call) {
        // Every caller may found a cluster: it has no data and no users yet.
        final boolean isOrder = Arrays.equals(call, ORDER);
        if (isOrder) {
            founding.order();
        }
        if (isOrder || Arrays.equals(call, FOUNDING_QUESTION)) {
            return CompletableFuture.completedFuture(
                    HostDesk.Answer.of(ResponseStatus.OK, founding.status().encode()));
        }
        return desk == null
                ? CompletableFuture.completedFuture(HostDesk.Answer.of(
                        ResponseStatus.QUERY_FAILED, "this node is a RaftNode, not a host of many groups"))
                : desk.answer(channel.connection().caller(), call, maxBytes);
    }

    /** Sends the answers that are ready. Returns their number. */
    int beginCycle() {
        started = 0;
        int count = 0;
        for (Runnable send = finished.poll(); send != null; send = finished.poll()) {
            send.run();
            count++;
        }
        return count;
    }

    private void send(final GatewayChannel channel, final long correlationId, final HostDesk.Answer answer) {
        waiting.remove(channel);
        if (connections.isOpen(channel.id())) {
            writer.reply(
                    channel,
                    correlationId,
                    answer.status().code(),
                    new UnsafeBuffer(answer.body()),
                    0,
                    Math.min(maxBytes, answer.body().length));
        }
    }
}
