package io.balsa.kv.tools.keys;

import io.balsa.client.ClientConfig;
import io.balsa.client.ReadMode;
import io.balsa.kv.KvClient;
import io.balsa.kv.tools.StoreUser;
import io.balsa.kv.tools.nodes.ClusterMembers;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the store clients for the subcommands, with the rights of the user. */
public final class StoreClients {

    private final Function<@Nullable String, ClusterMembers> clusters;
    private final StoreUser user;

    /** @param clusters finds a cluster by the addresses of its nodes; for null addresses, it finds the cluster on this machine */
    public StoreClients(final Function<@Nullable String, ClusterMembers> clusters, final StoreUser user) {
        this.clusters = clusters;
        this.user = user;
    }

    /**
     * Connects to a cluster, and rejects addresses that lead to another service.
     *
     * @param addresses client addresses of its nodes; null for the cluster on this machine
     * @param readerId the node that answers reads; null for any suitable node
     */
    KvClient connect(final @Nullable String addresses, final @Nullable Integer readerId, final ReadMode mode) {
        final ClusterMembers members = clusters.apply(addresses);
        final ClientConfig.Builder config = members.clientConfig();
        if (readerId != null) {
            config.readFrom(members.addressOf(readerId));
        }
        final ClientConfig settings = config.build();
        final KvClient client = mode.isLocal() ? KvClient.open(settings) : KvClient.connect(settings);
        try {
            if (addresses != null) {
                client.reading(mode).checkService();
            }
        } catch (final RuntimeException e) {
            client.close();
            throw e;
        }
        return user.login(client).reading(mode);
    }
}
