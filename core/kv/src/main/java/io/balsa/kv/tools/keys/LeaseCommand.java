package io.balsa.kv.tools.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.KvPut;
import io.balsa.kv.KvTxn;
import io.balsa.tools.ClusterException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code scripts/cluster lease}: shows and changes leases. */
@Command(
        name = "lease",
        description = "Show the leases, or change them. The keys of a lease are deleted when it ends.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class LeaseCommand implements Callable<Integer> {
    @Mixin
    private final StoreOption store;

    private final PrintStream out;

    public LeaseCommand(final StoreClients clients, final PrintStream out) {
        store = new StoreOption(clients);
        this.out = out;
    }

    @Override
    public Integer call() {
        return store.with(client -> client.leases()
                .forEach(lease -> out.println(
                        lease.id() + "\t" + lease.remainingMs() / 1000 + " of " + lease.ttlMs() / 1000 + " s left")));
    }

    @Command(description = "Create a lease, and print its id.")
    int grant(@Parameters(paramLabel = "SECONDS", description = "Time until the lease ends.") final int seconds) {
        if (seconds < 1) {
            throw new IllegalArgumentException("not a time: " + seconds + "; use 1 second or more");
        }
        return store.with(client ->
                out.println(client.grantLease(Duration.ofSeconds(seconds)).id()));
    }

    @Command(description = "Set the value of a key. The key is deleted when the lease ends.")
    int put(
            @Parameters(paramLabel = "ID") final long id,
            @Parameters(paramLabel = "KEY") final String key,
            @Parameters(paramLabel = "VALUE") final String value) {
        if (id == 0) {
            // The store treats id 0 as "no lease", so it would accept the put and never delete the key.
            throw new IllegalArgumentException("not a lease: 0; use the id printed by 'cluster lease grant'");
        }
        final KvPut put = KvPut.of(key.getBytes(UTF_8), value.getBytes(UTF_8)).lease(id);
        return store.with(client -> out.println(
                "OK revision=" + client.transact(KvTxn.create().then(put)).revision()));
    }

    @Command(description = "Renew a lease: its time to live starts again.")
    int renew(@Parameters(paramLabel = "ID") final long id) {
        return store.with(client -> {
            if (!client.renewLease(id)) {
                throw new ClusterException("no such lease: " + id);
            }
            out.println("OK");
        });
    }

    @Command(description = "End a lease, and delete its keys.")
    int end(@Parameters(paramLabel = "ID") final long id) {
        return store.with(client -> {
            client.revokeLease(id);
            out.println("OK");
        });
    }
}
