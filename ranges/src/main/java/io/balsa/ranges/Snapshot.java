package io.balsa.ranges;

import io.balsa.client.ClientException;

/**
 * The store at one moment, for reads that take longer than a transaction may. The store keeps all later versions while a snapshot is open, so
 * close it soon. If its client is cut off for a minute, the snapshot ends, and reads fail with a {@link ClientException}.
 */
public interface Snapshot extends KeyReader, AutoCloseable {
    @Override
    void close();
}
