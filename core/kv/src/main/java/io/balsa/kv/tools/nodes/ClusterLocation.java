package io.balsa.kv.tools.nodes;

import io.balsa.disk.OwnerOnly;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterLock;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds the folder of a cluster on this machine. */
public final class ClusterLocation {
    private ClusterLocation() {}

    /**
     * Finds the cluster in the folder that the option {@code --dir} names.
     *
     * @param folder null when the option was not given
     * @throws ClusterException when the folder has no cluster, or is a copy of a running cluster's folder
     */
    public static ClusterFolder find(final @Nullable Path folder) {
        final Path place = folder(folder);
        final ClusterFolder cluster = ClusterFolder.in(place).orElseThrow(() -> noCluster(place));
        new NodesElsewhere(cluster).checkNoOriginal();
        return cluster;
    }

    /**
     * Locks the folder of an existing cluster. Read the cluster's description only after this call. Without the lock, another command may
     * change the description.
     */
    public static ClusterLock lock(final Path place) {
        if (!ClusterFolder.existsIn(place)) {
            throw noCluster(place);
        }
        return ClusterLock.take(place);
    }

    private static ClusterException noCluster(final Path place) {
        if (OwnerOnly.isClosed(place)) {
            return new ClusterException(
                    "permission denied: dir=" + place + "; run this command as the user who started the cluster");
        }
        return new ClusterException("no cluster here: dir=" + place
                + "; start one with: cluster start, or name a running one with --dir or --at."
                + " To stop or restart an installed node, use systemctl");
    }

    public static Path folder(final @Nullable Path given) {
        final Path place = given == null ? home().resolve("data").resolve("cluster") : given;
        return place.toAbsolutePath().normalize();
    }

    /**
     * Returns Balsa's home directory, which the scripts pass as a system property. Resolves symbolic links, because the scripts may pass a
     * link that is deleted while nodes are running.
     */
    public static Path home() {
        final Path home = Path.of(System.getProperty("balsa.home", "")).toAbsolutePath();
        try {
            return home.toRealPath();
        } catch (final IOException e) {
            return home;
        }
    }
}
