package io.balsa.etcd;

import com.fasterxml.jackson.core.json.PackageVersion;
import io.balsa.access.Administrators;
import io.balsa.kv.KvGateway;
import io.balsa.kv.KvStateMachine;
import io.balsa.monitoring.Logs;
import io.balsa.node.Library;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import io.balsa.tls.TlsMode;
import io.netty.channel.Channel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * A gateway that offers etcd's API, so that clients of etcd can use the store. The setting {@code etcd.port} of a node starts it.
 *
 * <p>Threading: any thread.
 */
public final class EtcdGateway implements KvGateway {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    /** By default, the size limit for commands of the store is this many bytes above the limit for etcd requests. */
    private static final int COMMAND_OVERHEAD_BYTES = 1 << 16;

    private static final int MAX_THREADS = 4;

    /** Creates the gateway; it does nothing until it is started. */
    public EtcdGateway() {}

    @Override
    public String settingsPrefix() {
        return EtcdSettings.PREFIX;
    }

    @Override
    public Properties nodeDefaults(final Properties settings) {
        final int commandBytes = EtcdSettings.maxRequestBytes(settings) + COMMAND_OVERHEAD_BYTES;
        final Properties defaults = new Properties();
        defaults.setProperty(NodeSetting.MAX_COMMAND_BYTES.key(), Integer.toString(commandBytes));
        defaults.setProperty(NodeSetting.MAX_RESPONSE_BYTES.key(), Integer.toString(commandBytes));
        // Send the commit index to followers at once. Otherwise, watches on a follower would get the newest change only
        // with the next heartbeat.
        defaults.setProperty(NodeSetting.EAGER_COMMIT.key(), "1");
        return defaults;
    }

    @Override
    public void check(final NodeConfig node, final Properties settings) {
        checkPorts(node, settings);
        final ServerTls tls = EtcdSettings.of(settings, node).tls();
        if (tls != null) {
            tls.checkDates();
        }
    }

    @Override
    public void checkSettings(final NodeConfig node, final Properties settings) {
        EtcdSettings.check(settings, node);
    }

    @Override
    public void checkPorts(final NodeConfig node, final Properties settings) {
        EtcdSettings.of(settings, node).listenAddresses(node);
    }

    @Override
    public AutoCloseable start(final RaftNode node, final KvStateMachine store, final Properties properties) {
        checkLibraries();
        final EtcdSettings settings = EtcdSettings.of(properties, node.config());
        final Running running = new Running(node, store, settings);
        final ServerTls tls = settings.tls();
        if (tls != null) {
            tls.addMetricTo(node);
        }
        LOGGER.log(System.Logger.Level.INFO, "the gateway serves clients of etcd: port={0,number,#}", running.port());
        return running;
    }

    private static void checkLibraries() {
        final String user = "the gateway for etcd";
        for (final String name : List.of("netty-common", "netty-transport", "netty-handler", "netty-codec-http2")) {
            new Library(user, "io.netty:" + name, "4.1.121")
                    .check(Channel.class.getClassLoader(), "META-INF/io.netty.versions.properties", name + ".version");
        }
        new Library(user, "com.fasterxml.jackson.core:jackson-core", "2.19").check(PackageVersion.VERSION.toString());
    }

    /** A gateway with its port and its access to the store. */
    static final class Running implements AutoCloseable {
        private final NodeStoreAccess store;
        private final BlockingCalls logins = new BlockingCalls("balsa-etcd-logins");
        private final BlockingCalls changes = new BlockingCalls("balsa-etcd-changes");
        /** One thread is for the probes of the members, which block. */
        private final ScheduledExecutorService timer =
                Executors.newScheduledThreadPool(2, new DefaultThreadFactory("balsa-etcd-timer", true));

        private final StoreScans scans;
        private final ClientWatches source;
        private final List<ApiMethod<?, ?>> methods = new ArrayList<>();
        private final ApiServer server;
        private final Future<?> ticks;
        private final MemberProbes members;
        private boolean wasRemoved;

        Running(final RaftNode node, final KvStateMachine stateMachine, final EtcdSettings settings) {
            final List<InetAddress> addresses = settings.listenAddresses(node.config());
            store = DirectMemoryCheck.openStore(node, stateMachine);
            stateMachine.room().limit(settings.quotaBytes() == 0 ? Long.MAX_VALUE : settings.quotaBytes());
            members = new MemberProbes(node);
            final Headers headers = new Headers(node, stateMachine::revision);
            final ClientAccess access = new ClientAccess(store, stateMachine, System::currentTimeMillis);
            final ServerTls tls = settings.tls();
            final TlsMode ofPort = tls != null && tls.authenticates() ? TlsMode.REQUIRED : TlsMode.OFF;
            final AdminGate gate =
                    new AdminGate(new Administrators(node.config().adminUsers(), ofPort), access, stateMachine);
            final ClusterService cluster = new ClusterService(node, access, gate, headers, settings, changes);
            scans = new StoreScans(new HistoryHolds(stateMachine));
            source = new ClientWatches(node, stateMachine, access);
            final LeaderAbsence absence = new LeaderAbsence(node);
            final RebuiltState rebuilt = new RebuiltState(node.status(), store);
            final WatchService watches = new WatchService(rebuilt, access, stateMachine, source, headers, settings);
            methods.addAll(new KvService(access, headers, settings.maxTxnOperations()).methods());
            methods.addAll(watches.methods());
            methods.addAll(new LeaseService(access, headers, node.status()).methods());
            methods.addAll(new LockService(access, stateMachine, source, headers).methods());
            methods.addAll(new ElectionService(stateMachine, source, access, headers).methods());
            final boolean hasCertificates = tls != null && tls.checksClients();
            // These services read the node's state directly.
            final int firstLocal = methods.size();
            methods.addAll(
                    new AuthService(access, () -> stateMachine, headers, logins, changes, hasCertificates).methods());
            methods.addAll(cluster.methods());
            final MaintenanceService maintenance =
                    new MaintenanceService(node, access, stateMachine, headers, cluster, scans, gate);
            methods.addAll(maintenance.methods());
            methods.replaceAll(gate::guard);
            methods.subList(firstLocal, methods.size()).replaceAll(method -> method.after((_, _) -> rebuilt.await()));
            methods.addAll(HealthService.methods());
            methods.replaceAll(absence::guard);
            if (tls != null && tls.needsLoginGate()) {
                methods.replaceAll(method -> LoginGate.guarding(method, stateMachine));
            }
            final EtcdMetrics metrics =
                    new EtcdMetrics(node, stateMachine, store, maintenance.alarms(), absence, members, methods);
            final Map<String, HttpPage.Source> pages = new HealthService(node, store, maintenance.alarms()).pages();
            pages.put("/metrics", query -> CompletableFuture.completedFuture(metrics.page()));
            server = openPorts(
                    settings,
                    addresses,
                    ClientCertificates.securing(
                            tls, stateMachine, access.retired(), node.config().clusterId()),
                    pages);
            final AutoCompaction compaction = new AutoCompaction(settings.keptS(), settings.keptRevisions());
            final Runnable tick = () -> {
                absence.tick();
                access.tick();
                source.tick();
                watches.tick();
                compaction.tick(node.status(), stateMachine, access);
                disconnectIfRemoved();
            };
            ticks = timer.scheduleAtFixedRate(ApiServer.logging(tick), 1, 1, TimeUnit.SECONDS);
            final Future<?> unused =
                    timer.scheduleWithFixedDelay(ApiServer.logging(members::tick), 1, 1, TimeUnit.SECONDS);
            changes.execute(store::keepHistory);
        }

        private ApiServer openPorts(
                final EtcdSettings settings,
                final List<InetAddress> addresses,
                final Consumer<Channel> securing,
                final Map<String, HttpPage.Source> pages) {
            // Use few threads, because the node needs processors, too. Also, a few busy threads need fewer wake-ups
            // than many idle ones.
            final int threads = Math.min(MAX_THREADS, (Runtime.getRuntime().availableProcessors() + 1) / 2);
            // An error in each call would not be enough: clients of etcd avoid only the nodes to which they have no
            // connection.
            final Consumer<Channel> admitting = channel -> {
                if (members.isRemoved()) {
                    final var unused = channel.close();
                } else {
                    securing.accept(channel);
                }
            };
            try {
                final ApiServer opened = new ApiServer(
                        new InetSocketAddress(addresses.getFirst(), settings.port()),
                        threads,
                        settings,
                        admitting,
                        methods,
                        pages);
                for (final InetAddress address : addresses.subList(1, addresses.size())) {
                    opened.listen(address);
                }
                for (final URI url : settings.metricsUrls()) {
                    opened.listenForPages(
                            new InetSocketAddress(url.getHost(), url.getPort()),
                            url.getScheme().equals("https") ? securing : channel -> {});
                }
                return opened;
            } catch (final IOException e) {
                closeStore();
                throw new IllegalArgumentException(
                        "the port for clients of etcd cannot be opened: " + e.getMessage()
                                + "; choose another etcd.port, or correct etcd.bind or etcd.metrics.urls",
                        e);
            }
        }

        private void disconnectIfRemoved() {
            final boolean isRemoved = members.isRemoved();
            if (isRemoved && !wasRemoved) {
                LOGGER.log(
                        System.Logger.Level.WARNING,
                        "this node is not a member, so etcd.port closes all connections; stop the node, or add it to the cluster");
                server.disconnect();
            }
            wasRemoved = isRemoved;
        }

        List<ApiMethod<?, ?>> methods() {
            return methods;
        }

        int port() {
            return server.port();
        }

        @Override
        public void close() {
            ticks.cancel(false);
            server.close();
            // A cancelled wait for a lock still has to delete its key.
            store.awaitReplies();
            closeStore();
        }

        private void closeStore() {
            CloseHelper.quietClose(store);
            source.close();
            scans.close();
            logins.close();
            changes.close();
            timer.shutdownNow();
            members.close();
        }
    }
}
