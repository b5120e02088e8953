package io.balsa.etcd;

import io.balsa.node.ListenAddress;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.tls.TlsMode;
import java.net.InetAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.SystemUtil;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the gateway.
 *
 * @param port port for etcd clients
 * @param addresses addresses at which clients reach the gateways of the members, by node id; empty if all gateways use the same port
 * @param maxRequestBytes maximum length of a request
 * @param maxTxnOperations maximum number of operations in a transaction
 * @param progressIntervalS seconds between notices about the progress of idle watches
 * @param hosts addresses on which {@code port} is opened
 * @param metricsUrls further ports, which serve only metrics and probes
 * @param quotaBytes size at which the store rejects puts, 0 for none
 * @param keptS automatic compaction keeps the changes of this many seconds, 0 for no such rule
 * @param keptRevisions automatic compaction keeps this many revisions, 0 for no such rule
 * @param tls encrypts the port; null for plain connections
 */
record EtcdSettings(
        int port,
        Map<Integer, String> addresses,
        int maxRequestBytes,
        int maxTxnOperations,
        int progressIntervalS,
        List<String> hosts,
        List<URI> metricsUrls,
        long quotaBytes,
        int keptS,
        int keptRevisions,
        @Nullable ServerTls tls) {
    static final String PREFIX = "etcd.";

    private static final String PORT = PREFIX + "port";
    private static final String ADDRESSES = PREFIX + "addresses";
    private static final String MAX_REQUEST_BYTES = PREFIX + "max.request.bytes";
    private static final String MAX_TXN_OPERATIONS = PREFIX + "max.txn.operations";
    private static final String PROGRESS_INTERVAL = PREFIX + "watch.progress.s";
    private static final String BIND = PREFIX + "bind";
    private static final String METRICS_URLS = PREFIX + "metrics.urls";
    private static final String QUOTA = PREFIX + "quota.bytes";
    private static final String KEPT_S = PREFIX + "compaction.keep.s";
    private static final String KEPT_REVISIONS = PREFIX + "compaction.keep.revisions";

    /** All keys except those of {@link ServerTls}. */
    static final List<String> KEYS = List.of(
            PORT,
            ADDRESSES,
            MAX_REQUEST_BYTES,
            MAX_TXN_OPERATIONS,
            PROGRESS_INTERVAL,
            BIND,
            METRICS_URLS,
            QUOTA,
            KEPT_S,
            KEPT_REVISIONS);

    private static final int DEFAULT_PROGRESS_INTERVAL_S = 600;
    private static final int MAX_PROGRESS_INTERVAL_S = 86_400;
    private static final int DEFAULT_MAX_REQUEST_BYTES = 3 << 19;
    private static final int DEFAULT_MAX_TXN_OPERATIONS = 128;
    /**
     * Highest allowed limit for requests. It is below the node's limit of 8 MiB for commands, because a command is longer than its request.
     */
    private static final int MOST_REQUEST_BYTES = 7 << 20;

    private static final int MAX_PORT = 65_535;
    private static final String HOST = "([\\w.-]+|\\[[\\w:.%]+])";
    /** An empty store already uses some pages, and a compaction frees only whole pages. */
    private static final long LEAST_QUOTA_BYTES = 1 << 20;

    /**
     * Reads the settings.
     *
     * @throws IllegalArgumentException if a key is unknown, missing or out of range; the message names the key
     */
    static EtcdSettings of(final Properties properties, final NodeConfig node) {
        return of(properties, node, () -> ServerTls.of(properties, node.tls()));
    }

    /** Checks the settings, but not the files that they name. */
    static void check(final Properties properties, final NodeConfig node) {
        of(properties, node, () -> null);
    }

    private static EtcdSettings of(
            final Properties properties, final NodeConfig node, final Supplier<@Nullable ServerTls> files) {
        final TreeSet<String> unknown = new TreeSet<>(properties.stringPropertyNames());
        KEYS.forEach(unknown::remove);
        ServerTls.KEYS.forEach(unknown::remove);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown setting: " + unknown.first() + "; the settings of the gateway for etcd are "
                            + String.join(", ", KEYS) + ", " + String.join(", ", ServerTls.KEYS));
        }
        final int port = number(properties, PORT, null, MAX_PORT);
        final Map<Integer, String> addresses = new HashMap<>();
        final String given = properties.getProperty(ADDRESSES);
        if (given != null) {
            for (final String address : given.split(",", -1)) {
                final int equals = address.indexOf('=');
                if (!address.matches("\\d{1,9}=.+:\\d{1,5}")) {
                    throw new IllegalArgumentException("bad setting: " + ADDRESSES + "=" + given
                            + "; write ID=HOST:PORT,ID=HOST:PORT with the ids of the nodes");
                }
                addresses.put(Integer.parseInt(address.substring(0, equals)), address.substring(equals + 1));
            }
        }
        final EtcdSettings settings = new EtcdSettings(
                port,
                Map.copyOf(addresses),
                maxRequestBytes(properties),
                number(properties, MAX_TXN_OPERATIONS, DEFAULT_MAX_TXN_OPERATIONS, Short.MAX_VALUE),
                Math.max(
                        1, number(properties, PROGRESS_INTERVAL, DEFAULT_PROGRESS_INTERVAL_S, MAX_PROGRESS_INTERVAL_S)),
                properties.containsKey(BIND)
                        ? list(properties, BIND, HOST, "HOST,HOST without ports")
                        : List.of(node.listening().host()),
                list(properties, METRICS_URLS, "https?://" + HOST + ":\\d{1,5}/?", "http://HOST:PORT").stream()
                        .map(URI::create)
                        .toList(),
                quotaBytes(properties.getProperty(QUOTA, "0")),
                number(properties, KEPT_S, 0, Integer.MAX_VALUE),
                number(properties, KEPT_REVISIONS, 0, Integer.MAX_VALUE),
                files.get());
        final boolean isEncrypted = ServerTls.KEYS.stream().anyMatch(properties::containsKey);
        settings.checkPorts(node, isEncrypted);
        if (!isEncrypted && node.tls().mode() == TlsMode.REQUIRED) {
            throw new IllegalArgumentException("the port for etcd clients would not be encrypted, but the node"
                    + " requires TLS: " + PORT + "=" + port + "; set " + String.join(", ", ServerTls.KEYS));
        }
        return settings;
    }

    /**
     * Returns the addresses on which {@link #port} opens.
     *
     * @throws IllegalArgumentException if the port must not open on one of them
     */
    List<InetAddress> listenAddresses(final NodeConfig node) {
        return hosts.stream()
                .map(host -> ListenAddress.ofGateway(
                        node,
                        BIND,
                        host,
                        tls != null && tls.authenticates(),
                        "demand certificates with " + String.join(", ", ServerTls.KEYS)))
                .toList();
    }

    private void checkPorts(final NodeConfig node, final boolean isEncrypted) {
        final List<Integer> taken = new ArrayList<>(List.of(
                node.listening().peerPort(), node.listening().clientPort(), node.getInt(NodeSetting.MONITORING_PORT)));
        if (port != 0 && taken.contains(port) && hosts.contains(node.listening().host())) {
            throw new IllegalArgumentException(
                    "the node already uses this port: " + PORT + "=" + port + "; choose another etcd.port");
        }
        taken.add(port);
        for (final URI url : metricsUrls) {
            if (url.getPort() < 1
                    || url.getPort() > MAX_PORT
                    || taken.contains(url.getPort())
                    || (!isEncrypted && url.getScheme().equals("https"))) {
                throw new IllegalArgumentException("bad setting: " + METRICS_URLS + "=" + url
                        + "; use a port that the node does not use yet, and https only with " + PREFIX
                        + "tls.certificate");
            }
        }
    }

    private static List<String> list(
            final Properties properties, final String key, final String pattern, final String form) {
        final String text = properties.getProperty(key);
        final List<String> items = text == null
                ? List.of()
                : Stream.of(text.split(",", -1)).map(String::strip).distinct().toList();
        if (!items.stream().allMatch(item -> item.matches(pattern))) {
            throw new IllegalArgumentException(
                    "bad setting: " + key + "=" + text + "; write " + form + ", and an IPv6 address in brackets");
        }
        return items;
    }

    private static long quotaBytes(final String text) {
        final String complaint =
                "bad setting: " + QUOTA + "=" + text + "; use at least 1m, such as 2g, or 0 for no quota";
        try {
            final long bytes = SystemUtil.parseSize(QUOTA, text.strip());
            if (bytes != 0 && bytes < LEAST_QUOTA_BYTES) {
                throw new IllegalArgumentException(complaint);
            }
            return bytes;
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(complaint, e);
        }
    }

    /** Returns the address at which clients reach the gateway of a member, null if it is not known. */
    @Nullable
    String addressOf(final Member member) {
        // If the listed members have different ports, the port of another member cannot be guessed.
        final String usual = member.host() + ":" + port;
        final long ports = addresses.values().stream()
                .map(each -> each.substring(each.lastIndexOf(':')))
                .distinct()
                .count();
        return addresses.getOrDefault(member.nodeId(), ports > 1 || addresses.containsValue(usual) ? null : usual);
    }

    /** Returns the maximum length of a request. */
    static int maxRequestBytes(final Properties properties) {
        return number(properties, MAX_REQUEST_BYTES, DEFAULT_MAX_REQUEST_BYTES, MOST_REQUEST_BYTES);
    }

    private static int number(
            final Properties properties, final String key, final @Nullable Integer defaultValue, final int most) {
        final String text = properties.getProperty(key);
        if (text == null) {
            if (defaultValue == null) {
                throw new IllegalArgumentException("setting missing: " + key);
            }
            return defaultValue;
        }
        try {
            final int number = Integer.parseInt(text.strip());
            if (number >= 0 && number <= most) {
                return number;
            }
        } catch (final NumberFormatException e) {
            // Ignore this exception: the one below has a more useful message.
        }
        throw new IllegalArgumentException("bad setting: " + key + "=" + text + "; use a number from 0 to " + most);
    }
}
