package io.balsa.etcd;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.tls.TlsMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the gateway.
 *
 * @param port port for etcd clients
 * @param addresses addresses at which clients reach the gateways of the members, by node id; empty if all gateways use the same port
 * @param maxRequestBytes maximum length of a request
 * @param maxTxnOperations maximum number of operations in a transaction
 * @param progressIntervalS seconds between notices about the progress of idle watches
 * @param tls encrypts the port; null for plain connections
 */
record EtcdSettings(
        int port,
        Map<Integer, String> addresses,
        int maxRequestBytes,
        int maxTxnOperations,
        int progressIntervalS,
        @Nullable ServerTls tls) {
    static final String PREFIX = "etcd.";

    private static final String PORT = PREFIX + "port";
    private static final String ADDRESSES = PREFIX + "addresses";
    private static final String MAX_REQUEST_BYTES = PREFIX + "max.request.bytes";
    private static final String MAX_TXN_OPERATIONS = PREFIX + "max.txn.operations";
    private static final String PROGRESS_INTERVAL = PREFIX + "watch.progress.s";

    /** All keys except those of {@link ServerTls}. */
    static final List<String> KEYS = List.of(PORT, ADDRESSES, MAX_REQUEST_BYTES, MAX_TXN_OPERATIONS, PROGRESS_INTERVAL);

    private static final int DEFAULT_PROGRESS_INTERVAL_S = 600;
    private static final int MAX_PROGRESS_INTERVAL_S = 86_400;
    private static final int DEFAULT_MAX_REQUEST_BYTES = 3 << 19;
    private static final int DEFAULT_MAX_TXN_OPERATIONS = 128;
    /**
     * Highest allowed limit for requests. It is below the node's limit of 8 MiB for commands, because a command is longer than its request.
     */
    private static final int MOST_REQUEST_BYTES = 7 << 20;

    private static final int MAX_PORT = 65_535;

    /**
     * Reads the settings.
     *
     * @throws IllegalArgumentException if a key is unknown, missing or out of range; the message names the key
     */
    static EtcdSettings of(final Properties properties, final NodeConfig node) {
        final TreeSet<String> unknown = new TreeSet<>(properties.stringPropertyNames());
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
                ServerTls.of(properties));
        if (settings.tls == null && node.tls().mode() == TlsMode.REQUIRED) {
            throw new IllegalArgumentException("the port for etcd clients would not be encrypted, but the node"
                    + " requires TLS: " + PORT + "=" + port + "; set " + String.join(", ", ServerTls.KEYS));
        }
        KEYS.forEach(unknown::remove);
        ServerTls.KEYS.forEach(unknown::remove);
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown setting: " + unknown.first() + "; the settings of the gateway for etcd are "
                            + String.join(", ", KEYS) + ", " + String.join(", ", ServerTls.KEYS));
        }
        return settings;
    }

    /** Returns the address at which clients reach the gateway of a member, null if it is not known. */
    @Nullable
    String addressOf(final Member member) {
        return addresses.isEmpty() ? member.host() + ":" + port : addresses.get(member.nodeId());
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
