package io.balsa.kv;

import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import org.agrona.CloseHelper;

/**
 * The gateways that are enabled in the settings of a node. A program that embeds the store starts them like this:
 *
 * <pre>{@code
 * KvGateways gateways = KvGateways.of(settings);
 * KvStateMachine store = new KvStateMachine();
 * RaftNode node = RaftNode.launch(NodeConfig.fromProperties(settings), store);
 * gateways.start(node, store);
 * }</pre>
 *
 * <p>Threading: one thread at a time.
 */
public final class KvGateways implements AutoCloseable {
    private static final String ETCD = "etcd.";

    private final Map<KvGateway, Properties> settings = new LinkedHashMap<>();
    private final List<AutoCloseable> running = new ArrayList<>();

    private KvGateways() {}

    /**
     * Finds the gateways. Removes their settings from the node's settings, and adds the node settings that they need.
     *
     * @throws IllegalArgumentException if a setting of a gateway is wrong, or the gateway is not installed; the message names the setting
     */
    public static KvGateways of(final Properties node) {
        final KvGateways gateways = new KvGateways();
        for (final KvGateway gateway : ServiceLoader.load(KvGateway.class)) {
            final Properties own = take(node, gateway.settingsPrefix());
            if (!own.isEmpty()) {
                gateway.nodeDefaults(own).forEach(node::putIfAbsent);
                gateways.settings.put(gateway, own);
            }
        }
        for (final String key : node.stringPropertyNames()) {
            if (key.startsWith(ETCD)) {
                throw new IllegalArgumentException("the gateway for etcd's clients is not installed: setting=" + key
                        + "; add balsa-etcd.jar to the class path, or remove the setting");
            }
        }
        return gateways;
    }

    private static Properties take(final Properties from, final String prefix) {
        final Properties taken = new Properties();
        for (final String key : from.stringPropertyNames()) {
            if (key.startsWith(prefix)) {
                taken.setProperty(key, from.getProperty(key));
                from.remove(key);
            }
        }
        return taken;
    }

    /**
     * Starts the gateways of a node.
     *
     * @throws IllegalArgumentException if a gateway cannot start, or if the node is a witness and has settings for a gateway
     */
    public void start(final RaftNode node, final KvStateMachine store) {
        rejectWitness(node.config());
        settings.forEach((gateway, own) -> running.add(gateway.start(node, store, own)));
    }

    /** Checks the gateways without starting them, see {@link KvGateway#check}. */
    public void check(final NodeConfig node) {
        rejectWitness(node);
        settings.forEach((gateway, own) -> gateway.check(node, own));
    }

    /** Checks the settings for another machine, see {@link KvGateway#checkSettings}. */
    public void checkSettings(final NodeConfig node) {
        rejectWitness(node);
        settings.forEach((gateway, own) -> gateway.checkSettings(node, own));
    }

    /** Checks that {@link #start} accepts the settings, see {@link KvGateway#checkPorts}. */
    public void checkPorts(final NodeConfig node) {
        rejectWitness(node);
        settings.forEach((gateway, own) -> gateway.checkPorts(node, own));
    }

    private void rejectWitness(final NodeConfig node) {
        if (!settings.isEmpty() && node.isOn(NodeSetting.WITNESS)) {
            throw new IllegalArgumentException("a witness stores no data, so it cannot run a gateway: settings="
                    + settings.values().iterator().next().stringPropertyNames() + "; remove these settings");
        }
    }

    /** Closes the gateways. Call this before you close the node. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(running);
    }
}
