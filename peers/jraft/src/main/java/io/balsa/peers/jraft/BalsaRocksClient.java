package io.balsa.peers.jraft;

import io.balsa.bench.peers.balsa.BalsaPort;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends updates to Balsa as commands, and reads as linearizable queries. */
final class BalsaRocksClient extends BalsaPort {
    private final Long2LongHashMap commandTags = new Long2LongHashMap(-1);
    private final Long2LongHashMap queryTags = new Long2LongHashMap(-1);
    private final UnsafeBuffer bytes = new UnsafeBuffer();
    private final YcsbRequests requests;

    BalsaRocksClient(final PeerSetup setup, final YcsbRequests requests) {
        super(setup, YcsbRequests.KEY_LENGTH + requests.valueBytes());
        this.requests = requests;
    }

    @Override
    public boolean offer(final long tag) {
        final byte[] request = requests.request(tag);
        final boolean isRead = YcsbRequests.isRead(request);
        bytes.wrap(request);
        final long sequence = isRead
                ? client().offerQuery(bytes, 0, request.length)
                : client().offerCommand(bytes, 0, request.length);
        if (sequence >= 0) {
            (isRead ? queryTags : commandTags).put(sequence, tag);
        }
        return sequence >= 0;
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        bytes.wrap(buffer, offset, length);
        check(commandTags.remove(sequence), status);
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        bytes.wrap(buffer, offset, length);
        check(queryTags.remove(sequence), status);
    }

    private void check(final long tag, final ResponseStatus status) {
        onAnswer(tag, status == ResponseStatus.OK ? requests.failure(tag, bytes) : status.name());
    }
}
