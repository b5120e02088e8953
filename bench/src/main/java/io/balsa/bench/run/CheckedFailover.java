package io.balsa.bench.run;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.KvCommands;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.measure.FailoverTrial;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.ResultDirectory;
import io.balsa.bench.result.RunDirectory;
import io.balsa.kv.KvClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link FailoverTrial} on the key-value store, and checks that each acknowledged command was applied exactly once.
 *
 * <p>Each command appends to a key of its own. So a missing key is a lost command, and a value of another length is a repeated one.
 */
record CheckedFailover(ProcessCluster cluster, BenchSettings settings, RunDirectory directory) {
    private static final double DRAIN_SECONDS = 10;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /**
     * Kills the leader once and restarts it.
     *
     * @param round number of the round, starting at 1; the names of keys and files contain it
     */
    FailoverRecord run(final int round) throws IOException, InterruptedException {
        final String tag = FailoverRecord.tag(round);
        final String hlog = ResultDirectory.hlog(tag);
        final int rate = settings.integer(BenchSetting.FAILOVER_RATE);
        final double before = settings.seconds(BenchSetting.FAILOVER_BEFORE_SECONDS);
        final double seconds = before + settings.seconds(BenchSetting.FAILOVER_AFTER_SECONDS);
        final LoadSpec load = new LoadSpec(tag, 0, Arrivals.constant(rate), 0, seconds, DRAIN_SECONDS, false);
        final KvCommands commands = KvCommands.uniqueAppends(tag + "/", settings.integer(BenchSetting.COMMAND_BYTES));
        final FailoverTrial.Result trial;
        try (WorkloadPort port = new WorkloadPort(cluster.clientConfig(), commands)) {
            port.awaitConnected(CONNECT_TIMEOUT);
            trial = FailoverTrial.run(
                    port,
                    load,
                    before,
                    cluster::awaitLeader,
                    cluster::kill,
                    directory.path().resolve(hlog));
        }
        final int newLeaderId = cluster.awaitLeader();
        final BitSet lost = (BitSet) trial.acknowledged().clone();
        final LongAdder repeated = new LongAdder();
        try (KvClient client = KvClient.connect(cluster.clientConfig().build())) {
            client.scanAll((tag + "/").getBytes(StandardCharsets.US_ASCII), 0, false, entry -> {
                final String key = entry.keyText();
                lost.clear(Integer.parseInt(key.substring(key.length() - KvCommands.KEY_DIGITS)));
                repeated.add(entry.value().length == commands.valueLength() ? 0 : 1);
            });
        }
        cluster.restart(trial.node());
        final Long recoveryNs = trial.recoveryNs();
        return new FailoverRecord(
                round,
                trial.node(),
                newLeaderId,
                rate,
                trial.killSeconds(),
                recoveryNs == null ? null : recoveryNs / 1e9,
                trial.acknowledged().cardinality(),
                lost.cardinality(),
                repeated.sum(),
                trial.unknown(),
                failure(recoveryNs != null, lost.cardinality(), repeated.sum()),
                hlog);
    }

    private @Nullable String failure(final boolean hasRecovered, final long lost, final long repeated) {
        if (lost > 0 || repeated > 0) {
            return "commands lost or applied twice: lost=" + lost + ", repeated=" + repeated;
        }
        return hasRecovered
                ? null
                : "the cluster acknowledged no new command after the leader was killed: seconds="
                        + settings.text(BenchSetting.FAILOVER_AFTER_SECONDS);
    }
}
