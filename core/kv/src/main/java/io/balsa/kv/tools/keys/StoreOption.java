package io.balsa.kv.tools.keys;

import io.balsa.client.ReadMode;
import io.balsa.kv.KvClient;
import io.balsa.kv.tools.nodes.ClusterMembers;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The option {@code --at} of the commands that send requests to the store. */
class StoreOption {
    private final StoreClients clients;

    @Option(names = "--at", paramLabel = "ADDRESSES", scope = ScopeType.INHERIT, description = ClusterMembers.ADDRESSES)
    private @Nullable String addresses;

    StoreOption(final StoreClients clients) {
        this.clients = clients;
    }

    /** Connects to the chosen cluster. */
    KvClient connect() {
        return connect(null, ReadMode.LINEARIZABLE);
    }

    final KvClient connect(final @Nullable Integer readerId, final ReadMode mode) {
        return clients.connect(addresses, readerId, mode);
    }

    /** Connects to the chosen cluster for one action. Returns the exit code. */
    final int with(final Consumer<KvClient> action) {
        try (KvClient client = connect()) {
            action.accept(client);
        }
        return CommandLine.ExitCode.OK;
    }
}
