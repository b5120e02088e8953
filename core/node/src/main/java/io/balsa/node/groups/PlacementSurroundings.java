package io.balsa.node.groups;

import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk.Answer;
import io.balsa.client.hosts.Inventory;
import io.balsa.monitoring.Metric;
import io.balsa.node.NodeSetting;
import io.balsa.node.host.AddressExchange;
import io.balsa.node.host.Host;
import io.balsa.node.host.PartSettings;
import io.balsa.node.placement.InventoryExchange;
import io.balsa.node.placement.PeerCalls;
import io.balsa.node.placement.Placement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Connects the {@link Placement} of a host with its other parts. Threading: the first loop. */
record PlacementSurroundings(AddressExchange addresses, RemoteAdmin admin, InventoryExchange exchange)
        implements Placement.Surroundings {
    /** Starts the calls between hosts, and placement if the settings ask for it. Returns its metrics. */
    static List<Metric> connect(
            final Host host,
            final GroupLoop first,
            final Executor worker,
            final RemoteAdmin admin,
            final PeerCalls calls,
            final InventoryExchange exchange) {
        calls.answerWith(admin::answerHost);
        first.router().placement().connect(calls);
        first.tickAlso(calls::tick);
        if (host.config().isOn(NodeSetting.PLACEMENT)) {
            final Placement placement = new Placement(
                    PartSettings.placementConfig(host.config()),
                    host.environment().disk(),
                    host.environment().clock(),
                    first.router(),
                    calls,
                    new PlacementSurroundings(host.addresses(), admin, exchange),
                    first,
                    worker);
            admin.use(placement);
            first.tickAlso(placement::tick);
            return placement.metrics();
        }
        return List.of();
    }

    @Override
    public int[] knownIds() {
        return addresses.addressedIds();
    }

    @Override
    public Inventory inventory() {
        return exchange.get();
    }

    /** Placement has no use for the processor time, which would keep a simulated run from repeating. */
    @Override
    public CompletableFuture<Answer> obey(final HostCall call, final int maxBytes) {
        return admin.obey(call, maxBytes, () -> 0);
    }
}
