package io.balsa.client.connection;

/**
 * Remembers which cluster a client belongs to, and checks nodes against it. If no cluster id is configured, the client belongs to the
 * cluster of the first node that served it.
 *
 * <p>Without this check, a client that has no configured cluster id could connect to a different cluster that now uses
 * the same addresses.
 *
 * <p>Threading: one owner.
 */
public final class ClusterIdentity {
    private static final long ANY = 0;

    private long id;

    /** Creates an identity from the configured id; 0 accepts the first cluster found. */
    public ClusterIdentity(final long id) {
        this.id = id;
    }

    /** Returns the required cluster id; 0 accepts any cluster. */
    public long id() {
        return id;
    }

    /** Called if a node accepts the client; returns whether the node belongs to the right cluster. */
    public boolean onMet(final long clusterId) {
        if (id == ANY) {
            id = clusterId;
        }
        return id == clusterId;
    }
}
