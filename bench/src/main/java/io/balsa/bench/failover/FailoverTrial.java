package io.balsa.bench.failover;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.load.KvCommands;
import io.balsa.bench.load.LoadResult;
import io.balsa.bench.load.LoadWindow;
import io.balsa.bench.load.RunningLoad;
import io.balsa.bench.load.WorkloadPort;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.result.FailoverRecord;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.stats.LatencyTrack;
import io.balsa.kv.KvClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Kills the leader under load and checks that no acknowledged command is lost or repeated. */
public final class FailoverTrial {
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final double NS_PER_SECOND = 1e9;

    private final ProcessCluster cluster;
    private final BenchSettings settings;
    private final RunDirectory directory;

    /** Creates a trial on a running cluster. */
    public FailoverTrial(final ProcessCluster cluster, final BenchSettings settings, final RunDirectory directory) {
        this.cluster = cluster;
        this.settings = settings;
        this.directory = directory;
    }

    /**
     * Kills the leader once and restarts it.
     *
     * @param round number of the round, starting at 1; the names of keys and files contain it
     * @throws IOException if raw latencies cannot be written
     * @throws InterruptedException if the thread is interrupted
     */
    public FailoverRecord run(final int round) throws IOException, InterruptedException {
        final String tag = FailoverRecord.tag(round);
        final KvCommands commands = KvCommands.uniqueAppends(tag + "/", settings.integer(BenchSetting.COMMAND_BYTES));
        try (WorkloadPort port = new WorkloadPort(cluster.clientConfig(), commands)) {
            port.awaitConnected(CONNECT_TIMEOUT);
            final LoadWindow window = LoadWindow.of(
                    System.nanoTime(),
                    0,
                    settings.nanos(BenchSetting.FAILOVER_BEFORE_SECONDS)
                            + settings.nanos(BenchSetting.FAILOVER_AFTER_SECONDS),
                    DRAIN_NS);
            final LatencyTrack track = new LatencyTrack(
                    tag, window.startNs(), window.measuredNs(), INTERVAL_NS, System.currentTimeMillis());
            final LeaderKill kill = new LeaderKill(port);
            final Crash crash;
            try (RunningLoad load = kill.start(settings.integer(BenchSetting.FAILOVER_RATE), window, track)) {
                load.await(window.startNs() + settings.nanos(BenchSetting.FAILOVER_BEFORE_SECONDS));
                final int leaderId = cluster.awaitLeader();
                final long killNs = kill.kill(() -> cluster.kill(leaderId));
                final LoadResult result = load.result();
                crash = new Crash(leaderId, killNs, result.refused() + result.unanswered());
            }
            final String hlog = directory.writeHistograms(tag, track.intervals());
            return judge(round, crash, window, commands, kill, hlog);
        }
    }

    /** @param unknown commands that ended without an acknowledgement */
    private record Crash(int nodeId, long killNs, long unknown) {}

    private FailoverRecord judge(
            final int round,
            final Crash crash,
            final LoadWindow window,
            final KvCommands commands,
            final LeaderKill kill,
            final String hlog) {
        final int newLeaderId = cluster.awaitLeader();
        final StoreCheck check;
        try (KvClient client = KvClient.connect(cluster.clientConfig().build())) {
            check = StoreCheck.of(client, FailoverRecord.tag(round) + "/", commands.valueLength(), kill.acknowledged());
        }
        cluster.restart(crash.nodeId());
        final Long recoveryNs = kill.recoveryNs();
        final Double recoverySeconds = recoveryNs == null ? null : recoveryNs / NS_PER_SECOND;
        return new FailoverRecord(
                round,
                crash.nodeId(),
                newLeaderId,
                settings.integer(BenchSetting.FAILOVER_RATE),
                (crash.killNs() - window.startNs()) / NS_PER_SECOND,
                recoverySeconds,
                kill.acknowledged().cardinality(),
                check.lost(),
                check.repeated(),
                crash.unknown(),
                failure(recoverySeconds, check),
                hlog);
    }

    private @Nullable String failure(final @Nullable Double recoverySeconds, final StoreCheck check) {
        if (check.lost() > 0 || check.repeated() > 0) {
            return "commands lost or applied twice: lost=" + check.lost() + ", repeated=" + check.repeated();
        }
        if (recoverySeconds == null) {
            return "the cluster acknowledged no new command after the leader was killed: seconds="
                    + settings.text(BenchSetting.FAILOVER_AFTER_SECONDS);
        }
        return null;
    }
}
