package io.balsa.bench.peers.balsa;

import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.GroupClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongToIntFunction;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends commands to many state machines, through one {@link GroupClient}. */
final class GroupsPort extends CallbackClient implements ReplyHandler {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final GroupClient client;
    private final BalsaClient[] groups;
    private final LongToIntFunction keys;
    private final UnsafeBuffer command;

    /**
     * Waits until every group has applied a command.
     *
     * @param keys chooses the state machine for a tag
     */
    GroupsPort(final PeerSetup setup, final int commandBytes, final LongToIntFunction keys) {
        this.keys = keys;
        client = open(setup);
        groups = IntStream.range(0, setup.groups()).mapToObj(client::group).toArray(BalsaClient[]::new);
        command = new UnsafeBuffer(new byte[commandBytes]);
        final long deadlineNs = System.nanoTime() + PeerSetup.CONNECT_TIMEOUT.toNanos();
        // Ask one group first, so that thousands of searches do not slow the start of the hosts down.
        await(List.of(groups[groups.length - 1]), deadlineNs);
        await(List.of(groups), deadlineNs);
    }

    static GroupClient open(final PeerSetup setup) {
        return GroupClient.open(config(setup));
    }

    static ClientConfig config(final PeerSetup setup) {
        return ClientConfig.builder()
                .members(setup.addresses(BalsaSystem.CLIENT_PORT))
                .clusterId(BalsaSystem.CLUSTER_ID)
                .requestTimeout(PeerSetup.CONNECT_TIMEOUT)
                .build();
    }

    private void await(final List<BalsaClient> some, final long deadlineNs) {
        while (true) {
            try {
                some.stream()
                        .map(group -> group.commandAsync(command.byteArray()))
                        .toList()
                        .forEach(CompletableFuture::join);
                return;
            } catch (final CompletionException e) {
                // The hosts may still be creating their groups.
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IllegalStateException("a group does not answer: cause=" + e.getCause(), e);
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    @Override
    public boolean offer(final long tag) {
        final int key = keys.applyAsInt(tag);
        command.putLong(0, tag);
        command.putInt(KeyedMachines.KEY_OFFSET, key);
        return groups[key % groups.length].offerCommand(command, 0, command.capacity(), tag, this);
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (status == ResponseStatus.OK) {
            onAnswer(sequence, buffer.getLong(offset) == sequence ? null : "the answer belongs to another command");
        } else {
            onAnswer(sequence, status.name());
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        throw new IllegalStateException("this client sends no queries");
    }

    @Override
    public int leader() {
        throw new UnsupportedOperationException("each group has its own leader");
    }

    @Override
    public void close() {
        client.close();
    }
}
