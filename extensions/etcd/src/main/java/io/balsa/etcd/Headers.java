package io.balsa.etcd;

import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.node.RaftNode;
import java.util.function.LongSupplier;

/** Creates the headers of responses. A header identifies the responding node. */
final class Headers {
    private final RaftNode node;
    private final ToldRevision told;

    /** @param applied returns the newest revision that the node has applied */
    Headers(final RaftNode node, final LongSupplier applied) {
        this.node = node;
        told = new ToldRevision(applied, System::nanoTime);
    }

    /** Returns the tracker of the newest revision that this node has sent in a header. */
    ToldRevision told() {
        return told;
    }

    /** @param revision newest revision that the answer shows */
    ResponseHeader at(final long revision) {
        told.onTold(revision);
        return new ResponseHeader(
                node.config().clusterId(),
                node.config().nodeId(),
                revision,
                node.status().term());
    }

    /** Returns the header for an operation within a transaction. This header contains only the revision. */
    static ResponseHeader nested(final long revision) {
        return new ResponseHeader(0, 0, revision, 0);
    }
}
