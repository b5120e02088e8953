package io.balsa.client.connection;

/**
 * Remembers which cluster a client belongs to, and checks nodes against it. If no cluster id is configured, the client belongs to the
 * cluster of the first node that served it.
 *
 * <p>Without this check, a client that has no configured cluster id could connect to a different cluster that now uses
 * the same addresses.
 *
 * <p>Threading: one owner. Any thread may call {@link #id}.
 */
public final class ClusterIdentity {
    private static final long ANY = 0;

    private volatile long id;

    /** Creates an identity from the configured id; 0 accepts the first cluster found. */
    public ClusterIdentity(final long id) {
        this.id = id;
    }

    /** Returns the required cluster id; 0 accepts any cluster. */
    public long id() {
        return id;
    }

    /** Returns whether the client may use a node of this cluster. */
    public boolean admits(final long clusterId) {
        return id == ANY || id == clusterId;
    }

    /** Describes a node of a cluster that is not admitted. */
    public String mismatch(final long clusterId) {
        return "is not in the same cluster as the first node that served this client: clusterId=" + clusterId
                + ", first=" + id;
    }

    /** Called when a node begins to serve the client. */
    public void onServed(final long clusterId) {
        if (id == ANY) {
            id = clusterId;
        }
    }
}
