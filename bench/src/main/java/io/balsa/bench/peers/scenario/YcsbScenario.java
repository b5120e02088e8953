package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.trial.PeerLoad;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Compares Balsa with SOFAJRaft on YCSB A, with their state in RocksDB. */
final class YcsbScenario extends Scenario {

    @Option(
            names = "--ycsb",
            paramLabel = "RECORDS",
            description = "Compare with SOFAJRaft on YCSB A: half linearizable reads, half updates. Both keep this many"
                    + " records in RocksDB, with the same settings. Takes one value each of --outstanding (256) and"
                    + " --bytes (1000).")
    private @Nullable Integer records;

    YcsbScenario() {
        super("--ycsb", "--with", "--mode", "--rates", "--clients");
    }

    @Override
    boolean isChosen() {
        return records != null;
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) {
        final int count = Objects.requireNonNull(records);
        options.check(count >= 1, "--ycsb must be 1 or more");
        final PeerLoad load = PeerLoad.onStore(
                new StoreLoad(StoreLoad.Kind.YCSB_A, count, 0),
                options.only(option, "--outstanding", options.outstanding, options.outstanding.get(0)),
                options.valueBytes(option, CommonOptions.YCSB_VALUE_BYTES));
        return options.plan(PeerModules.ON_ROCKSDB, List.of(load));
    }
}
