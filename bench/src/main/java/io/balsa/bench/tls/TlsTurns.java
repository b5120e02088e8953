package io.balsa.bench.tls;

import io.balsa.bench.cluster.ProcessCluster;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.result.RunDirectory;
import io.balsa.bench.run.LoadPhases;
import io.balsa.bench.run.LoadSpec;
import io.balsa.bench.run.MeasuredLoad;
import io.balsa.compare.platform.Progress;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.tls.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Runs a cluster for each kind of encryption, and sends load to one cluster at a time. All clusters keep running, so their code stays
 * compiled between turns.
 *
 * <p>Threading: one thread. A shutdown hook stops the clusters, so that Ctrl-C leaves no nodes and no data behind.
 */
public final class TlsTurns implements AutoCloseable {
    /**
     * Unmeasured time at the start of a cluster's turn, in seconds. During this time, the cluster of the previous turn finishes its work.
     */
    public static final double LEAD_SECONDS = 0.5;

    private static final double NS_PER_US = 1e3;

    private final Profile profile;
    private final BenchSettings settings;
    private final RunDirectory files;
    private final Progress progress;
    private final int outstanding;
    private final Map<Encryption, LoadPhases> loads = new EnumMap<>(Encryption.class);
    private final List<ProcessCluster> clusters = new ArrayList<>();
    private final Thread hook = new Thread(this::stopClusters, "bench-tls-shutdown");
    private boolean isStopped;

    /** Prepares the turns. */
    public TlsTurns(final Profile profile, final RunDirectory files, final Progress progress, final int outstanding) {
        this.profile = profile;
        settings = profile.settings().with(BenchSetting.STAGES_EVERY, "0");
        this.files = files;
        this.progress = progress;
        this.outstanding = outstanding;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Starts a cluster, connects its client and warms both up. The client keeps its certificate and its security provider when other
     * clusters are added.
     *
     * @param place directory for the nodes' data
     */
    public void add(final Encryption encryption, final Path place) throws IOException, InterruptedException {
        final Path logs = Files.createDirectories(files.nodes().resolve(name(encryption)));
        final List<String> flags = new ArrayList<>(profile.nodes().jvmArguments());
        if (encryption == Encryption.CONSCRYPT) {
            flags.add(Conscrypt.jvmFlag(logs));
        }
        final NodeProfile nodes = new NodeProfile(flags, profile.nodes().nodeProperties());
        // Install Conscrypt only while this cluster starts and its client connects. If it stayed installed, the JDK's
        // TLS would use Conscrypt's ciphers.
        final Runnable uninstall = encryption == Encryption.CONSCRYPT ? Conscrypt.install() : () -> {};
        final LoadPhases phases;
        try {
            phases = new LoadPhases(start(encryption, place, logs, nodes), settings, files, progress);
        } finally {
            uninstall.run();
        }
        loads.put(encryption, phases);
        final double half = settings.seconds(BenchSetting.WARMUP_SECONDS) / 2;
        check(
                encryption,
                phases.warmUp(new LoadSpec("warmup", outstanding, null, half, half))
                        .failure(0));
    }

    private synchronized ProcessCluster start(
            final Encryption encryption, final Path place, final Path logs, final NodeProfile nodes)
            throws IOException {
        if (isStopped) {
            throw new IllegalStateException("the measurement is being stopped");
        }
        final ProcessCluster cluster = ProcessCluster.create(place, logs, nodes, encryption != Encryption.PLAIN);
        clusters.add(cluster);
        cluster.start();
        return cluster;
    }

    /** Sends load to each cluster once. Each round begins with a different cluster. */
    public Map<Encryption, TlsCost.Turn> round(final int number, final double seconds)
            throws IOException, InterruptedException {
        final List<Encryption> order = new ArrayList<>(loads.keySet());
        Collections.rotate(order, number);
        final Map<Encryption, TlsCost.Turn> turns = new EnumMap<>(Encryption.class);
        for (final Encryption encryption : order) {
            final LoadSpec spec =
                    new LoadSpec(name(encryption) + "-" + number, outstanding, null, LEAD_SECONDS, seconds);
            final LoadPhases phases = Objects.requireNonNull(loads.get(encryption));
            phases.awaitConnected();
            final MeasuredLoad load = phases.run(spec);
            check(encryption, load.result().failure(0));
            final double commands = Math.max(1, load.completedMeanwhile());
            turns.put(
                    encryption,
                    new TlsCost.Turn(
                            load.result().answeredPerSecond(),
                            load.used().cpuNs() / NS_PER_US / commands,
                            load.used().leaderAllocatedBytes() / commands));
        }
        return turns;
    }

    private static void check(final Encryption encryption, final @Nullable String failure) {
        if (failure != null) {
            throw new IllegalStateException("a load failed: connections=" + name(encryption) + ", reason=" + failure);
        }
    }

    private static String name(final Encryption encryption) {
        return encryption.name().toLowerCase(Locale.ROOT);
    }

    private synchronized void stopClusters() {
        isStopped = true;
        CloseHelper.closeAll(clusters);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(loads.values());
        stopClusters();
        // Clients that this process creates later must not use the deleted certificates.
        TlsConfig.KEYS.forEach(key -> System.clearProperty(TlsConfig.SYSTEM_PREFIX + key));
        Runtime.getRuntime().removeShutdownHook(hook);
    }
}
