package io.balsa.consensus.raw;

import io.balsa.consensus.RaftConfig;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The settings of a {@link RawNode}. Sizes are sums of {@link Entry#sizeBytes}, and at least 1. An entry above a limit comes alone.
 *
 * <p>Threading: one thread. Errors: an {@link IllegalArgumentException} for a value out of range.
 */
public final class RawNodeBuilder {
    private static final Logger DEFAULT_LOGGER = System.getLogger(RawNode.class.getName());

    final long nodeId;
    RaftConfig config;
    /** Well below the 4 MiB that gRPC accepts by default. */
    long maxMessageBytes = 1 << 20;

    long maxCommittedBytesPerReady = 4 << 20;
    long maxUnappliedBytes = 16 << 20;
    boolean forwardProposals = true;
    Logger logger = DEFAULT_LOGGER;
    Level logLevel = Level.INFO;

    RawNodeBuilder(final long nodeId) {
        this.nodeId = nodeId;
        config = RaftConfig.builder(new Aliases(nodeId).toCore(nodeId))
                .seed(nodeId * 0x9E3779B97F4A7C15L)
                .build();
    }

    /** See {@link RawNode#RawNode(RaftConfig, Storage)}. */
    RawNodeBuilder(final RaftConfig config) {
        nodeId = config.nodeId();
        this.config = config;
        logLevel = Level.DEBUG;
    }

    /** Changes the settings of the algorithm, for example with {@code config -> config.ticks(20, 2)}. */
    public RawNodeBuilder raft(final Consumer<RaftConfig.Builder> change) {
        final RaftConfig.Builder changed = config.toBuilder();
        change.accept(changed);
        config = changed.build();
        return this;
    }

    /** Limits the entries in one message. The default is 1 MiB. */
    public RawNodeBuilder maxMessageBytes(final long value) {
        maxMessageBytes = positive("maxMessageBytes", value);
        return this;
    }

    /** Limits {@link Ready#committedEntries}. The default is 4 MiB. */
    public RawNodeBuilder maxCommittedBytesPerReady(final long value) {
        maxCommittedBytesPerReady = positive("maxCommittedBytesPerReady", value);
        return this;
    }

    /**
     * Limits the committed entries that wait for {@link RawNode#onApplied}. At the limit, the node delivers no more. The default is 16 MiB.
     * With {@link Long#MAX_VALUE}, the node needs no such call, and takes each delivered entry as applied.
     */
    public RawNodeBuilder maxUnappliedBytes(final long value) {
        maxUnappliedBytes = positive("maxUnappliedBytes", value);
        return this;
    }

    /** Sets whether a follower forwards proposals to its leader, which is the default. Otherwise it refuses them. */
    public RawNodeBuilder forwardProposals(final boolean value) {
        forwardProposals = value;
        return this;
    }

    /** Sets the logger for elections, changes of the members and snapshots, at level INFO. The default has the name of {@link RawNode}. */
    public RawNodeBuilder logger(final Logger value) {
        logger = Objects.requireNonNull(value, "logger");
        return this;
    }

    /** Creates a follower that continues from the storage. All that the storage contains must be durable. */
    public RawNode build(final Storage storage) {
        return new RawNode(this, storage);
    }

    private static long positive(final String name, final long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " must be at least 1: found=" + value);
        }
        return value;
    }
}
