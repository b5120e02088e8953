package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.trial.PeerLoad;
import java.util.List;
import picocli.CommandLine.Option;

/** Compares the key-value store with etcd, through etcd's API. */
final class EtcdApiScenario extends Scenario {
    private static final int CLIENTS = 100;
    private static final int MEAN_OBJECT_BYTES = 6_000;
    private static final StoreLoad KUBERNETES_LOAD = new StoreLoad(StoreLoad.Kind.KUBERNETES, 10_000, 10);

    private static final List<StoreLoad> STORE_LOADS = List.of(
            new StoreLoad(StoreLoad.Kind.PUT, 100_000, 0),
            new StoreLoad(StoreLoad.Kind.RANGE, 100_000, 1),
            new StoreLoad(StoreLoad.Kind.RANGE, 100_000, 100),
            new StoreLoad(StoreLoad.Kind.WATCH, 100_000, 1_000),
            new StoreLoad(StoreLoad.Kind.RECOVERY, 1_000_000, 0));

    @Option(
            names = "--etcd-api",
            description =
                    "Compare the key-value store with etcd, through etcd's API and with the same client. First measures"
                            + " puts, range reads and 1,000 watchers on a store with 100,000 keys. Then measures"
                            + " recovery and memory use with a million keys.")
    private boolean etcdApi;

    @Option(
            names = "--kubernetes",
            description = "With --etcd-api: measure a load like that of kube-apiserver instead, on 10,000 objects.")
    private boolean kubernetes;

    EtcdApiScenario() {
        super("--etcd-api", "--with", "--mode", "--rates", "--outstanding");
    }

    @Override
    boolean isChosen() {
        return etcdApi;
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) {
        options.clients = options.or("--clients", options.clients, CLIENTS);
        final List<String> systems = List.of(PeerModules.GATEWAY, PeerModules.ETCD);
        if (kubernetes) {
            options.exclude("--kubernetes", List.of("--bytes"));
            return options.plan(
                    systems, List.of(PeerLoad.onStore(KUBERNETES_LOAD, options.clients, MEAN_OBJECT_BYTES)));
        }
        final int size = options.valueBytes(option, options.bytes.get(0));
        return options.plan(
                systems,
                STORE_LOADS.stream()
                        .map(load -> PeerLoad.onStore(load, options.clients, size))
                        .toList());
    }
}
